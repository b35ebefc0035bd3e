import { Health, notifySystemd, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it, onTestFinished } from 'vitest';
import { keepNotifying, watchdogTimeoutMs } from './watchdog.ts';

it.each([
  [{}, undefined],
  [{ WATCHDOG_USEC: '30000000' }, 30_000],
  [{ WATCHDOG_USEC: '30000000', WATCHDOG_PID: '7' }, 30_000],
  [{ WATCHDOG_USEC: '30000000', WATCHDOG_PID: '8' }, undefined],
])('with %j the process 7 has the timeout %s', (environment, timeoutMs) => {
  expect(watchdogTimeoutMs(environment, 7)).toBe(timeoutMs);
});

it.each([
  [{ WATCHDOG_USEC: '1000000' }, 'configure watchdog timeout too small: 1s'],
  [{ WATCHDOG_USEC: '0' }, 'WATCHDOG_USEC must be a positive number'],
  [{ WATCHDOG_USEC: '30s' }, 'WATCHDOG_USEC must be a positive number'],
  [{ WATCHDOG_USEC: '30000000', WATCHDOG_PID: 'me' }, 'WATCHDOG_PID must be a number'],
])('%j is refused', (environment, problem) => {
  expect(() => watchdogTimeoutMs(environment, 7)).toThrow(problem);
});

function watched() {
  const clock = new VirtualClock();
  const startMs = clock.monotonicMs();
  const state = { clock, health: undefined, failures: 0, seconds: [] };
  const run = async (argv) => {
    expect(argv).toEqual(['systemd-notify', 'WATCHDOG=1']);
    state.seconds.push((clock.monotonicMs() - startMs) / 1000);
    return { code: state.failures-- > 0 ? 1 : 0, stderr: '' };
  };
  const ending = new AbortController();
  onTestFinished(() => ending.abort());
  const notify = () => notifySystemd('WATCHDOG=1', run);
  const options = { clock, logger: silentLogger, timeoutMs: 200_000, health: () => state.health, notify };
  void keepNotifying(options, ending.signal);
  return state;
}

it('notifies systemd twice in each timeout from the start, and a second after a failure', async () => {
  const state = watched();
  await state.clock.advance(150_000);
  state.failures = 1;
  await state.clock.advance(200_000);
  expect(state.seconds).toEqual([0, 100, 200, 201, 301]);
});

it('stops when the kubelet has been unhealthy for five minutes, and goes on when it has recovered', async () => {
  const state = watched();
  let problem = 'the runtime is down';
  state.health = new Health();
  state.health.addLive('runtime', () => problem);
  await state.clock.advance(550_000);
  problem = undefined;
  await state.clock.advance(100_000);
  expect(state.seconds).toEqual([0, 100, 200, 300, 600]);
});
