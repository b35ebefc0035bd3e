import { expect, test } from 'vitest';
import { SimulatedCluster } from './cluster.ts';

const size = { stores: 3, apiservers: 3, schedulers: 3, controllerManagers: 3 };
const options = { ...size, topology: 'kubeadm', seed: 1, nextTurn: setImmediate };

test("in kubeadm's topology an API server fails with its own member, and a machine as a whole", async () => {
  const cluster = new SimulatedCluster(options);
  await cluster.run(cluster.up());
  const readiness = async (number) =>
    (await cluster.run(cluster.transport(`10.0.1.${number}:6443`).request({ method: 'GET', path: '/readyz' }))).status;
  const gone = () => [...cluster.processes.values()].filter(({ state }) => state === 'gone').map(({ name }) => name);

  const off = await cluster.faults.begin({ kind: 'power-loss', targets: ['store-2'], forMs: 60_000 });
  expect(gone()).toEqual(['store-2', 'apiserver-2', 'scheduler-2', 'controller-manager-2']);
  await cluster.faults.end(off.id);
  await cluster.run(cluster.untilReady());
  expect(gone()).toEqual([]);

  const cut = await cluster.faults.begin({ kind: 'partition', targets: ['scheduler-1', 'apiserver'], forMs: 60_000 });
  await cluster.advance(10_000);
  expect([await readiness(1), await cluster.faults.hitsOf(cut)]).toEqual([200, expect.toSatisfy((hits) => hits > 0)]);
  await cluster.faults.end(cut.id);

  await cluster.faults.begin({ kind: 'kill', targets: ['store-1'], forMs: 60_000 });
  await cluster.advance(10_000);
  expect([await readiness(1), await readiness(2), await readiness(3)]).toEqual([500, 200, 200]);
}, 180_000);

test('each of its machines has all four daemons', () => {
  expect(() => new SimulatedCluster({ ...options, schedulers: 2 })).toThrow('must be equal');
});
