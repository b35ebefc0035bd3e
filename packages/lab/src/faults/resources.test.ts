import { expect, test } from 'vitest';
import { readExperiment } from '../experiments/read-experiment.ts';
import { checkResource } from './resources.ts';

const rules = {
  spec: {
    group: 'example.com',
    names: { kind: 'Rule', plural: 'rules' },
    versions: [{ subresources: { status: {} } }],
  },
};
const check = (options) => checkResource({ kind: 'refuse-requests', ...options }, [rules]);

test.each([
  [{ resource: 'cm' }, 'Name the resource "cm" by its plural, "configmaps"'],
  [{ resource: 'Pods' }, 'want a plural name'],
  [{ resource: 'pods,nodes' }, 'want a plural name'],
  [{ resource: 'deployment.apps' }, 'by its plural, "deployments"'],
  [{ resource: 'po/status' }, 'by its plural, "pods"'],
  [{ resource: 'rule.example.com' }, 'by its plural, "rules"'],
  [{ resource: 'deployments.v1.apps' }, 'without its version'],
  [{ resource: 'pods.core' }, 'did you mean "pods"?'],
  [{ resource: 'leases.node.k8s.io' }, 'did you mean "leases.coordination.k8s.io"?'],
  [{ resource: 'deploymnets' }, 'did you mean "deployments.apps"?'],
  [{ resource: 'all' }, 'is no resource'],
  [{ resource: 'configmaps/status' }, 'that resource has none'],
  [{ resource: 'rules/scale' }, 'that resource has status'],
  [{ resource: 'pods/status', verb: 'create' }, 'whose verbs are get, patch, update'],
  [{ resource: 'pods/status', kind: 'stall-watch' }, 'would hit no request'],
  [{ resource: 'pods/log', kind: 'lose-response' }, 'would hit no request'],
  [{ field: 'pod/a/b:spec.nodeName=x' }, 'by its plural'],
  [{ field: 'jobs.batch/a/b:spec.suspend=true' }, 'without its group'],
  [{ field: 'pods/b:spec.nodeName=x' }, 'want pods/NAMESPACE/NAME'],
  [{ field: 'nodes/a/b:spec.podCIDR=x' }, 'want nodes/NAME'],
  [{ field: 'pods/a/b:spec.containers[0].image=x' }, 'have no field'],
  [{ field: 'rules/a/b:.spec=x' }, 'Cannot read'],
  [{ field: 'tokenreviews/b:spec.token=x' }, 'never stored'],
])('%j is refused', (options, message) => {
  expect(() => check(options)).toThrow(message);
});

test.each([
  { resource: 'endpoints' },
  { resource: 'events.events.k8s.io' },
  { resource: 'deployments.apps/scale', verb: 'patch' },
  { resource: 'rules/status' },
  { field: 'pods/a/b:spec.containers.0.image=x' },
  { field: 'nodes/b:metadata.labels.any=x' },
  { field: 'rules/a/b:spec.any=x' },
])('%j can hit', (options) => {
  expect(check(options)).toBeUndefined();
});

test.each(['widgets', 'pods.metrics.k8s.io'])('%s is unknown, and may be served later', (resource) => {
  expect(check({ resource })).toBe(resource);
});

test('an experiment with such a fault is refused when it is read', () => {
  const text = 'title: a\nsteps:\n- {fault: cut-off, target: agent/a, resource: job.batch, for: 1s}';
  expect(() => readExperiment('mine', text)).toThrow('line 3: Name the resource "job.batch" by its plural');
});
