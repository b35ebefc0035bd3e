import { setTimeout as sleep } from 'node:timers/promises';
import { FIRST, TestMachines } from '../containers/machines/test-machines.ts';
import { interleave, printRows } from './figures.ts';
import { peerVersions } from './peers.ts';

const REPEATS = 3;
/** Memory is read this long after the pod was deleted. */
const SETTLE_MS = 30_000;

/** The sum of the proportional set sizes, in MiB, of the processes that this command lists. */
const pss = (pids: string): string =>
  `for pid in $(${pids}); do grep -sh '^Pss:' /proc/$pid/smaps_rollup || true; done | awk '{ sum += $2 } END { print sum / 1024 }'`;

/** `npm run bench -- machines`: one control-plane machine with Wherry's programs, in turns with the official ones. */
export async function run(): Promise<void> {
  const cluster = new TestMachines('bench-machines');
  const memory = { none: { machine: [], programs: [] }, all: { machine: [], programs: [] } };
  const measure = async (official: keyof typeof memory): Promise<number> => {
    await cluster.wherry('down --delete');
    const startMs = performance.now();
    await cluster.wherry(`up --kubeadm --nodes 0 --official ${official}`);
    await cluster.wherry('run first --image wherry/echo:1');
    await cluster.wherry('wait pod/first --for condition=Ready --timeout 5m');
    const seconds = (performance.now() - startMs) / 1000;
    await cluster.wherry('delete pod first --now');
    await sleep(SETTLE_MS);
    memory[official].machine.push(Number(await cluster.on(FIRST, pss('pgrep .'))));
    memory[official].programs.push(Number(await cluster.on(FIRST, pss('pgrep "^(etcd|kube)"'))));
    if (official === 'all') {
      peerVersions.add((await cluster.on(FIRST, 'kubelet --version')).trim());
    }
    return seconds;
  };
  try {
    // Not counted: these build the images.
    for (const official of ['none', 'all']) {
      await cluster.create(`--bare --nodes 0 --official ${official}`);
    }
    const { ours, theirs } = await interleave(
      REPEATS,
      'up → Ready pod, s',
      () => measure('none'),
      () => measure('all'),
    );
    const peer = (series: readonly number[]) => ({ name: 'official', series });
    const { none, all } = memory;
    printRows([
      { what: '`wherry up --kubeadm`, then a Ready pod', unit: 's', ours, peer: peer(theirs), goal: '≤ 0.7 ×' },
      { what: 'memory of the machine', unit: 'MiB', ours: none.machine, peer: peer(all.machine), goal: '≤ 0.5 ×' },
      { what: 'of that, the six programs', unit: 'MiB', ours: none.programs, peer: peer(all.programs), goal: '' },
    ]);
  } finally {
    await cluster.remove();
  }
}
