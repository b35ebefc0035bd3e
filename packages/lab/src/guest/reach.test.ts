import { describe, expect, test } from 'vitest';
import { readExperiment } from '../experiments/read-experiment.ts';
import { describeObject } from './object-name.ts';
import { reachOf } from './reach.ts';

const reach = (steps, options) => reachOf(readExperiment('e', JSON.stringify({ title: 'e', steps })), options);
const run = (...commands) => commands.map((command) => ({ run: command }));
const apply = (apiVersion, kind, more = {}) => [{ apply: [{ apiVersion, kind, metadata: { name: 'a' }, ...more }] }];
const web = 'create deployment web --image app:1';

describe('an experiment stays with its own objects', () => {
  test.each([
    [run('get pods -A', 'store status', 'rollout status deploy/yours')],
    [run(web, 'scale deploy web --replicas 2', 'set env deployment/web A=b', 'delete deployment web --wait=false')],
    [run(web, 'expose deployment web --port 80', 'delete deployment,service web')],
    [run('create namespace n', 'create poddisruptionbudget b -n n', 'delete pod p -n n')],
    [[...apply('v1', 'ConfigMap'), { delete: 'configmaps/a' }]],
  ])('with %j', (steps) => {
    expect(reach(steps).effects).toEqual([]);
  });

  test('which it names, so that they can be looked for', () => {
    const { objects } = reach([...run(web, 'create secret generic s -n x'), ...apply('v1', 'Pod')], {
      namespace: 'shop',
    });
    expect(objects.map(describeObject)).toEqual(['Deployment shop/web', 'Secret x/s', 'Pod default/a']);
  });
});

test.each([
  [run('drain node-1'), 'evicts', false],
  [[{ drain: 'nodes' }], 'evicts', false],
  [run('cordon node-1'), 'scheduled', true],
  [run('taint node node-1 a=b:NoExecute'), 'evicts', false],
  [run('label node node-1 a=b'), 'change objects of yours', true],
  [run('patch pod yours --subresource status -p {}'), 'change objects of yours', false],
  [run('store snapshot restore a.db'), 'writes of yours', false],
  [run('up --etcd-arg pre-vote=false'), 'flags', true],
  [run('up --nodes 3'), 'cannot tell', false],
  [run('replace -f a.yaml'), 'cannot tell', false],
  [run('delete pod a --context work'), 'another cluster', false],
  [run('exec yours -- rm -r /data'), 'run a program', false],
  [run(web, 'delete deployment web yours'), 'delete objects of yours', false],
  [run(web, 'delete deployment web --force yours'), 'delete objects of yours', false],
  [run(web, 'delete deployment web -nshop'), 'delete objects of yours', false],
  [run(web, 'delete deployment --all'), 'delete objects of yours', false],
  [run(web, 'delete pods -l app=web'), 'delete objects of yours', false],
  [run('create configmap a -n kube-system'), 'system', true],
  [run('apply -f https://example.test/a.yaml'), 'whatever', true],
  [[{ until: { run: 'delete namespace shop', matches: 'x' } }], 'delete objects of yours', false],
  [[{ parallel: [run('get pods'), run('drain node-1')] }], 'evicts', false],
  [[{ delete: 'configmaps/yours' }], 'delete objects of yours', false],
  [[{ fault: 'pause', target: 'scheduler', for: '1s' }], 'the fault pause scheduler', true],
  [[{ fault: 'kill-node', target: 'node-1', for: '1s' }], 'your pods restart', false],
  [[{ clients: 1, request: '/things/a', method: 'DELETE', name: 'c' }], 'may change or delete objects', false],
  [[{ clients: 500, request: '/version', name: 'c' }], 'load on the API server', true],
  [apply('admissionregistration.k8s.io/v1', 'MutatingWebhookConfiguration'), 'all namespaces', true],
  [apply('rbac.authorization.k8s.io/v1', 'ClusterRole'), 'whole cluster', true],
  [apply('networking.k8s.io/v1', 'NetworkPolicy'), 'your objects', true],
  [apply('example.test/v1', 'Widget'), 'cannot tell', true],
  [apply('v1', 'Pod', { spec: { priorityClassName: 'high' } }), 'preempt', false],
])('%j reaches further', (steps, what, isUndone) => {
  expect(reach(steps).effects).toEqual([{ what: expect.stringContaining(what), isUndone }]);
});

test.each([
  ['ConfigMap', 'v1', 0],
  ['ValidatingWebhookConfiguration', 'admissionregistration.k8s.io/v1', 1],
])('a file with a %s is judged by its objects', (kind, apiVersion, count) => {
  const manifests = [{ source: 'a.yaml', text: JSON.stringify({ apiVersion, kind, metadata: { name: 'a' } }) }];
  expect(reach([{ load: 'a.yaml' }], { manifests }).effects).toHaveLength(count);
  expect(reach(run('apply -f a.yaml'), { manifests }).effects).toHaveLength(count);
});
