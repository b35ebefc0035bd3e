import { createMetrics } from '@wherry/daemon';
import { scrape } from '@wherry/daemon/testing';
import { expect, test } from 'vitest';
import { votersOnly } from '../raft/types.ts';
import { CallMetrics } from './call-metrics.ts';
import { RaftEvents } from './raft-events.ts';
import { slowRanges } from './slow-ranges.ts';

function setUp() {
  const lines = [];
  const log = (_, message) => lines.push(message);
  const logger = { info: log, warn: log, child: () => logger };
  const clock = { nowMs: 0, monotonicMs: () => clock.nowMs };
  const parts = { clock, logger, metrics: createMetrics() };
  const events = new RaftEvents({ memberId: 10, heartbeatMs: 100, electionMs: 1000, requestTimeoutMs: 7000 }, parts);
  const step = (role, leader, term) =>
    events.stepped({ role, leader, term, inspect: { configuration: votersOnly([10, 11, 12]) } });
  return { ...parts, parts, lines, events, step };
}

test('only a leader that steps down within its term has lost its quorum', () => {
  const { lines, step } = setUp();
  step('leader', 10, 2);
  step('follower', 11, 3);
  expect(lines.splice(0).slice(2)).toEqual([
    'a became follower at term 3',
    'raft.node: a changed leader from a to b at term 3',
  ]);
  step('leader', 10, 4);
  step('follower', 0, 4);
  expect(lines).toContain('a stepped down to follower since quorum is not active');
});

test('a heartbeat is late after two intervals of one leadership', () => {
  const { lines, step, events, clock } = setUp();
  const isLateAfter = (ms) => {
    clock.nowMs += ms;
    events.sending({ kind: 'heartbeat', to: 11 });
    return lines.splice(0).some((line) => line.startsWith('leader failed to send out heartbeat on time'));
  };
  expect([500, 200, 201].map(isLateAfter)).toEqual([false, false, true]);
  step('leader', 10, 5);
  expect(isLateAfter(9000)).toBe(false);
});

test('all slow ranges are counted, and only the first are logged', async () => {
  const { lines, parts, clock, metrics } = setUp();
  const time = slowRanges(parts);
  const ends = Array.from({ length: 100 }, () => time({ key: 'a' }));
  ends.pop()({ kvs: [] });
  clock.nowMs = 101;
  for (const end of ends) {
    end({ refused: 'timeout' });
  }
  expect(lines).toEqual(Array(20).fill('apply request took too long'));
  expect(await metrics.registry.metrics()).toContain('etcd_server_slow_apply_total 99');
});

test.each([
  ['KV/Put', 8, 'ResourceExhausted'],
  ['KV/Range', undefined, 'Unknown'],
  ['Watch/Watch', undefined, 'Canceled'],
])('%s with the code %s counts as %s', async (path, code, name) => {
  const { parts, metrics } = setUp();
  new CallMetrics(parts, false).begin(`/etcdserverpb.${path}`)(code);
  expect((await metrics.registry.metrics()).match(/(?<=grpc_code=")\w+(?=.* 1$)/gm)).toEqual([name]);
});

test('--metrics=extensive adds the seconds of each call', async () => {
  const { parts, metrics, clock } = setUp();
  const end = new CallMetrics(parts, true).begin('/etcdserverpb.KV/Range');
  clock.nowMs = 250;
  end(0);
  const labels = 'grpc_method=Range,grpc_service=etcdserverpb.KV,grpc_type=unary';
  expect(await scrape(metrics)).toMatchObject({
    [`grpc_server_handling_seconds_sum{${labels}}`]: 0.25,
    [`grpc_server_handled_total{grpc_code=OK,${labels}}`]: 1,
  });
});
