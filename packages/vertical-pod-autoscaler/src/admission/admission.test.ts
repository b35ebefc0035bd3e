import type { Pod } from '@wherry/api';
import { expect, test } from 'vitest';
import type { VerticalPodAutoscaler } from '../api/types.ts';
import { mergeLimitRanges } from '../recommendation/limits.ts';
import { admissionPatches } from './pod-patches.ts';
import { validateAutoscaler } from './validation.ts';

test('a new pod gets the recommended requests and limits, and annotations that record this', () => {
  const pod: Pod = {
    metadata: { annotations: { own: 'yes' } },
    spec: {
      containers: [
        { name: 'main', resources: { requests: { cpu: '100m', 'example.com/gpu': '1' }, limits: { cpu: '200m' } } },
        { name: 'other' },
      ],
    },
  };
  const autoscaler: VerticalPodAutoscaler = {
    metadata: { name: 'vpa' },
    spec: { resourcePolicy: { containerPolicies: [{ containerName: 'main', maxAllowed: { cpu: 0.5 } }] } },
    status: {
      recommendation: { containerRecommendations: [{ containerName: 'main', target: { cpu: '1', memory: '1Gi' } }] },
    },
  };
  expect(admissionPatches(pod, autoscaler, mergeLimitRanges([]))).toEqual([
    {
      op: 'add',
      path: '/spec/containers/0/resources',
      value: { requests: { cpu: '500m', memory: '1Gi', 'example.com/gpu': '1' }, limits: { cpu: '1' } },
    },
    {
      op: 'add',
      path: '/metadata/annotations',
      value: {
        own: 'yes',
        vpaUpdates:
          'Pod resources updated by vpa: container 0: cpu capped to maxAllowed, cpu request, memory request, cpu limit',
        vpaObservedContainers: 'main, other',
      },
    },
  ]);
});

const targetRef = { kind: 'Deployment', name: 'web' };
const policy = (containerPolicy: object) => ({
  targetRef,
  resourcePolicy: { containerPolicies: [{ containerName: '*', ...containerPolicy }] },
});
test.each<[object, string | undefined]>([
  [{ targetRef, updatePolicy: { updateMode: 'Off' } }, undefined],
  [{}, "targetRef is required. If you're using v1beta1 version of the API, please migrate to v1"],
  [{ targetRef, updatePolicy: {} }, 'updateMode is required if UpdatePolicy is used'],
  [{ targetRef, updatePolicy: { updateMode: 'Auto', minReplicas: 0 } }, 'minReplicas has to be positive, got 0'],
  [policy({ containerName: '' }), 'containerPolicies.ContainerName is required'],
  [policy({ minAllowed: { cpu: '2' }, maxAllowed: { cpu: '1' } }), 'max resource for cpu is lower than min'],
  [policy({ minAllowed: { cpu: '100u' } }), 'minAllowed: CPU [100u] must be a whole number of milli CPUs'],
  [policy({ maxAllowed: { memory: '1m' } }), 'maxAllowed: memory [1m] must be a whole number of bytes'],
  [
    policy({ mode: 'Off', controlledValues: 'RequestsAndLimits' }),
    "controlledValues shouldn't be specified if container scaling mode is off",
  ],
  [
    { targetRef, recommenders: [{ name: 'a' }, { name: 'b' }] },
    "the current version of VPA object shouldn't specify more than one recommenders",
  ],
])('validateAutoscaler %j', (spec, expected) => {
  expect(validateAutoscaler({ spec }, true)).toBe(expected);
});
