// While `up` starts machines it ends the back-offs of Wherry's programs, as it does for a cluster on the host. A machine
// that is started in any other way, and kubeadm that is run by hand, wait as with upstream's programs.
import { PassThrough } from 'node:stream';
import { END_BACKOFFS_SIGNAL } from '@wherry/daemon';
import type { MachineCluster } from './machine-cluster.ts';

/**
 * The API server's clients are left alone until it is ready, since each attempt would only fail again. The loop ends with
 * the script's standard input, and so also when `up` is killed.
 */
const SCRIPT = `
(
  until curl --insecure --silent --fail --noproxy '*' --max-time 1 --output /dev/null "https://$2:6443/readyz"; do
    pkill --signal "$1" --exact kube-apiserver || true
    sleep 0.2
  done
  while :; do
    pkill --signal "$1" '^kube(let|-)' || true
    sleep 0.2
  done
) &
cat >/dev/null
kill $!`;

export async function withoutBackoffs<T>(cluster: MachineCluster, work: () => Promise<T>): Promise<T> {
  const { address } = cluster.machine('control-plane-1');
  const command = ['sh', '-c', SCRIPT, 'sh', END_BACKOFFS_SIGNAL, address];
  const loops = cluster.machines.map((machine) => ({ machine, input: new PassThrough() }));
  // A loop that fails only makes the start slower, and a machine that is gone fails the work too.
  const ended = Promise.allSettled(loops.map(({ machine, input }) => machine.exec(command, { input })));
  try {
    return await work();
  } finally {
    for (const { input } of loops) {
      input.end();
    }
    await ended;
  }
}
