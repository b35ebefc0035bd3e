import { readFileSync, rmSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { Cluster } from '../../harness/cluster.ts';
import { longTimers } from '../../harness/long-timers.ts';

const cluster = new Cluster({
  name: 'store-flags',
  nodes: 0,
  port: 17_513,
  flags: ['--stores=3', ...longTimers],
  expectedErrors: ['discovery failed'],
});
afterAll(async () => {
  await cluster.down();
  rmSync(cluster.home, { recursive: true });
});

test('a flag with which a member cannot start does not reach the other members', async () => {
  await cluster.up();
  const others = () => [2, 3].map((n) => readFileSync(cluster.path(`run/store-${n}.json`), 'utf8'));
  const before = others();

  const { code, stderr } = await cluster.wherry(['up', '--etcd-arg', 'heartbeat-interval=50000']);

  expect([code, stderr]).toEqual([1, expect.stringContaining('store-1 does not work with its new flags')]);
  expect(others()).toEqual(before);
});
