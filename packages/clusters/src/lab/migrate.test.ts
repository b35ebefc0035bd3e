import { expect, test } from 'vitest';
import { migrateRun, migrateStudy } from './migrate.ts';

/** With only the members that the first release saved. */
const first = {
  learn: 'A lesson.',
  command: 'wherry lab run a',
  held: false,
  expectations: [{ what: 'gap', observedMs: 5, held: true }],
  invariants: [
    { what: 'safe', problems: ['lost'] },
    { what: 'ordered', problems: [], unchecked: 'too long' },
    { what: 'alive', problems: [] },
  ],
  writes: { acknowledgedMs: [1], failedMs: [2] },
  traffic: { acknowledgedMs: [3], failedMs: [] },
  outages: [{ what: 'cut a b', members: ['a'] }],
  events: [],
};

test('a run of the first release gets every member', () => {
  expect(migrateRun(first)).toStrictEqual({
    description: 'A lesson.',
    command: 'wherry lab run --failures mitigated a',
    failures: 'mitigated',
    held: false,
    verdict: 'failed',
    expectations: [{ name: 'gap', measure: 'time', observedMs: 5, held: true }],
    invariants: [
      { id: 'safe', what: 'safe', verdict: 'violated', problems: ['lost'] },
      { id: 'ordered', what: 'ordered', verdict: 'not-checked', problems: [], unchecked: 'too long' },
      { id: 'alive', what: 'alive', verdict: 'held', problems: [] },
    ],
    writes: { acknowledgedMs: [1], failedMs: [2], tookMs: [], failedAfterMs: [] },
    traffic: { acknowledgedMs: [3], failedMs: [], tookMs: [], failedAfterMs: [] },
    outages: [{ what: 'cut a b', kind: 'unknown', members: ['a'] }],
    events: [],
    effects: [],
    faults: [],
    timers: [],
    observations: [],
    exits: [],
  });
});

test("an outage gets today's name of its fault", () => {
  const { outages } = migrateRun({ ...first, outages: ['cut', 'unplug', 'stop'].map((kind) => ({ kind })) });
  expect(outages.map(({ kind }) => kind)).toEqual(['partition', 'disconnect-node', 'stop']);
});

test.each([
  ['wherry lab run a --seed 1', 'mitigated', 'wherry lab run --failures mitigated a --seed 1'],
  ['wherry lab run a --cluster b', 'mitigated', 'wherry lab run a --cluster b'],
  ['wherry lab run a --kubeconfig b', undefined, 'wherry lab run a --kubeconfig b'],
])('a run of "%s" that names no mode was %s', (stored, failures, command) => {
  const run = migrateRun({ ...first, command: stored });
  expect([run.failures, run.command]).toEqual([failures, command]);
});

test("today's run stays as it is", () => {
  const run = {
    description: 'A lesson.',
    failures: 'upstream',
    command: 'wherry lab run a',
    held: false,
    verdict: 'inconclusive',
    expectations: [{ name: 'errors', measure: 'errorRate' }],
    invariants: [{ id: 'no-crash', what: 'alive', verdict: 'held', problems: [] }],
    writes: { acknowledgedMs: [1], failedMs: [2], tookMs: [3], failedAfterMs: [4] },
    outages: [{ kind: 'partition' }],
    events: [],
    effects: [{ kind: 'none' }],
    faults: [{ hits: 1 }],
    timers: [{ lane: 'a' }],
    observations: [{ fact: 'a write hung' }],
    exits: [{ daemon: 'a' }],
  };
  expect(migrateRun(run)).toStrictEqual(run);
});

test.each([
  ['failures mitigated', 'wherry lab run a', 'wherry lab run --failures mitigated a'],
  ['failures mitigated', 'wherry lab run a --failures=mitigated', 'wherry lab run a --failures=mitigated'],
  ['failures upstream', 'wherry lab run a', 'wherry lab run a'],
])('a study with %s, and each of its runs, is repeated in that mode: %s', (failures, stored, command) => {
  const mode = `Wherry, simulated, profile upstream, ${failures}`;
  expect(migrateStudy({ mode, command: stored, runs: [{ command: stored }] })).toEqual({
    mode,
    command,
    runs: [{ command }],
  });
});

test.each([
  [
    { kind: 'plan', text: 'scheduler default/a: node-1: best', read: [] },
    { controller: 'scheduler', key: 'default/a' },
  ],
  [{ kind: 'plan', text: 'Deleting pod: default/a' }, {}],
  [{ kind: 'problem', text: 'ann (kubectl): create pods/default/a' }, {}],
  [
    { kind: 'request', text: 'ann (kubectl): create pods/default/a' },
    { request: { user: 'ann', program: 'kubectl', verb: 'create', path: 'pods/default/a', receivedMs: 9 } },
  ],
  [
    { kind: 'request', text: 'ann (): list pods, answered with 429', request: { receivedMs: 5 } },
    { request: { user: 'ann', program: '', verb: 'list', path: 'pods', receivedMs: 5, isRefused: true, code: 429 } },
  ],
])('the event %j gets the fields %j', (stored, fields) => {
  const { events } = migrateRun({ ...first, events: [{ atMs: 9, ...stored }] });
  expect(events).toEqual([{ atMs: 9, ...stored, ...fields }]);
});
