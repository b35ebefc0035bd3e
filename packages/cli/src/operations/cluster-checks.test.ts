import { once } from 'node:events';
import { createServer } from 'node:http';
import { clusterLayout } from '@wherry/clusters/home';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { daemonStatuses } from '../daemons/health.ts';
import { checkDaemons } from './cluster-checks.ts';

/** A probe times out if its limit is below this, and never by the real time. */
let answerMs = 0;

beforeEach(() => {
  answerMs = 0;
  const timeout = vi
    .spyOn(AbortSignal, 'timeout')
    .mockImplementation((ms) => (ms < answerMs ? AbortSignal.abort() : new AbortController().signal));
  return () => timeout.mockRestore();
});

/** @param values of its leader metric, one for each request; the last one stays */
async function daemon(kind, values, { problem } = {}) {
  const server = createServer(({ url }, response) => {
    if (url === '/metrics') {
      response.end(`leads ${values.length > 1 ? values.shift() : values[0]}`);
    } else {
      response.writeHead(problem === undefined ? 200 : 500).end(problem);
    }
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const probe = { scheme: 'http', host: '127.0.0.1', port: server.address().port, leaderMetric: 'leads' };
  return { state: 'running', record: { process: { pid: 1 }, spec: { name: kind, kind, probe, addresses: [] } } };
}

async function check(...daemons) {
  let nowMs = 0;
  const sleep = async (ms) => {
    nowMs += ms;
  };
  const context = { clock: { monotonicMs: () => nowMs, sleep }, environment: { WHERRY_TIMEOUT: '2s' } };
  return checkDaemons(context, clusterLayout('/nonexistent', 'test'), await Promise.all(daemons));
}

test('fails if all daemons of a kind are standbys', async () => {
  const managers = [daemon('controller-manager', [0]), daemon('controller-manager', [1])];
  expect(await check(...managers, daemon('scheduler', [0]))).toMatchObject({
    verdict: 'fail',
    finding: 'no scheduler is the leader',
  });
});

test('waits for an election', async () => {
  expect(await check(daemon('scheduler', [0, 0, 1]))).toMatchObject({ verdict: 'ok' });
});

test('the remedy for a NOSPACE alarm is to disarm it', async () => {
  const { cure } = await check(daemon('store', [1], { problem: '[-]space failed: NOSPACE alarm' }));
  expect(cure).toContain('wherry store alarm disarm');
  expect(cure).not.toContain('wherry up');
});

test('doctor and status wait for a daemon that is slow, as on a busy machine', async () => {
  answerMs = 1200;
  const slow = await daemon('store', [1]);
  const [doctor, status] = await Promise.all([check(slow), daemonStatuses([slow])]);
  expect(doctor).toMatchObject({ verdict: 'ok' });
  expect(status).toMatchObject([{ healthy: true, leader: true }]);
});
