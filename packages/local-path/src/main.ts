import { mkdir } from 'node:fs/promises';
import { resolve } from 'node:path';
import { connectDaemon, nodePlatform, type Platform } from '@wherry/client';
import { runDaemon } from '@wherry/daemon';
import { diskDirectories } from './disk-directories.ts';
import { flags, runLocalPath } from './run.ts';

runDaemon({
  name: 'local-path',
  flags,
  async start(values, host) {
    const path = resolve(values.path);
    await mkdir(path, { recursive: true, mode: 0o755 });
    const platform: Platform = {
      ...nodePlatform(host),
      connect: (kubeconfig, { userAgent }) =>
        connectDaemon(kubeconfig, { environment: process.env, userAgent }, host).client,
    };
    await runLocalPath({ ...values, path }, host, platform, diskDirectories);
  },
});
