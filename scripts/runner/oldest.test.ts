import { expect, it } from 'vitest';
import { fitsInto, oldestFirst } from './oldest.ts';

it('orders what failed, never ran, was inconclusive and passed, each from the oldest', () => {
  const runs = [
    ['passed lately', 'passed', '2026-03-01T00:00:00Z'],
    ['passed long ago', 'passed', '2026-01-01T00:00:00Z'],
    ['inconclusive', 'inconclusive', '2026-04-01T00:00:00Z'],
    ['failed lately', 'failed', '2026-06-01T00:00:00Z'],
    ['failed long ago', 'failed', '2026-05-01T00:00:00Z'],
  ];
  const record = new Map(runs.map(([suite, verdict, date]) => [suite, { suite, verdict, date }]));
  const suites = [...record.keys(), 'new', 'also new'].map((name) => ({ name }));
  expect(oldestFirst(suites, record).map(({ name }) => name)).toEqual([
    'failed long ago',
    'failed lately',
    'new',
    'also new',
    'inconclusive',
    'passed long ago',
    'passed lately',
  ]);
});

it.each([
  [126, { seconds: 100 }, true],
  [110, { seconds: 100 }, false],
  [1, undefined, true],
  [0, undefined, false],
])('with %i seconds left, a suite whose latest run is %j starts: %s', (secondsLeft, latest, starts) => {
  expect(fitsInto(secondsLeft, latest)).toBe(starts);
});
