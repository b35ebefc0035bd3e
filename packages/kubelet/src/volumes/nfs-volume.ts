import type { NFSVolumeSource } from '@wherry/api';
import { makeFolders } from '@wherry/daemon';
import type { RunCommand } from '../host/commands.ts';
import { files, type HostVolume } from './mount/host-volume.ts';
import { mountsBelow } from './mount/mounts.ts';

/** mount(8) blocks for a long time on an unresponsive server. Upstream has the same timeout. */
const MOUNT_MS_MAX = 120_000;

/** Mounts an export below the pod's folder, once. The host needs the program mount.nfs. */
export async function nfsVolume(
  run: RunCommand,
  { server, path, readOnly = false }: NFSVolumeSource,
  mountOptions: readonly string[],
  target: string,
): Promise<HostVolume> {
  // An existing mount is not touched, because its server may be down.
  if (!(await mountsBelow(target)).includes(target)) {
    await makeFolders(target, 0o750);
    const options = [...mountOptions, ...(readOnly ? ['ro'] : [])];
    // An IPv6 address has colons of its own.
    const host = server.includes(':') && !server.startsWith('[') ? `[${server}]` : server;
    const flags = options.length === 0 ? [] : ['-o', options.join()];
    await run('mount', ['-t', 'nfs', ...flags, `${host}:${path}`, target], { timeoutMs: MOUNT_MS_MAX });
  }
  return files(target, readOnly);
}
