import { expect, test } from 'vitest';
import { compareRuns } from './compare.ts';

const killedAt = (fromMs, more) => ({
  name: `at-${fromMs}`,
  result: {
    ...{ profile: 'fast', command: '', startedMs: 0, endedMs: 9000, steps: [], events: [], spans: [] },
    ...{ effects: [], faults: [] },
    outages: [{ what: 'kill it', kind: 'kill', members: ['store-1'], fromMs, toMs: fromMs * 2 }],
    writes: { acknowledgedMs: [], failedMs: [] },
    ...more,
  },
});

test('a failed run and an official one are aligned at their faults', () => {
  const { runs, expectations, invariants, timeline } = compareRuns([
    killedAt(3000, {
      verdict: 'failed',
      expectations: [],
      invariants: [{ what: 'safe', verdict: 'violated', problems: ['lost'] }],
    }),
    killedAt(1000, {
      verdict: 'inconclusive',
      official: { etcd: '3.4.23' },
      expectations: [{ name: 'gap', measure: 'time', wanted: 'at most 1s', observedMs: 5, held: true }],
      invariants: [{ what: 'safe', verdict: 'held', problems: [] }],
    }),
  ]);
  expect(runs).toMatchObject([
    { verdict: 'failed', controlPlane: 'Wherry, profile fast' },
    { verdict: 'inconclusive', controlPlane: 'official etcd 3.4.23, profile fast' },
  ]);
  expect(expectations).toMatchObject([{ observedMs: [null, 5], held: [null, true] }]);
  expect(invariants).toEqual([{ what: 'safe', verdicts: ['violated', 'held'] }]);
  const ends = timeline.filter(({ phase }) => phase === 'recovery');
  expect(ends.map(({ side, sinceOriginMs }) => [side, sinceOriginMs])).toEqual([
    [1, 1000],
    [0, 3000],
  ]);
});

test('two runs that differ only in their seeds or experiments have different headings', () => {
  const headings = (a, b) => {
    const runs = [a, b].map((more) => killedAt(1000, { expectations: [], invariants: [], ...more }));
    return compareRuns(runs).runs.map(({ controlPlane }) => controlPlane.replace('Wherry, profile fast', 'W'));
  };
  expect(headings({ seed: 1 }, { seed: 2 })).toEqual(['W, seed 1', 'W, seed 2']);
  expect(headings({ seed: 1, experiment: 'a' }, { seed: 1, experiment: 'b' })).toEqual(['a, W', 'b, W']);
});

test('two runs of different minor versions of Kubernetes say so', () => {
  const opening = (...servers) =>
    compareRuns(servers.map((server) => killedAt(1000, { expectations: [], invariants: [], server }))).opening[0];
  expect(opening('v1.35.0+wherry', 'v1.37.0+wherry')).toBe('Only A has Kubernetes 1.35. Only B has Kubernetes 1.37.');
  expect(opening('v1.37.3', 'v1.37.0+wherry')).toBe('A and B have the same settings.');
});

test("a run that only measures is not judged by the other's bound", () => {
  const sides = [
    ['at least 5m', 330_000],
    ['', 83_000],
  ].map(([wanted, observedMs]) =>
    killedAt(1000, { invariants: [], expectations: [{ name: 'gap', wanted, observedMs, held: true }] }),
  );
  expect(compareRuns(sides).expectations).toMatchObject([
    { wanted: 'A: at least 5m; B: only measured', held: [true, null] },
  ]);
});

test('a comparison begins with what differs, what broke, and what followed on one side only', () => {
  const side = (grace, observed) =>
    killedAt(1000, {
      invariants: [],
      expectations: [],
      parameters: { grace, nodes: 2 },
      facts: { steps: {}, expectations: {}, observed },
    });
  expect(compareRuns([side('50s', []), side('5s', ['scheduler exited'])]).opening).toEqual([
    'Only A has grace=50s. Only B has grace=5s.',
    'In both: store-1 was killed, and stayed down for 1s.',
    'Only in B, scheduler exited.',
  ]);
});
