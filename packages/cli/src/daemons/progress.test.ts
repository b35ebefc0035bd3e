import { expect, test } from 'vitest';
import { ProgressMeter } from './progress.ts';

const info = (message) => [{ message, isWarning: false }];
const warning = (message) => [{ message, isWarning: true }];

test.each([
  ['starves before its first log line', () => ({ state: 'busy' }), 0],
  ['is stopped and continued by a CPU limiter', (n) => ({ state: 'paused', cpuTime: `${Math.floor(n / 5)}` }), 0],
  ['logs new messages', (n) => ({ logged: info(`step ${'i'.repeat(n)}`) }), 0],
  ['reports one more node', (n) => ({ detail: `${n} nodes are Ready` }), 0],
  ['is stopped', () => ({ state: 'paused' }), 60],
  ['sleeps, and uses a little CPU time', (n) => ({ cpuTime: `${n}` }), 60],
  ['is now and then seen running', (n) => ({ state: n % 10 === 0 ? 'busy' : 'sleeping' }), 54],
  ['repeats a warning with other numbers', (n) => ({ logged: warning(`try ${n}: 127.0.0.1:${n} refused`) }), 59],
  ['spins on a warning', () => ({ state: 'busy', logged: warning('refused') }), 59],
  ['alternates between two failures', (n) => ({ detail: `${n % 2}`, logged: warning(n % 2 ? 'a' : 'b') }), 58],
])('the time without progress after a minute in which a daemon %s', (_, at, idleSeconds) => {
  const meter = new ProgressMeter();
  for (let second = 1; second <= 60; second++) {
    const { detail = '', ...daemon } = at(second);
    meter.sample(second * 1000, detail, [{ name: 'store-1', state: 'sleeping', cpuTime: '0', logged: [], ...daemon }]);
  }
  expect(meter.idleMs).toBe(idleSeconds * 1000);
});

test('the time in which the command itself is suspended hardly counts', () => {
  const meter = new ProgressMeter();
  meter.sample(300_000, '', []);
  expect(meter.idleMs).toBe(2000);
});
