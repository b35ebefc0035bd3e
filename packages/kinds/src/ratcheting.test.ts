import { describe, expect, it, test } from 'vitest';
import { strategyFor } from './built-in.ts';
import { created, createErrors, subresourceErrors, updateErrors } from './testing/validation-cases.ts';

const metadata = { name: 'a', namespace: 'default', finalizers: ['example.com/hold'] };
const container = { name: 'app', image: 'app:1' };
const rules = [{ action: 'Restart', exitCodes: { operator: 'In', values: [7] } }];
const podSpec = { containers: [container], initContainers: [{ ...container, name: 'i', restartPolicyRules: rules }] };
const labels = { app: 'a' };
const template = { metadata: { labels }, spec: podSpec };
const selector = { matchExpressions: [{ key: 'a', operator: 'In', values: ['not valid'] }] };

const invalidObjects = [
  ['pods', 'v1', 'Pod', { spec: podSpec }],
  ['deployments', 'apps/v1', 'Deployment', { spec: { selector: { matchLabels: labels }, template } }],
  ['endpoints', 'v1', 'Endpoints', { subsets: [{ addresses: [{ ip: '127.0.0.1' }] }] }],
  ['resourcequotas', 'v1', 'ResourceQuota', { spec: { hard: { 'ephemeral-storage': '1' }, scopes: ['Terminating'] } }],
  ['poddisruptionbudgets', 'policy/v1', 'PodDisruptionBudget', { spec: { selector } }],
  ['networkpolicies', 'networking.k8s.io/v1', 'NetworkPolicy', { spec: { podSelector: selector } }],
  [
    'horizontalpodautoscalers',
    'autoscaling/v2',
    'HorizontalPodAutoscaler',
    { spec: { maxReplicas: 2, scaleTargetRef: { kind: 'Deployment', name: 'a' } } },
  ],
];

test.each(invalidObjects)(
  'stored %s that a create would refuse can lose a finalizer',
  (resource, apiVersion, kind, fields) => {
    const strategy = strategyFor({ group: apiVersion === 'v1' ? '' : apiVersion.split('/')[0], resource });
    const object = { apiVersion, kind, metadata, ...fields };
    expect(createErrors(strategy, object)).not.toEqual([]);
    const old = created(strategy, object);
    expect(updateErrors(strategy, old, { ...old, metadata: { ...old.metadata, finalizers: [] } })).toEqual([]);
  },
);

describe('a stored pod that a create would refuse', () => {
  const strategy = strategyFor({ group: '', resource: 'pods' });
  const annotations = { 'controller.kubernetes.io/pod-deletion-cost': 'high' };
  const old = created(strategy, {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...metadata, annotations },
    spec: podSpec,
  });

  it('takes a status', () => {
    expect(subresourceErrors(strategy, 'status', old, { ...old, status: { phase: 'Running' } })).toEqual([]);
  });

  it('takes no further invalid value', () => {
    const next = { ...old, spec: { ...old.spec, activeDeadlineSeconds: 0 } };
    expect(updateErrors(strategy, old, next)).toEqual([expect.stringContaining('spec.activeDeadlineSeconds')]);
  });
});

it('refuses a Service of a family that the cluster no longer has', () => {
  const strategy = strategyFor({ group: '', resource: 'services' });
  const spec = { ports: [{ port: 80 }], ipFamilies: ['IPv6'], ipFamilyPolicy: 'SingleStack' };
  const old = created(strategy, { apiVersion: 'v1', kind: 'Service', metadata, spec });
  expect(updateErrors(strategy, old, old)).toEqual([expect.stringContaining('not configured on this cluster')]);
});
