import { expect, it } from 'vitest';
import { VirtualClock } from '../clock/virtual-clock.ts';
import { silentLogger } from '../logging/logger.ts';
import { keepReloading } from './keep-reloading.ts';
import { Scope } from './scope.ts';

function reloading(everyMs: number) {
  const clock = new VirtualClock();
  const state = { clock, problem: 'cut' as string | undefined, reports: [] as string[] };
  const reload = () => {
    if (state.problem !== undefined) {
      throw new Error(state.problem);
    }
  };
  const report = (error) => state.reports.push(error.message);
  keepReloading({ name: 'test', everyMs, reload, report }, { clock, scope: new Scope('test', silentLogger) });
  return state;
}

// kube-apiserver 1.34.3 counts 14 failed reloads of its encryption configuration in 65 s.
it.each([1_000, 300_000])('reports a lasting failure with a back-off, at an interval of %i ms', async (everyMs) => {
  const { clock, reports } = reloading(everyMs);
  await clock.advance(65_000);
  expect(reports).toHaveLength(14);
  await clock.advance(600_000);
  expect(reports).toHaveLength(24);
});

it('reports another failure at once, and nothing after the repair', async () => {
  const state = reloading(1_000);
  await state.clock.advance(50_000);
  state.problem = 'removed';
  await state.clock.advance(1_000);
  expect(state.reports.at(-1)).toBe('removed');
  state.problem = undefined;
  state.reports.length = 0;
  await state.clock.advance(120_000);
  expect(state.reports).toEqual([]);
});
