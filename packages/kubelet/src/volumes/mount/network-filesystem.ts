// A call on an unresponsive network or FUSE file system blocks forever, and Node has only four threads for such calls.
// So a child process, which can be abandoned, checks the path first.
import { CommandError, type RunCommand } from '../../host/commands.ts';
import type { MountEntry } from '../../host/plan/mount-table.ts';
import { VolumeError } from '../plan/volume-payload.ts';
import { mountTable } from './mounts.ts';

const types = /^(nfs|cifs|smb|fuse|ceph|9p|gluster|lustre|beegfs|afs|gfs2|ocfs2)/;
const TIMEOUT_MS = 5_000;

export const isNetworkFilesystem = ({ type }: MountEntry): boolean => types.test(type);

/**
 * Await this before touching paths that may be on such a file system. It spawns nothing if none is mounted.
 * @throws VolumeError when a file system does not respond
 */
export async function assertResponsive(run: RunCommand, paths: readonly string[], table = mountTable()): Promise<void> {
  // All mounts count, because a symlink may lead to any of them.
  if (!(await table).some(isNetworkFilesystem) || paths.length === 0) {
    return;
  }
  try {
    await run('stat', ['--file-system', '--format=%T', '--', ...paths], { timeoutMs: TIMEOUT_MS });
  } catch (error) {
    if (!(error instanceof CommandError)) {
      throw error;
    }
    // Any other failure is left to the next access, which reports it better.
    if (error.timedOut) {
      throw new VolumeError(`the file system of ${paths.join(' or ')} does not answer`, { cause: error });
    }
  }
}
