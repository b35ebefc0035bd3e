import { chmod, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { makeFolders } from '@wherry/daemon';
import type { Directories } from './provisioner.ts';

export const diskDirectories: Directories = {
  async make(folder, name) {
    const path = join(folder, name);
    await makeFolders(path);
    // mkdir applies the umask, and pods may run as any user.
    await chmod(path, 0o777);
    return path;
  },
  remove: (path) => rm(path, { recursive: true, force: true }),
};
