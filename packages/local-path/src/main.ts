import { resolve } from 'node:path';
import { nodePlatform } from '@wherry/client';
import { makeFolders, runDaemon } from '@wherry/daemon';
import { diskDirectories } from './disk-directories.ts';
import { flags, runLocalPath } from './run.ts';

runDaemon({
  name: 'local-path',
  flags,
  async start(values, host) {
    const path = resolve(values.path);
    await makeFolders(path, 0o755);
    const platform = nodePlatform(host, { environment: process.env });
    await runLocalPath({ ...values, path }, host, platform, diskDirectories);
  },
});
