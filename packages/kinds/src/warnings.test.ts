// The warnings that upstream's strategies give in WarningsOnCreate and WarningsOnUpdate, beside those of pod templates.
import { describe, expect, it } from 'vitest';
import { strategyFor } from './built-in.ts';

const warningsOf = (group, resource, object, old = undefined) =>
  strategyFor({ group, resource }).warnings?.({ metadata: { name: 'a' }, ...object }, old) ?? [];

const annotated = { metadata: { annotations: { 'kubernetes.io/ingress.class': 'nginx' } } };
const tokenRequests = [{ audience: 'a' }];
const inSecrets =
  'spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true to prevent possible logging of tokens in volume attributes';
const hard = { cpu: '2', 'limits.cpu': '1', 'requests.memory': '2Gi', 'limits.memory': '1Gi', memory: '3Gi' };
const indexed = { completionMode: 'Indexed', completions: 100_001, parallelism: 10_001, template: {} };
const manyIndexes =
  'In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher than 10^4, Kubernetes might not be able to track completedIndexes when a big number of indexes fail';
const oldStyleIp = { addresses: [{ ip: '010.0.0.1' }] };
const daemonSet = (generation, templateGeneration) => ({
  metadata: { generation, annotations: { 'deprecated.daemonset.template.generation': templateGeneration } },
  spec: { template: { spec: { containers: [], nodeSelector: { 'beta.kubernetes.io/os': 'linux' } } } },
});
const statefulSet = {
  metadata: { generation: 1 },
  spec: { template: {}, volumeClaimTemplates: [{ spec: { resources: { requests: { storage: '100m' } } } }] },
};

describe('warnings', () => {
  it.each([
    [
      'an Ingress with the class annotation',
      ['networking.k8s.io', 'ingresses', annotated],
      [`annotation "kubernetes.io/ingress.class" is deprecated, please use 'spec.ingressClassName' instead`],
    ],
    [
      'the same with a class',
      ['networking.k8s.io', 'ingresses', { ...annotated, spec: { ingressClassName: 'a' } }],
      [],
    ],
    ['the same on update', ['networking.k8s.io', 'ingresses', annotated, annotated], []],
    ['a CSIDriver with token requests', ['storage.k8s.io', 'csidrivers', { spec: { tokenRequests } }], [inSecrets]],
    ['one that gets them', ['storage.k8s.io', 'csidrivers', { spec: { tokenRequests } }, { spec: {} }], [inSecrets]],
    [
      'one that had them',
      ['storage.k8s.io', 'csidrivers', { spec: { tokenRequests } }, { spec: { tokenRequests } }],
      [],
    ],
    [
      'one that has chosen',
      ['storage.k8s.io', 'csidrivers', { spec: { tokenRequests, serviceAccountTokenInSecrets: false } }],
      [],
    ],
    [
      'a CSIStorageCapacity with deprecated labels',
      [
        'storage.k8s.io',
        'csistoragecapacities',
        {
          nodeTopology: {
            matchExpressions: [{ key: 'beta.kubernetes.io/os', operator: 'Exists' }],
            matchLabels: { 'beta.kubernetes.io/arch': 'amd64' },
          },
        },
      ],
      [
        'nodeTopology.matchExpressions[0].key: beta.kubernetes.io/os is deprecated since v1.14; use "kubernetes.io/os" instead',
        'nodeTopology.matchLabels.beta.kubernetes.io/arch: deprecated since v1.14; use "kubernetes.io/arch" instead',
      ],
    ],
    [
      'a ResourceQuota with requests above its limits',
      ['', 'resourcequotas', { spec: { hard } }],
      [
        'ResourceQuota cpu (2) should be less than limits.cpu (1)',
        'ResourceQuota requests.memory (2Gi) should be less than limits.memory (1Gi)',
      ],
    ],
    ['the same on update', ['', 'resourcequotas', { spec: { hard } }, { spec: {} }], []],
    ['a Job with very many indexes', ['batch', 'jobs', { spec: indexed }], [`spec: ${manyIndexes}`]],
    [
      'a CronJob with very many indexes',
      ['batch', 'cronjobs', { spec: { schedule: '', jobTemplate: { spec: indexed } } }],
      [`spec.jobTemplate.spec: ${manyIndexes}`],
    ],
    [
      'Endpoints of the controller',
      [
        '',
        'endpoints',
        {
          metadata: { labels: { 'endpoints.kubernetes.io/managed-by': 'endpoint-controller' } },
          subsets: [oldStyleIp],
        },
      ],
      [],
    ],
    [
      'a mirrored EndpointSlice',
      [
        'discovery.k8s.io',
        'endpointslices',
        {
          metadata: {
            labels: { 'endpointslice.kubernetes.io/managed-by': 'endpointslicemirroring-controller.k8s.io' },
          },
          endpoints: [{ addresses: ['010.0.0.1'] }],
        },
      ],
      [],
    ],
    ['an update of an FQDN slice', ['discovery.k8s.io', 'endpointslices', { addressType: 'FQDN' }, {}], []],
    ['a DaemonSet that keeps its template', ['apps', 'daemonsets', daemonSet(2, '1'), daemonSet(1, '1')], []],
    [
      "any update of a StatefulSet with a fractional claim, under upstream's path",
      ['apps', 'statefulsets', statefulSet, statefulSet],
      [
        'spec.volumeClaimTemplates[0].Spec.resources.requests[storage]: fractional byte value "100m" is invalid, must be an integer',
      ],
    ],
  ])('%s', (_name, [group, resource, object, old], expected) => {
    expect(warningsOf(group, resource, object, old)).toEqual(expected);
  });
});
