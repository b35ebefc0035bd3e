// Provisions PersistentVolumes as directories.
//
// The problem. A claim stays Pending until something provides a volume, and a laptop has no storage system.
//
// The idea. Once the scheduler has selected a node for a claim, the provisioner makes a directory and a `local` volume
// with affinity to that node.
//
// The invariant. A directory is removed only if this provisioner has made it, and its volume is released with the
// reclaim policy Delete.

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
