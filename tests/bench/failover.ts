import { kill } from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import { resources } from '@wherry/api';
import { clientOf } from '../harness/acknowledged-writer.ts';
import { Cluster } from '../harness/cluster.ts';
import { printRows, type Row } from './figures.ts';
import { Writing } from './store/outage.ts';

const KILLS = 20;
const PAUSES = 5;
const WRITE_EVERY_MS = 10;
const PORT = 17_482;

interface Daemon {
  readonly name: string;
  readonly kind: string;
  readonly pid: number;
  readonly healthy: boolean;
  readonly leader: boolean;
}

/**
 * The write outage through balancer and API server after SIGKILL of the store's leader, and after SIGSTOP, which only a
 * timeout detects. For the store alone, compared with etcd: `npm run bench -- store failover`.
 */
export async function run(): Promise<void> {
  const flags = ['--stores', '3', '--apiservers', '2'];
  const cluster = new Cluster({ name: 'bench-failover', nodes: 0, port: PORT, flags });
  const rows: Row[] = [];
  try {
    await cluster.up();
    const client = clientOf(cluster.kubeconfig);
    const run = `${Date.now()}`;
    const writing = new Writing((number) => {
      const metadata = { name: `bench-${run}-${number}` };
      return client.create(resources.configmaps, { metadata }, { namespace: 'default' });
    }, WRITE_EVERY_MS);
    try {
      for (const [count, signal] of [
        [KILLS, 'SIGKILL'],
        [PAUSES, 'SIGSTOP'],
      ] as const) {
        const gapsMs: number[] = [];
        for (let trial = 0; trial < count; trial++) {
          const { name, pid } = await storeLeader(cluster);
          const undo = () =>
            signal === 'SIGSTOP' ? kill(pid, 'SIGCONT') : cluster.wherryOk(['daemon', 'start', name]);
          gapsMs.push((await writing.during(() => kill(pid, signal), undo)).gapMs);
        }
        const what = `API server: ${signal} of the store's leader → next acknowledged write`;
        rows.push({ number: '', what, unit: 'ms', ours: gapsMs, goal: '' });
      }
    } finally {
      writing.stop();
      await client.close();
    }
  } finally {
    await cluster.down();
    printRows(rows);
  }
}

/** Waits until all daemons are healthy, and returns the store's leader. */
async function storeLeader(cluster: Cluster): Promise<Daemon> {
  for (;;) {
    const { daemons }: { readonly daemons: readonly Daemon[] } = JSON.parse(
      await cluster.wherryOk(['status', '-o', 'json']),
    );
    const leader = daemons.find(({ kind, leader }) => kind === 'store' && leader);
    if (leader !== undefined && daemons.every(({ healthy }) => healthy)) return leader;
    await sleep(200);
  }
}
