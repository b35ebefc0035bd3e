import { expect, test } from 'vitest';
import { readExperiment } from './read-experiment.ts';

const whole = `
title: A title
learn: Something.
cluster: { stores: 3 }
steps:
  - wait: [1s, 2s]
  - fault: delay
    target: [apiserver, store]
    for: 30s
    delay: 200ms
    as: slow
  - apply:
      - { apiVersion: v1, kind: ConfigMap, metadata: { name: one-$n } }
    times: 2
  - run: label cm one-1 note="b c" ''
    says: (.*)labeled
    remember: what
  - { crowd: 9, request: /version, as: many }
  - until: { writes: acknowledged }
    within: { upstream: 60s, fast: 5s }
    as: written
expect:
  - what: a time
    from: slow
    to: written
    atMost: 2s
    upstream: something
    source: https://example.com/
`;

test('a file is parsed into an experiment, with defaults', () => {
  const { name, cluster, steps, expect: expectations } = readExperiment('mine', whole);
  expect(name).toBe('mine');
  expect(cluster).toEqual({ stores: 3, apiservers: 1, schedulers: 1, controllerManagers: 1, nodes: 0 });
  expect(steps).toEqual([
    { kind: 'wait', fromMs: 1000, toMs: 2000 },
    {
      as: 'slow',
      kind: 'fault',
      request: { kind: 'delay', targets: ['apiserver', 'store'], forMs: 30_000, delayMs: 200 },
    },
    {
      kind: 'apply',
      fails: false,
      objects: [1, 2].map((n) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: `one-${n}` } })),
    },
    { kind: 'run', command: `label cm one-1 note="b c" ''`, fails: false, says: '(.*)labeled', remember: 'what' },
    { as: 'many', kind: 'crowd', request: { clients: 9, path: '/version', slowly: false } },
    { as: 'written', kind: 'until', condition: { writes: 'acknowledged' }, withinMs: { upstream: 60_000, fast: 5000 } },
  ]);
  expect(expectations).toMatchObject([{ measure: 'time', atMostMs: 2000 }]);
});

test.each([
  ['title: A title', 'title: [', 'mine: yaml: line'],
  ['title: A title', 'titel: A title', 'mine: line 2: the experiment must NOT have additional properties: "titel"'],
  ['fault: delay', 'fault: dealy', 'mine: line 7: fault must be equal to one of the allowed values: kill, move'],
  ['    delay: 200ms\n', '', 'mine: line 7: A fault "delay" needs --delay'],
  ['says: (.*)labeled', 'says: (labeled', 'mine: line 15: Invalid regular expression'],
  ['from: slow', 'from: fast', 'mine: line 23: no step is called "fast"'],
])('with %j replaced by %j, the error gives line and reason', (right, wrong, problem) => {
  expect(() => readExperiment('mine', whole.replace(right, wrong))).toThrow(problem);
});
