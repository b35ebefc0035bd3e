import { expect, test } from 'vitest';
import { differencesIn } from '../explain/differences.ts';
import { studyOf, studyRun } from '../testing/studies.ts';
import { basisOf } from './basis.ts';
import { outcomeOf } from './study.ts';

const waits = [
  { id: 'one', reason: 'checked', standing: { kind: 'checked' } },
  { id: 'two', reason: 'shared', standing: { kind: 'checked' } },
  { id: 'three', reason: 'shared', standing: { kind: 'differs', why: 'It is earlier.' } },
  { id: 'short', reason: 'short', standing: { kind: 'short' } },
];
const basis = { kind: 'upstream', command: 'wherry lab run a --official all' };
const basisFor = (parts, more = {}) =>
  basisOf(studyOf([studyRun({}, 1, { parts: [parts] })], { basis, ...more }), waits);
const checked = (ms) => ({ ms, reason: 'checked', wait: 'one' });

test('a time of checked waits alone is not called checked as a whole', () => {
  expect(basisFor([checked(9)])).toEqual([
    'Of "exit", over 99% is waits that were checked against the official programs.\nTo check this study on the official programs:\n  wherry lab run a --official all',
  ]);
});

test.each([
  [{ reason: 'the fault lasted' }, 'is set by the experiment'],
  [{ reason: 'the daemons answered each other without waiting' }, "is the daemons' work"],
  [{ reason: 'the experiment waited in vain for a condition' }, 'has no known cause'],
  [{ reason: 'short', wait: 'short' }, "is waits that follow upstream's source"],
  [{ reason: 'checked' }, 'rests on a wait that was never checked'],
])('the part %j is not counted as checked', (part, phrase) => {
  expect(basisFor([{ ms: 200, ...part }])[0]).toContain(
    `0% is waits that were checked against the official programs and 100% ${phrase}`,
  );
});

test('each other share is named, with its reason', () => {
  const parts = [checked(40), { ms: 30, reason: 'shared', wait: 'three' }, { ms: 20, reason: 'new' }, { ms: 10 }];
  expect(basisFor(parts)[0].split('\n').slice(0, 3)).toEqual([
    'Of "exit", 40% is waits that were checked against the official programs, 30% rests on a wait that differs from Kubernetes, 20% rests on a wait that was never checked and 10% has no known cause.',
    '  It is earlier.',
    '  "new" was never checked. No experiment compares it with the official programs.',
  ]);
});

test('a part has the standing of its own wait, whatever others share its reason', () => {
  expect(basisFor([{ ms: 9, reason: 'shared', wait: 'two' }])[0]).not.toContain('It is earlier.');
  expect(basisFor([{ ms: 9, reason: 'shared' }])[0]).not.toContain('It is earlier.');
  expect(basisFor([{ ms: 9, reason: 'checked', wait: 'three' }])[0]).toContain('It is earlier.');
});

test("a known difference is named however short Wherry's own wait is", () => {
  expect(basisFor([checked(60_000), { ms: 20, reason: 'shared', wait: 'three' }])[0]).toContain('It is earlier.');
});

test.each([
  [{ atMs: 15, key: 'default/web' }, true],
  [{ atMs: 15, controller: 'kubelet' }, true],
  [{ atMs: 15, controller: 'endpointslice-controller' }, false],
  [{ atMs: 25, key: 'default/web' }, false],
  [{ atMs: 15, key: 'wherry-lab/pod' }, false],
])('a wait that Wherry lacks, and whose condition was met at %j, is named: %s', ({ atMs, ...subject }, isNamed) => {
  const events = [{ atMs, wait: { id: 'three', ms: 0, ...subject } }];
  const chain = { parts: [checked(10)], controllers: new Set(['kubelet']) };
  const differences = differencesIn(events, { fromMs: 10, toMs: 20 }, chain);
  const outcome = outcomeOf({
    held: true,
    steps: [],
    faults: [],
    expectations: [{ held: true, observedMs: 10, parts: [checked(10)], differences }],
  });
  const [text] = basisOf(studyOf([studyRun({}, 1, outcome)], { basis }), waits);
  expect(text.includes('It is earlier.')).toBe(isNamed);
});

test('a long time does not hide what a short one rests on', () => {
  const measurements = ['long', 'short'].map((name) => ({ name, unit: 's' }));
  const run = studyRun({}, 1, { parts: [[checked(300_000)], [{ ms: 1_000 }]] });
  expect(basisOf(studyOf([run], { basis, measurements }), waits)[0]).toMatch(
    /Of "short", 0% .* 100% has no known cause/,
  );
});

test('nothing is claimed without parts, for a search, or for a mitigated cluster', () => {
  expect(basisFor(null)[0]).toContain('is not known');
  expect(basisFor([checked(9)], { sought: { kind: 'failure' } })[0]).toContain(
    'That says nothing of the answer of the search.',
  );
  expect(basisFor([checked(9)], { basis: { kind: 'mitigated' } })[0]).toContain('This does not hold for Kubernetes');
});

test('the shares add up to the whole', () => {
  const [text] = basisFor([checked(915), { ms: 37, reason: 'unknown' }, { ms: 48 }]);
  expect(text.match(/\d+%/g)).toEqual(['92%', '3%', '5%']);
});
