import { expect, test } from 'vitest';
import { parseLogEvent } from '../record/log-event.ts';
import { agreement } from './compare-facts.ts';
import { factsOf } from './facts.ts';

const record = { startedMs: 1000, endedMs: 9000, steps: [], expectations: [], events: [], observations: [], exits: [] };

test('steps are named by their text, and what was not reached is left out', () => {
  const steps = [{ what: 'check' }, { what: 'wait 2s' }, { what: 'check', problem: 'no' }];
  const expectations = [
    { name: 'late', observedMs: 5, held: false },
    { name: 'never', held: false },
  ];
  expect(factsOf({ ...record, steps, expectations })).toEqual({
    steps: { check: true, 'check (2)': false },
    expectations: { late: false },
    observed: [],
  });
});

test('an optional step that failed did not pass', () => {
  const steps = [{ what: 'check', ignoredProblem: 'seen: nothing' }];
  expect(factsOf({ ...record, steps }).steps).toEqual({ check: false });
});

test('daemons are named by their kind, and only what happened during the run counts', () => {
  const exits = [1, 2].map((n) => ({ daemon: `scheduler-${n}`, kind: 'scheduler', atMs: 2000, restartedMs: 3000 }));
  const observations = [
    { fact: 'a read got 429', atMs: 999 },
    { fact: 'a write hung', atMs: 5000 },
  ];
  expect(factsOf({ ...record, exits, observations }).observed).toEqual(['a write hung', 'scheduler exited']);
});

const withInitialEvents = { verb: 'watch', requestURI: '/api/v1/pods?sendInitialEvents=true&watch=true' };

test.each([
  ['a list', { verb: 'list' }, ['scheduler listed again']],
  ['a list of a kubelet', { verb: 'list', user: { username: 'system:node:node-2' } }, ['kubelet listed again']],
  ['a refused list', { verb: 'list', responseStatus: { code: 429 } }, []],
  ['a list in one namespace', { verb: 'list', objectRef: { resource: 'pods', namespace: 'a' } }, []],
  ['a resumed watch', { verb: 'watch', stage: 'ResponseStarted', requestURI: '/api/v1/pods?watch=true' }, []],
  ['a watch with initial events', { ...withInitialEvents, stage: 'ResponseStarted' }, ['scheduler listed again']],
  ['the end of such a watch', { ...withInitialEvents, stage: 'ResponseComplete' }, []],
])('the audit event of %s', (_, entry, observed) => {
  const line = JSON.stringify({
    apiVersion: 'audit.k8s.io/v1',
    user: { username: 'system:kube-scheduler' },
    userAgent: 'kube-scheduler/v1.34.3 (linux/amd64)',
    objectRef: { resource: 'pods' },
    responseStatus: { code: 200 },
    stageTimestamp: new Date(2000).toISOString(),
    ...entry,
  });
  const events = [parseLogEvent('apiserver-1', line) ?? []].flat();
  expect(factsOf({ ...record, events }).observed).toEqual(observed);
});

test('a fact counts only if the runs of each side agree on it', () => {
  const run = (observed, steps) => ({ observed, steps, expectations: {} });
  const official = [
    run(['a write hung', 'scheduler exited'], { first: true, second: true, third: true }),
    run(['a write hung'], { first: true, second: true }),
  ];
  const own = [
    run(['a read got 429', 'a write got 504'], { first: true, second: false }),
    run(['a read got 429'], { first: true, second: false }),
  ];
  expect(agreement(official, own)).toEqual({
    compared: 6,
    differences: [
      { fact: 'a read got 429', official: false },
      { fact: 'a write hung', official: true },
      { fact: 'step: second', official: true },
    ],
    unsteady: ['a write got 504', 'scheduler exited'],
  });
});
