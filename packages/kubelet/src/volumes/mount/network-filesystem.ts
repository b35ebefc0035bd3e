// File systems behind a network or a program: whoever asks one that has died waits for ever, and a kubelet has four threads
// to ask with. So another process asks first, which can be left behind.
import { CommandError, type RunCommand } from '../../host/commands.ts';
import type { MountEntry } from '../../host/plan/mount-table.ts';
import { VolumeError } from '../plan/volume-payload.ts';
import { mountTable } from './mounts.ts';

const types = /^(nfs|cifs|smb|fuse|ceph|9p|gluster|lustre|beegfs|afs|gfs2|ocfs2)/;
const answerMsMax = 5_000;

export const isDistant = ({ type }: MountEntry): boolean => types.test(type);

/**
 * To be awaited before anything that may lie on such a file system is touched. Costs nothing where none is mounted.
 * @throws VolumeError when there is no answer
 */
export async function mustAnswer(run: RunCommand, path: string): Promise<void> {
  // A link may lead to any of them.
  if (!(await mountTable()).some(isDistant)) return;
  try {
    await run('stat', ['--file-system', '--format=%T', '--', path], { timeoutMs: answerMsMax });
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    // Whatever else it may be, the next one to look will say it better.
    if (error.isLate) throw new VolumeError(`the file system of ${path} does not answer`, { cause: error });
  }
}
