// The rules of feature gates that are on by default. The values are those of the official API server.
import { afterAll, beforeAll, expect, it } from 'vitest';
import { startTestServer } from '../testing/test-server.ts';

let api: Awaited<ReturnType<typeof startTestServer>>;
beforeAll(async () => {
  api = await startTestServer();
  await api.request('POST', '/api/v1/namespaces/default/serviceaccounts', { body: { metadata: { name: 'default' } } });
});
afterAll(() => api[Symbol.asyncDispose]());

const services = '/api/v1/namespaces/default/services';
const pods = '/api/v1/namespaces/default/pods';
const containers = [{ name: 'c', image: 'web' }];
const create = (path: string, name: string, rest: object) =>
  api.request('POST', path, { body: { metadata: { name }, ...rest } });
const patch = (path: string, body: object) =>
  api.request('PATCH', path, { body, headers: { 'content-type': 'application/merge-patch+json' } });

it('the name of a Service may begin with a digit', async () => {
  expect((await create(services, '1st', { spec: { ports: [{ port: 80 }] } })).status).toBe(201);
});

it('an address with leading zeros is refused', async () => {
  const { json } = await create(services, 'zeros', { spec: { ports: [{ port: 80 }], externalIPs: ['010.0.0.1'] } });
  expect(json.message).toContain('spec.externalIPs[0]: Invalid value: "010.0.0.1": must not have leading 0s');
});

it('a ServiceCIDR is created without the status that was sent', async () => {
  const condition = { type: 'Ready', status: 'True', reason: 'Sent', lastTransitionTime: '2026-01-01T00:00:00Z' };
  const sent = { spec: { cidrs: ['10.200.0.0/24'] }, status: { conditions: [condition] } };
  const { json } = await create('/apis/networking.k8s.io/v1/servicecidrs', 'more', sent);
  expect(json.status).toEqual({});
});

it('a pod gets the limit that all its containers have, and a request like it', async () => {
  const limited = [{ ...containers[0], resources: { limits: { memory: '1Gi' } } }];
  const { json } = await create(pods, 'summed', {
    spec: { containers: limited, resources: { requests: { cpu: '1' } } },
  });
  expect(json.spec.resources).toEqual({ limits: { memory: '1Gi' }, requests: { cpu: '1', memory: '1Gi' } });
});

it('empty pod-level resources leave the QoS class to the containers', async () => {
  const asking = [{ ...containers[0], resources: { requests: { cpu: '1' } } }];
  const { json } = await create(pods, 'empty', { spec: { containers: asking, resources: {} } });
  expect(json.status.qosClass).toBe('Burstable');
});

it('a suspended Job that has started may change its resources and its node selector, but no image', async () => {
  const jobs = '/apis/batch/v1/namespaces/default/jobs';
  await create(jobs, 'held', { spec: { suspend: true, template: { spec: { restartPolicy: 'Never', containers } } } });
  const conditions = [{ type: 'Suspended', status: 'True' }];
  await patch(`${jobs}/held/status`, { status: { startTime: '2026-01-01T00:00:00Z', conditions } });
  const changes = [
    { containers: [{ ...containers[0], resources: { requests: { cpu: '1' } } }] },
    { nodeSelector: { disk: 'fast' } },
    { containers: [{ name: 'c', image: 'other' }] },
  ];
  const answers = [];
  for (const spec of changes) {
    answers.push((await patch(`${jobs}/held`, { spec: { template: { spec } } })).status);
  }
  expect(answers).toEqual([200, 200, 422]);
});

it('the generation of an autoscaler counts the changes of its spec', async () => {
  const path = '/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers';
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' };
  const created = await create(path, 'web', { spec: { scaleTargetRef, maxReplicas: 2 } });
  const changed = await patch(`${path}/web`, { spec: { maxReplicas: 3 } });
  expect([created, changed].map(({ json }) => json.metadata.generation)).toEqual([1, 2]);
});

it('a webhook is not called for a review, and its author is warned', async () => {
  const webhook = {
    name: 'reviews.example.com',
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
    clientConfig: { service: { namespace: 'default', name: 'missing' } },
    rules: [
      {
        apiGroups: ['authentication.k8s.io'],
        apiVersions: ['v1'],
        operations: ['CREATE'],
        resources: ['tokenreviews'],
      },
    ],
  };
  const path = '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations';
  const { headers } = await create(path, 'reviews', { webhooks: [webhook] });
  expect(String(headers.warning)).toContain('tokenreviews.authentication.k8s.io is excluded from admission webhooks');
  expect((await create('/apis/authentication.k8s.io/v1/tokenreviews', '', { spec: { token: 't' } })).status).toBe(201);
});

it('the status of a CustomResourceDefinition keeps its observedGeneration', async () => {
  const path = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
  const version = { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } };
  const spec = { group: 'example.com', scope: 'Cluster', names: { plural: 'boxes', kind: 'Box' }, versions: [version] };
  await create(path, 'boxes.example.com', { spec });
  const { json } = await patch(`${path}/boxes.example.com/status`, { status: { observedGeneration: 1 } });
  expect(json.status.observedGeneration).toBe(1);
});
