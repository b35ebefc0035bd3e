import { readdirSync, readFileSync } from 'node:fs';
import { readDocuments } from '@wherry/client';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { expect, test } from 'vitest';
import { formerKeys } from './former-names.ts';
import { migrateExperiment } from './migrate.ts';
import { readExperiment, writtenNames } from './read-experiment.ts';
import { experimentSchema } from './schema.ts';

const whole = `
title: A title
description: Something.
cluster: { stores: 3 }
steps:
  - wait: [1s, 2s]
  - fault: delay
    target: [apiserver, store]
    for: 30s
    delay: 200ms
    name: slow
  - apply:
      - { apiVersion: v1, kind: ConfigMap, metadata: { name: one-$n } }
    times: 2
  - run: label cm one-1 note="b c" ''
    matches: (.*)labeled
    saveAs: what
  - { clients: 9, request: /version, name: many }
  - until: { writes: acknowledged }
    within: { upstream: 60s, fast: 5s }
    name: written
expect:
  - name: a time
    from: slow
    to: written
    atMost: 2s
    upstream: something
    source: https://example.com/
`;

test('a file is parsed into an experiment, with defaults', () => {
  const { name, cluster, steps, expect: expectations } = readExperiment('mine', whole);
  expect(name).toBe('mine');
  expect(cluster).toEqual({ stores: 3, apiservers: 1, schedulers: 1, controllerManagers: 1, nodes: 0, hollowNodes: 0 });
  expect(steps).toEqual([
    { kind: 'wait', fromMs: 1000, toMs: 2000 },
    {
      name: 'slow',
      kind: 'fault',
      request: { kind: 'delay', targets: ['apiserver', 'store'], forMs: 30_000, delayMs: 200 },
    },
    {
      kind: 'apply',
      fails: false,
      objects: [1, 2].map((n) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: `one-${n}` } })),
    },
    { kind: 'run', command: `label cm one-1 note="b c" ''`, fails: false, matches: '(.*)labeled', saveAs: 'what' },
    { name: 'many', kind: 'clients', request: { clients: 9, path: '/version', slowRead: false } },
    {
      name: 'written',
      kind: 'until',
      condition: { kind: 'writes', writes: 'acknowledged' },
      withinMs: { upstream: 60_000, fast: 5000 },
    },
  ]);
  expect(expectations).toMatchObject([{ measure: 'time', atMost: 2000 }]);
});

test.each([
  ['title: A title', 'title: [', 'mine: yaml: line'],
  ['title: A title', 'titel: A title', 'line 2: this experiment has no key "titel"; did you mean "title"?'],
  ['title: A title', 'title: 12', 'line 2: "title" must be text (put it in quotes), not 12'],
  ['stores: 3', 'stores: 2', 'line 4: "stores" must be one of 1, 3, 5, 7, not 2'],
  ['fault: delay', 'fault: dealy', 'line 7: "fault" cannot be "dealy"; did you mean "delay"?'],
  ['fault: delay', 'fualt: delay', 'line 7: there is no step "fualt"; did you mean "fault"?'],
  ['    delay: 200ms\n', '', 'line 7: A fault "delay" needs "delay"'],
  ['for: 30s', 'for: 30', 'line 9: "for" must be a duration with a unit, such as 500ms, 30s or 1m30s, not 30'],
  ['times: 2', 'times: 2\n    times: 3', 'line 15: "times" is given twice'],
  ['Something.', 'Note: this', 'line 3: bad indentation of a mapping entry; put text that contains ": " in quotes'],
  ['run: label', 'run: kubectl label', 'line 15: "run" takes a command without'],
  ['times: 2', 'wait: 2s', 'line 14: "apply" and "wait" cannot be in one step: make two'],
  ['name: slow', 'name: slow\n    as: slow', 'line 12: this step has no key "as"'],
  ['matches: (.*)labeled', 'matches: (labeled', 'line 15: Invalid regular expression'],
  ['{ writes: ack', '{ write: ack', 'line 19: there is no condition "write"; did you mean "writes"?'],
  ['{ writes: acknowledged }', '{ pods: app=web }', 'line 19: this condition needs "ready"'],
  ['within:', 'for:', 'line 20: this step has no key "for"; there are: until, within, name, note'],
  ['from: slow', 'from: slwo', 'line 24: no step has the name "slwo"; did you mean "slow"?'],
  [
    '[apiserver, store]',
    '[apiserver, stroe-leader]',
    'line 8: the cluster has no "stroe-leader"; did you mean "store-leader"?',
  ],
  [
    'wait: [1s, 2s]',
    'stop: slwo',
    'line 6: no fault, clients or traffic step has the name "slwo"; did you mean "slow"?',
  ],
  [
    'wait: [1s, 2s]',
    'parallel:\n    - wait: 1s\n    - - wait: 1s\n      - delete: pod/a',
    'line 9: there is no resource "pod"; did you mean "pods"?',
  ],
  ['kind: ConfigMap', 'kind: Configmap', 'line 13: there is no built-in kind "Configmap"; did you mean "ConfigMap"?'],
  ['label cm one-1', 'label cm {{waht}}', 'line 15: no step has saveAs "waht"; did you mean "what"?'],
  ['    times: 2', '\ttimes: 2', 'line 14: '],
  ['atMost: 2s', 'atMost: 2', 'line 26: "atMost" must be a duration such as 2s for the measure "time", not 2'],
  ['atMost: 2s', 'atMost: 2s\n    measure: errorRate', 'line 26: "atMost" must be a percentage such as 5%'],
  ['atMost: 2s', 'atMost: 2s\n    atLeast: 3s', 'line 27: "atLeast" is more than "atMost"'],
  ['atMost: 2s', 'atMost: 2s\n    of: many', 'line 27: the measure "time" takes no "of"'],
])('with %j replaced by %j, one message gives line and reason', (right, wrong, problem) => {
  for (const lineEnd of ['\n', '\r\n']) {
    const read = () => readExperiment('mine', whole.replace(right, wrong).replaceAll('\n', lineEnd));
    expect(read).toThrow(problem);
    expect(read).toThrow(/^mine: [^\n]+$/);
  }
});

test('a daemon that the cluster lacks is a mistake only if the file decides its size', () => {
  const text = whole.replace('[apiserver, store]', '[apiserver, store-5]');
  expect(readExperiment('mine', text).steps).toHaveLength(6);
  expect(() => readExperiment('mine', text, true)).toThrow('line 8: the cluster has no "store-5"');
});

test('a byte order mark changes nothing', () => {
  expect(readExperiment('mine', `\uFEFF${whole}`)).toEqual(readExperiment('mine', whole));
  expect(() => readExperiment('mine', `\uFEFF${whole.replace('times', 'tiems')}`)).toThrow('line 14:');
});

test('a title and steps are enough', () => {
  expect(readExperiment('mine', 'title: T\nsteps: [wait: 1s]')).toMatchObject({ description: '', expect: [] });
});

const filesIn = (folder) =>
  readdirSync(new URL(folder, import.meta.url)).map((file) =>
    readFileSync(new URL(folder + file, import.meta.url), 'utf8'),
  );
const released = filesIn('../../testdata/first-release/').map((text) => text.replace('padding: 900', 'padding: 1'));

test('the schema for editors accepts the built-in files, and no misspelt key', () => {
  const validate = new Ajv2020().compile(experimentSchema);
  for (const text of filesIn('../../experiments/')) {
    expect(validate(readDocuments(text)[0]), text).toBe(true);
  }
  expect(validate(readDocuments(whole.replace('times:', 'tiems:'))[0])).toBe(false);
});

test('migrated files of the first release mean what they mean with the present names', () => {
  const { step, condition, expectation, experiment } = formerKeys;
  const keys = Object.entries({ ...step, ...condition, ...expectation, ...experiment });
  for (const [old] of keys) {
    expect(released.join('')).toContain(`${old}:`);
  }
  for (const text of released) {
    const present = keys
      .reduce((all, [old, name]) => all.replace(new RegExp(`(^ *|- |[{,] )${old}:`, 'gm'), `$1${name}:`), text)
      .replaceAll('is: answered', 'is: succeeding')
      .replaceAll('measure: pause', 'measure: writeGap')
      .replaceAll('fault: cut', 'fault: partition');
    expect(present).not.toBe(text);
    expect(readExperiment('old', migrateExperiment(text))).toEqual(readExperiment('old', present));
    expect(migrateExperiment(present)).toBe(present);
  }
});

test.each([
  ['learn: b\nsteps: [wait: 1s]', 'line 2: this experiment has no key "learn": it is now called "description"'],
  ['steps: [{ wait: 1s, as: b }]', 'line 2: this step has no key "as": it is now called "name"'],
  ['steps: [mend: b]', 'line 2: there is no step "mend": it is now called "stop"'],
  ['steps: [{ fault: cut, target: [a, b] }]', 'line 2: "fault" cannot be "cut": it is now called "partition"'],
  ['steps: [until: { run: get pods, says: b }]', 'this condition has no key "says": it is now called "matches"'],
])('the author of %j is told the new name', (rest, problem) => {
  expect(() => readExperiment('a', `title: a\n${rest}`)).toThrow(problem);
});

test('former names are migrated in branches, and parameters stay', () => {
  const file = migrateExperiment(`title: a
parameters: { kind: cut, text: a.b }
steps:
  - parallel:
      - { fault: cut, target: [apiserver, store], as: first }
      - [{ run: get pods, says: '{{text}}', remember: pod }, { run: 'get pod {{pod}}', as: last }]
  - { wait: 1s, as: end }
expect: [{ what: 'gap of {{kind}}', from: first, to: end }]`);
  expect(readExperiment('a', file).steps[0].branches).toMatchObject([
    [{ name: 'first', request: { kind: 'partition' } }],
    [{ matches: 'a\\.b', saveAs: 'pod' }, { name: 'last' }],
  ]);
  expect(writtenNames(file).expectations).toEqual(['gap of {{kind}}']);
});

test('a key that a step has no use for is dropped from a file of the first release, and refused in others', () => {
  const file = (key: string) =>
    migrateExperiment(`title: a\n${key}: b\nsteps:\n  - { run: get pods, within: 5s }\nexpect: []\n`);
  expect(readExperiment('a', file('learn')).steps).toMatchObject([{ kind: 'run', command: 'get pods' }]);
  expect(() => readExperiment('a', file('description'))).toThrow('line 4: this step has no key "within"');
});

test.each([
  ['last', 'first', false],
  ['inner', 'left', false],
  ['both', 'right', false],
  ['right', 'first', false],
  ['first', 'last', true],
  ['inner', 'right', true],
  ['right', 'inner', true],
  ['left', 'both', true],
])('a period from %s to %s is accepted: %s', (from, to, isAccepted) => {
  const wait = (name) => ({ wait: '1s', name });
  const steps = [
    wait('first'),
    { parallel: [[wait('left'), wait('inner')], wait('right')], name: 'both' },
    wait('last'),
  ];
  for (const period of [{ allowDataLoss: { from, to } }, { expect: [{ name: 'a', from, to, atMost: '1s' }] }]) {
    const read = expect(() => readExperiment('a', JSON.stringify({ title: 'a', steps, ...period })));
    if (isAccepted) {
      read.not.toThrow();
    } else {
      read.toThrow(`the step "${to}" comes before "${from}"`);
    }
  }
});

test('a fault without "for" lasts as long as any fault may', () => {
  const { steps } = readExperiment('mine', 'title: a\nsteps: [{ fault: pause, target: store }]');
  expect(steps).toMatchObject([{ request: { kind: 'pause', forMs: 3_600_000 } }]);
});

test.each([
  ['steps: [{ fault: partition, target: [store, store] }]', '"store" has no links within itself'],
  ['steps: [{ fault: kill-node, target: nodes, count: 3 }]', '"count" is 3, but the cluster has 2 nodes'],
  ['steps: [{ fault: kill-node, target: hollow-nodes, count: 1 }]', 'needs "target: nodes"'],
  ['steps: [{ fault: kill-node, target: hollow-1 }]', 'hollow-node'],
  ['steps: [{ fault: kill-node, target: nodes, selector: "a=(" }]', 'is not a label selector'],
  ['parameters: { command: get pods }\nsteps: [{ run: "{{command}}" }]', 'cannot hold the whole command'],
  ['steps: [{ until: { workloads: ready } }]', 'a "load" step, and there is none'],
  ['steps: [{ wait: 1s, name: a }]\nexpect: [{ name: x, to: a, count: { resource: pod } }]', 'did you mean "pods"'],
  ['steps: [{ wait: 1s, name: a }]\nexpect: [{ name: x, from: a, to: a, measure: least }]', '"metric" or "count"'],
])('%s is refused before it runs', (rest, problem) => {
  expect(() => readExperiment('mine', `title: t\ncluster: { hollowNodes: 2 }\n${rest}`, true)).toThrow(problem);
});

test.each([
  ['title: t\nsteps:\n  - fault: kill\n    target:\u00a0store\n    for: 5s\n', 'line 4 has a no-break space'],
  ['title: t\nsteps:\n  - wait: 1s\n\u00a0\u00a0\u00a0\u00a0name: a\n', 'line 4 has a no-break space'],
  ['title: t\nparameters: { y: 1 }\nsteps: [{ wait: 1s }]\n', 'YAML reads the names y, yes and on as true'],
])('a mistake that an editor does not show is named: %j', (text, message) => {
  expect(() => readExperiment('mine', text)).toThrow(message);
});

test('a file gets all its mistakes at once, and a wrong option names the faults that have it', () => {
  expect(() => readExperiment('mine', 'title: t\nsteps:\n  - wait: 1\n  - { run: get pods, matchs: a }\n')).toThrow(
    /^mine: line 3: .*\nmine: line 4: .*"matchs".*$/,
  );
  const steps =
    '  - { fault: stale-cache, target: apiserver, resource: pods }\n  - { fault: delay, target: [store, store] }';
  expect(() => readExperiment('mine', `title: t\nsteps:\n${steps}\n`)).toThrow(
    /needs "delay", and takes no "resource"\. Those options fit .*stall-watch.*\nmine: line 4: .*needs "delay"$/,
  );
});

const REMEDIES = `title: t
parameters: { remedy: none }
steps:
  - { if: { remedy: undo }, run: rollout undo deployment/a, name: remedy }
  - { if: { remedy: [restart, both] }, run: rollout restart deployment/a, name: remedy }
  - { if: { remedy: both }, stop: nothing }
  - wait: 1s
`;

test('a step with "if" is played only while the parameter has its value', () => {
  const read = (given) =>
    readExperiment('mine', REMEDIES, true, given).steps.map(({ command, kind }) => command ?? kind);
  expect(read({})).toEqual(['wait']);
  expect(read({ remedy: 'restart' })).toEqual(['rollout restart deployment/a', 'wait']);
  expect(() => read({ remedy: 'both' })).toThrow('line 6');
  expect(() => read({ remedy: 'unod' })).toThrow(/"remedy" cannot be "unod".*undo/);
});
