import { setTimeout as sleep } from 'node:timers/promises';
import type { Random } from '@wherry/daemon';
import type { FaultyStore } from './faulty-store.ts';

export interface Fault {
  readonly name: string;
  /** Injects the fault, awaits `meanwhile`, and ends the fault. */
  run(cluster: FaultyStore, random: Random, meanwhile: () => Promise<void>): Promise<void>;
}

/** Long enough for the others to elect: a fault that nobody notices tests nothing. */
const NOTICED_MS = 1_500;

export const faults: readonly Fault[] = [
  {
    name: 'the leader is killed',
    async run(cluster, _, meanwhile) {
      const leader = await cluster.leader();
      await cluster.store.stop(leader, 'SIGKILL');
      await meanwhile();
      cluster.startMember(leader);
    },
  },
  {
    name: 'the leader is paused, and another elected meanwhile',
    async run(cluster, _, meanwhile) {
      const leader = await cluster.leader();
      cluster.pause(leader);
      await cluster.leader();
      await meanwhile();
      cluster.resume(leader);
    },
  },
  {
    name: 'the leader is cut off from all others',
    async run(cluster, _, meanwhile) {
      const leader = await cluster.leader();
      cluster.network.isolate(leader, cluster.size);
      await cluster.leader(leader);
      await meanwhile();
      cluster.network.heal();
    },
  },
  {
    name: 'the leader hears nobody, and is heard',
    async run(cluster, _, meanwhile) {
      const leader = await cluster.leader();
      for (let other = 0; other < cluster.size; other++) {
        cluster.network.cut(other, leader);
      }
      await sleep(NOTICED_MS);
      await meanwhile();
      cluster.network.heal();
    },
  },
  {
    name: 'a member neither hears the leader nor is cut off from the rest',
    async run(cluster, random, meanwhile) {
      const leader = await cluster.leader();
      cluster.network.cut(leader, (leader + 1 + random.integer(cluster.size - 1)) % cluster.size);
      await sleep(NOTICED_MS);
      await meanwhile();
      cluster.network.heal();
    },
  },
  {
    name: 'messages are slow',
    async run(cluster, random, meanwhile) {
      cluster.network.delay(10 + random.integer(60));
      await meanwhile();
      cluster.network.heal();
    },
  },
  {
    name: 'all are killed at once',
    async run(cluster, _, meanwhile) {
      const all = Array.from({ length: cluster.size }, (_, index) => index);
      await Promise.all(all.map((index) => cluster.store.stop(index, 'SIGKILL')));
      for (const index of all.reverse()) {
        cluster.startMember(index);
      }
      await meanwhile();
    },
  },
];
