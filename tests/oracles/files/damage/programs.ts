// Both sides run as processes with the same flags, so that their exit codes and logs can be compared.
import { join } from 'node:path';
import type { OutsideProgram } from '../../../../packages/cli/src/official/outside-programs.ts';
import type { ProgramKind } from '../../../../packages/cli/src/state/daemon-spec.ts';
import { daemonFile } from '../../../harness/daemon-file.ts';
import { fetchOfficial } from '../../../harness/official-programs.ts';
import type { Side } from '../subject.ts';

/** A node's daemons would change the host's rules, sysctls and cgroups. So they run as `nobody`, with folders of their own. */
const UNPRIVILEGED = [
  ...['unshare', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc', 'sh', '-ec'],
  `for folder in /var/lib /var/log; do mount -t tmpfs -o mode=1777 none $folder; done
mount --make-shared /var/lib
mount --bind /dev/null /dev/kmsg
setpriv --reuid=65534 --regid=65534 --clear-groups "$@"`,
  'sh',
];

export async function commandOf(daemon: ProgramKind, side: Side): Promise<readonly string[]> {
  const command =
    side === 'wherry' ? [process.execPath, await daemonFile(daemon), '--stand-in'] : [await official(daemon)];
  return daemon === 'kubelet' || daemon === 'proxy' ? [...UNPRIVILEGED, ...command] : command;
}

async function official(daemon: ProgramKind): Promise<string> {
  const names: Partial<Record<ProgramKind, string>> = { store: 'etcd', kubelet: 'kubelet' };
  const program = (names[daemon] ?? `kube-${daemon}`) as OutsideProgram;
  return join(await fetchOfficial([program]), program);
}
