import { expect, test } from 'vitest';
import { impossibleStep } from '../steps/check-cluster.ts';
import { withSavedValues } from '../steps/command-line.ts';
import { readExperiment } from './read-experiment.ts';

const setUp = [
  { run: 'create deployment web --image a' },
  { run: 'expose deployment web --port 80' },
  { run: 'get pods -o name', saveAs: 'pod', name: 'saved' },
];
const cluster = { hollowNodes: 2, schedulers: 2 };
const read = (steps, more = {}, given = {}) =>
  readExperiment('mine', JSON.stringify({ title: 't', cluster, steps: [...setUp, ...steps], ...more }), true, given);
const until = (condition) => [{ until: condition }];
const map = (more) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, ...more });
const pause = { fault: 'pause', target: 'store', name: 'x' };
const ready = (status) => ({ status: { conditions: [{ type: 'Ready', status }] } });

test.each([
  [until({ daemon: 'scheduler', state: 'gone' }), '"scheduler" is 2 daemons: name one, such as scheduler-1'],
  [until({ daemon: 'store-leader', state: 'gone' }), '"store-leader" is a role'],
  [until({ daemon: 'hollow-node-1', state: 'gone' }), 'a node has the condition "node"'],
  [until({ node: 'hollow-node-3', ready: true }), 'the cluster has no node "hollow-node-3"'],
  [until({ pods: 'app=web', ready: 1, notOnNode: 'holow-node-1' }), 'did you mean "hollow-node-1"'],
  [until({ pods: 'app=wbe', ready: 0 }), 'no step gives the label of "app=wbe"; did you mean "web"?'],
  [until({ pods: 'app: web', ready: 1 }), 'is not a label selector'],
  [until({ pods: 'app=web', ready: 1, namespace: 'defualt' }), 'did you mean "default"'],
  [until({ settled: 'kube-sytem' }), 'no step creates the namespace "kube-sytem"'],
  [until({ endpoints: 'default/wbe', count: 0 }), 'no step creates the Service "wbe"'],
  [[{ traffic: 'default/wbe', name: 'users' }], 'no step creates the Service "wbe"'],
  [until({ object: 'deployments.apps/default/web' }), 'without its group, as "deployments"'],
  [until({ object: 'nodes/node-1', exists: false }), 'the cluster has no node "node-1"'],
  [until({ object: 'pods/a', contains: { status: { phaze: null } } }), 'Pod.status has no field "phaze"; did you'],
  [until({ object: 'pods/a', contains: ready(true) }), 'Pod.status.conditions[0].status is a string'],
  [until({ object: 'pods/a', exists: false, contains: {} }), 'leave out "exists" or "contains"'],
  [until({ fact: 'a client got 429' }), 'a "clients" step, and there is none'],
  [until({ run: 'kubectl get pods', matches: 'a' }), "without the program's name"],
  [until({ run: 'get pods | grep web', matches: 'a' }), 'cannot have "|"'],
  [[{ run: `label pod a note="it's` }], 'a " that is not closed'],
  [[{ apply: [map({ dta: {} })] }], 'ConfigMap has no field "dta"; did you mean "data"?'],
  [[{ wait: '9999999999h' }], 'the duration 9999999999h is too long'],
  [[{ ...pause, for: '2h' }], 'a fault lasts at most 1h'],
  [[{ stop: 'x' }, pause], 'the step "x" comes only after this one'],
  [[pause, { stop: 'x' }, { stop: 'x' }], '"x" is stopped twice'],
  [[pause, pause, { stop: 'x' }], 'an earlier step that is not stopped yet has the name "x"'],
  [[...until({ traffic: 'u', is: 'failing' }), { traffic: 'default/web', name: 'u' }], '"u" comes only after'],
  [until({ node: '{{nod}}', ready: true }), 'no step has saveAs "nod"'],
  [until({ node: '{{Node}}', ready: true }), '{{Node}} is neither a parameter nor'],
  [[...until({ node: '{{late}}', ready: true }), { run: 'a', saveAs: 'late' }], 'saved only by this step or a later'],
  [[{ load: '{{pod}}' }], 'cannot have the saved value {{pod}}'],
  [[{ load: 'a.yaml' }, { load: 'b.yaml' }], 'a.yaml is still loaded: name all files in one "load"'],
  [[{ run: 'a', saveAs: 'folder' }], 'the lab uses that name'],
])('the steps %j are refused before the run', (steps, problem) => {
  expect(() => read(steps)).toThrow(problem);
});

test.each([
  [{ count: { resource: 'pods', selector: 'a={{pod}}' } }, 'before any step has saved a value'],
  [{ count: { resource: 'pods', namespace: 'defaults' } }, 'no step creates the namespace "defaults"'],
  [{ count: { resource: 'pods', contains: ready(true) } }, 'is a string'],
  [{ from: 'twice' }, '2 steps have the name "twice"'],
  [{ from: 'saved', measure: 'errorRate', atMost: '1.2.3%' }, 'must be a percentage'],
])('the expectation %j is refused before the run', (more, problem) => {
  const steps = ['twice', 'twice', 'end'].map((name) => ({ wait: '1s', name }));
  expect(() => read(steps, { expect: [{ name: 'a', to: 'end', ...more }] })).toThrow(problem);
});

test.each([
  [until({ daemon: 'store', state: 'gone' })],
  [until({ object: 'pods/a', contains: ready('True') })],
  [[{ run: 'create namespace defaults' }, ...until({ settled: 'defaults' })]],
  [until({ pods: 'app=nothing', ready: 0 })],
  [[{ run: 'apply -f app.yaml' }, ...until({ pods: 'app=web2', ready: 1, namespace: 'defaults' })]],
  [[{ clients: 2, pattern: 'heartbeat', name: 'agent' }, ...until({ node: 'agent-2', ready: true })]],
  [[{ run: 'exec web -- sh -c "a | b" > c' }, { run: `get pods -o 'go-template={{ range .items }}{{ end }}'` }]],
  [[pause, { stop: 'x' }, pause, { stop: 'x' }]],
])('the steps %j are accepted', (steps) => {
  expect(read(steps).steps).toHaveLength(setUp.length + steps.length);
});

test.each([
  until({ node: '{{pod}}', ready: true }),
  until({ node: '{{ pod }}', ready: true }),
  until({ daemon: '{{pod}}', state: 'gone' }),
  until({ pods: 'app={{pod}}', ready: 1, namespace: '{{pod}}', onNode: '{{pod}}', notOnNode: '{{pod}}' }),
  until({ settled: '{{pod}}' }),
  until({ endpoints: 'default/{{pod}}', count: 1 }),
  until({ object: 'pods/{{pod}}', contains: { metadata: { labels: { '{{pod}}': '{{pod}}' } } } }),
  until({ run: 'get {{pod}}', matches: '{{pod}}' }),
  until({ event: '{{pod}}', logged: true }),
  [{ delete: 'pods/{{pod}}' }],
  [{ traffic: 'default/{{pod}}', name: 'users' }],
  [{ clients: 1, request: '/api/{{pod}}', user: '{{pod}}', name: 'crowd' }],
])('the step %j gets the saved value', (step) => {
  const resolved = JSON.stringify(withSavedValues(read([step]).steps.at(-1), new Map([['pod', 'VALUE']])));
  expect(resolved.match(/VALUE/g)).toHaveLength(JSON.stringify(step).match(/\{\{/g).length);
});

test('a pattern looks for exactly the text of a saved value', () => {
  const { matches } = withSavedValues(
    read([{ run: 'a', matches: '^{{pod}}$' }]).steps.at(-1),
    new Map([['pod', '1.2+']]),
  );
  expect(['1.2+', '1x22'].map((text) => new RegExp(matches).test(text))).toEqual([true, false]);
});

test("a manifest's script keeps its variables", () => {
  const data = (more) => read([{ apply: [map({ data: { a: '$n $name' } })], ...more }]).steps.at(-1).objects[0].data.a;
  expect([data({}), data({ times: 1 })]).toEqual(['$n $name', '1 $name']);
});

test('the number of a repetition may have a unit', () => {
  const { steps } = read([{ apply: [map({ data: { size: '$nGi', cpu: '$nm', script: 'cd $ns' } })], times: 1 }]);
  expect(steps.at(-1).objects[0].data).toEqual({ size: '1Gi', cpu: '1m', script: 'cd $ns' });
});

test.each([
  ['10s', '100ms...5s', 'a range has two dots'],
  [3, '1..3', 'a range has two dots'],
  ['1m30s', '90', 'it needs a unit, as in 90s'],
  [3, '', 'one amount without spaces'],
  ['500m', ' 2', 'one amount without spaces'],
  [true, 'yes', 'it is true or false'],
])('a parameter with the default %j cannot be %j', (standard, value, problem) => {
  const steps = [{ run: 'a {{x}}' }];
  expect(() => read(steps, { parameters: { x: standard } }, { x: value })).toThrow(problem);
});

test.each([
  [{ daemon: 'scheduler', state: 'gone' }, undefined],
  [{ daemon: 'store', state: 'gone' }, '"store" is 2 daemons: name one, such as store-1'],
  [{ daemon: 'ingress', state: 'running' }, expect.stringContaining('there is no daemon "ingress"')],
  [{ pods: 'a=b', ready: 1, onNode: 'wroker' }, 'the cluster has no node "wroker"; did you mean "worker"?'],
  [{ converged: true }, 'it needs --simulate'],
])('on a cluster that exists, the condition %j has the problem %s', (condition, problem) => {
  const members = ['scheduler-1', 'store-1', 'store-2'].map((name) => ({ name, kind: name.slice(0, -2) }));
  const { steps } = readExperiment('mine', JSON.stringify({ title: 't', steps: until(condition) }));
  expect(impossibleStep(steps, { members, nodes: ['worker'], isSimulated: false })?.problem).toEqual(problem);
});
