import { readDocuments } from '@wherry/client';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { expect, test } from 'vitest';
import { describeValue } from './parameters.ts';
import { readExperiment } from './read-experiment.ts';
import { experimentSchema } from './schema.ts';

const file = `
title: Away for {{outage}}
parameters: { outage: 10s, stores: 1, surge: 25% }
cluster:
  stores: '{{stores}}'
  kubeSchedulerArg: ['leader-elect-renew-deadline={{outage}}']
steps:
  - { fault: kill, target: store, for: '{{outage}}', name: killed }
  - apply:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web, labels: { stores: '{{stores}}' }, annotations: { template: '{{pod}}' } }
        spec: { replicas: '{{stores}}', strategy: { rollingUpdate: { maxSurge: '{{surge}}' } } }
      - { apiVersion: example.com/v1, kind: Widget, metadata: { name: a }, size: '{{stores}}', surge: '{{surge}}' }
    name: applied
expect:
  - { name: pause, from: killed, to: applied }
`;

test('without values, a file has its defaults', () => {
  expect(readExperiment('a', file)).toMatchObject({
    title: 'Away for 10s',
    parameters: { outage: '10s', stores: 1, surge: '25%' },
    cluster: { stores: 1 },
    expect: [{ name: 'pause', measure: 'time' }],
  });
});

test.each([
  ['in quotes', file],
  ['without quotes', file.replace(/'([^']*\{\{\w+\}\})'/g, '$1')],
  ['with spaces', file.replaceAll('{{stores}}', '{{ stores }}')],
])('a placeholder %s gets a value of the type that its place takes', (_, text) => {
  const { cluster, steps, parameters } = readExperiment('a', text, true, { outage: '1m', stores: '3', surge: '2' });
  expect(parameters).toEqual({ outage: '1m', stores: 3, surge: '2' });
  expect(cluster).toMatchObject({ stores: 3, kubeSchedulerArg: ['leader-elect-renew-deadline=1m'] });
  expect(steps).toMatchObject([
    { request: { forMs: 60_000 } },
    {
      objects: [
        {
          metadata: { labels: { stores: '3' }, annotations: { template: '{{pod}}' } },
          spec: { replicas: 3, strategy: { rollingUpdate: { maxSurge: 2 } } },
        },
        { size: 3, surge: '2' },
      ],
    },
  ]);
});

test.each([
  [{ outage: 'long' }, 'line 8: "for" must be a duration with a unit, such as 500ms, 30s or 1m30s, not "long"'],
  [{ outage: '1s, name: x' }, 'line 3: "outage" cannot be "1s, name: x"'],
  [{ stores: '2' }, 'line 5: "stores" must be one of 1, 3, 5, 7, not 2'],
  [{ outgae: '1s' }, 'line 3: there is no parameter "outgae"; did you mean "outage"?'],
])('the values %j are refused', (values, problem) => {
  expect(() => readExperiment('a', file, true, values)).toThrow(problem);
});

test.each([
  ['deadline={{outage}}', 'deadline={{outgae}}', 'line 6: there is no parameter "outgae"; did you mean "outage"?'],
  ["replicas: '{{stores}}'", "replicas: '{{store}}'", 'line 13: there is no parameter "store"'],
  ['surge: 25%', 'surge: [1, 2]', 'line 3: the default of "surge" must be one value'],
  ['surge: 25%', 'seed: 1', 'line 3: a parameter cannot be called "seed"'],
  ['surge: 25%', 'a b: 1', 'line 3: the name "a b" must be a letter'],
  ['steps:', 'steps:\n  - { run: version, saveAs: surge }', 'line 3: "surge" is both a parameter and the "saveAs"'],
])('with %j replaced by %j, the file is refused', (right, wrong, problem) => {
  expect(() => readExperiment('a', file.replace(right, wrong))).toThrow(problem);
});

test('the schema for editors accepts placeholders', () => {
  const validate = new Ajv2020().compile(experimentSchema);
  expect(validate(readDocuments(file)[0])).toBe(true);
  expect(validate(readDocuments(file.replace("for: '{{outage}}'", 'for: long'))[0])).toBe(false);
});

test.each([
  ['5s', '5s'],
  ['', '""'],
  ['a b', '"a b"'],
  ['\u001b[2J\u009b', '"\\u001b[2J\\u009b"'],
])('the value %j is printed as %s', (value, printed) => {
  expect(describeValue(value)).toBe(printed);
});

const assuming = `
title: a
parameters: { grace: { upstream: 50s, fast: 4s } }
assumesDefaults: true
steps:
  - { fault: kill, target: store, for: '{{grace}}', name: killed }
  - parallel: [{ until: { writes: stopped }, within: 5s, assumesDefaults: true }]
  - { until: { writes: acknowledged }, within: 5s, name: written }
expect:
  - { name: pause, from: killed, to: written, atMost: 1m }
`;

test.each([
  [{}, 'upstream', 50_000],
  [{}, 'fast', 4_000],
  [{ grace: '4s' }, 'fast', 4_000],
])('%j with the profile %s is the default, so bounds and limits stay', (given, profile, forMs) => {
  const { steps, expect: expectations, hasOtherValues } = readExperiment('a', assuming, true, given, profile);
  expect(steps).toMatchObject([{ request: { forMs } }, {}, { withinMs: 5_000 }]);
  expect([expectations[0].atMost, steps[1].branches[0][0].optional, hasOtherValues]).toEqual([
    60_000,
    undefined,
    undefined,
  ]);
});

test('with other values, what assumes the defaults does not fail the run', () => {
  const { steps, expect: expectations } = readExperiment('a', assuming, true, { grace: '4s' });
  expect(steps).toMatchObject([{}, { branches: [[{ optional: true, withinMs: 5_000 }]] }, { withinMs: 900_000 }]);
  expect(expectations).toEqual([{ name: 'pause', from: 'killed', to: 'written', measure: 'time' }]);
  const unmarked = readExperiment('a', assuming.replace('\nassumesDefaults: true', ''), true, { grace: '4s' });
  expect([unmarked.expect[0].atMost, unmarked.steps[2].withinMs]).toEqual([60_000, 5_000]);
});
