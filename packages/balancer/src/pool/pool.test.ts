import { createMetrics, seededRandom, silentLogger } from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';
import { expect, test } from 'vitest';
import type { CheckResult } from '../health/backend-health.ts';
import { createBalancerMetrics } from './balancer-metrics.ts';
import { type Backend, Pool } from './pool.ts';

const silent: CheckResult = { kind: 'silent', why: 'no answer' };

function world(logger = silentLogger) {
  const address = (port: number) => ({ host: '127.0.0.1', port, text: formatHostPort('127.0.0.1', port) });
  const pool = new Pool({
    backends: [address(1), address(2)],
    thresholds: { healthy: 1, unhealthy: 1 },
    unreadyFallback: true,
    endStreamsWhenDown: true,
    random: seededRandom(1),
    logger,
    metrics: createBalancerMetrics(createMetrics()),
  });
  const backends = pool.backends as readonly [Backend, Backend];
  const ended = backends.map((backend) => {
    const told: boolean[] = [];
    pool.join(backend, { backendDied: (end) => told.push(end) });
    pool.observe(backend, { kind: 'ready' });
    return told;
  });
  return { pool, backends, ended: () => ended.map((told) => told.includes(true)) };
}

test('clients of an unresponsive backend are sent to another', () => {
  const { pool, backends, ended } = world();
  pool.observe(backends[0], silent);
  expect(ended()).toEqual([true, false]);
});

test.each([silent, { kind: 'refused', why: 'nobody listens' } as const])(
  'the last backend keeps its clients when it times out and the other is $kind',
  (other) => {
    const { pool, backends, ended } = world();
    pool.observe(backends[1], other);
    pool.observe(backends[0], silent);
    expect(ended()).toEqual([false, true]);
    expect(pool.choose(new Set())).toBe(backends[0]);
    expect(pool.problem).toContain('127.0.0.1:1 is unready: no answer');
    pool.observe(backends[1], { kind: 'ready' });
    pool.observe(backends[0], silent);
    expect(ended()).toEqual([true, true]);
  },
);

test('a backend that refuses connections is down, whatever the state of the others', () => {
  const { pool, backends, ended } = world();
  for (const backend of backends) {
    pool.observe(backend, { kind: 'refused', why: 'nobody listens' });
  }
  expect(ended()).toEqual([true, true]);
});

test('a backend that is down causes a warning only once it has been ready', () => {
  const warnings: string[] = [];
  const { pool, backends } = world({ ...silentLogger, warn: (_, message) => warnings.push(message) });
  const refused: CheckResult = { kind: 'refused', why: 'nobody listens' };
  pool.replace([backends[0].address]);
  const [fresh] = pool.backends;
  pool.observe(fresh, refused);
  expect(warnings).toEqual([]);
  pool.observe(fresh, { kind: 'ready' });
  pool.observe(fresh, refused);
  expect(warnings).toEqual(['backend is down']);
});
