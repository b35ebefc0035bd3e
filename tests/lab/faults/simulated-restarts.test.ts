import { faultNames } from '@wherry/lab';
import { SimulatedCluster } from '@wherry/simulation';
import { runCommand } from '@wherry/simulation/lab';
import { beforeAll, expect, test } from 'vitest';
import { playRound } from './play-round.ts';
import { rounds, type Stage } from './table.ts';

const cluster = new SimulatedCluster({ seed: 1, nextTurn: setImmediate, stores: 3, nodes: 1, hollowNodes: 2 });
/** A member whose disk fails is gone again at once. */
const lastHosts = new Map();
for (const [name, process] of cluster.processes) {
  process.onEnd.add((host) => lastHosts.set(name, host));
}
const stage: Stage = {
  clock: cluster.world.clock,
  transport: cluster.transport(),
  wherry: (words) => runCommand(cluster, words, new AbortController().signal),
  daemon(name) {
    const { state, host } = cluster.process(name);
    return { state, process: (host ?? lastHosts.get(name))?.life };
  },
  crash: (name) => cluster.process(name).host.crash(new Error('broken')),
  isLimited: (name) => cluster.process(name).host.budget.isLimited,
};

beforeAll(() => cluster.run(cluster.up()));

test('the table has every kind of fault that a daemon can have', () => {
  const kinds = Object.keys(faultNames).filter((kind) => kind !== 'slow-cpu');
  const tested = rounds.flat().map(({ fault }) => fault.split(' ')[0]);
  expect(new Set(tested)).toEqual(new Set(kinds));
});

test.each(rounds.map((rows, index) => [index + 1, rows]))('round %i: each fault outlasts each restart', (_, rows) =>
  cluster.run(playRound(stage, rows)),
);
