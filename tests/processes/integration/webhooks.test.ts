// Webhooks as in real clusters: behind a Service, called by several API servers, and sometimes down.
import { rmSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import type { ConfigMap } from '@wherry/api';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  patching,
  startWebhookServer,
  type WebhookServer,
} from '../../../packages/apiserver/src/testing/webhook-server.ts';
import { Cluster } from '../../harness/cluster.ts';
import { eventually } from '../../harness/eventually.ts';

/** Endpoints may not be on a loopback device. */
function ownAddress(): string {
  const addresses = Object.values(networkInterfaces()).flat();
  const found = addresses.find((one) => one?.family === 'IPv4' && !one.internal);
  if (found === undefined) {
    throw new Error('This host has no address but loopback ones');
  }
  return found.address;
}

const configMap = (name: string, data: object = { a: 'b' }): string =>
  JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data });

describe('webhooks behind a Service', () => {
  const cluster = new Cluster({ name: 'webhooks', nodes: 0, port: 17476, flags: ['--apiservers', '2'] });
  let hooks: WebhookServer;

  const configuration = (kind: 'Mutating' | 'Validating', failurePolicy: string): string =>
    JSON.stringify({
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: `${kind}WebhookConfiguration`,
      metadata: { name: 'test' },
      webhooks: [
        {
          name: `${kind.toLowerCase()}.hook.example`,
          clientConfig: {
            service: { namespace: 'default', name: 'hook', path: `/${kind.toLowerCase()}` },
            caBundle: hooks.caBundle,
          },
          rules: [
            { operations: ['CREATE', 'UPDATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'] },
          ],
          namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'default' } },
          failurePolicy,
          sideEffects: 'None',
          admissionReviewVersions: ['v1'],
        },
      ],
    });

  /** The Service has no selector, so the test writes its endpoints. */
  const service = (): string =>
    [
      {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 'hook' },
        spec: { ports: [{ name: 'https', port: 443, targetPort: hooks.port }] },
      },
      {
        apiVersion: 'discovery.k8s.io/v1',
        kind: 'EndpointSlice',
        metadata: { name: 'hook-1', labels: { 'kubernetes.io/service-name': 'hook' } },
        addressType: 'IPv4',
        ports: [{ name: 'https', port: hooks.port }],
        endpoints: [{ addresses: [ownAddress()] }],
      },
    ]
      .map((object) => JSON.stringify(object))
      .join('\n');

  beforeAll(async () => {
    hooks = await startWebhookServer(['hook.default.svc']);
    await cluster.up();
    await cluster.apply(service());
  });
  afterAll(async () => {
    await hooks[Symbol.asyncDispose]();
    await cluster.down();
    rmSync(cluster.home, { recursive: true });
  });

  test('a webhook’s mutation persists, and applying again changes nothing', async () => {
    hooks.answers.set('/mutating', () => patching({ op: 'add', path: '/data/added', value: 'yes' }));
    await cluster.apply(configuration('Mutating', 'Fail'));
    await eventually('both API servers ask the webhook', async () => {
      const names = Array.from({ length: 6 }, (_, index) => `probe-${index}`);
      await cluster.apply(names.map((name) => configMap(name)).join('\n'));
      for (const name of names) {
        expect((await cluster.get<ConfigMap>(['configmap', name])).data).toEqual({ a: 'b', added: 'yes' });
      }
    });
    await cluster.apply(configMap('twice'));
    expect(await cluster.apply(configMap('twice'))).toContain('configmap/twice unchanged');
  });

  test('a denial reaches the user with the webhook’s message', async () => {
    hooks.answers.set('/validating', ({ request }) => ({
      allowed: (request.object as ConfigMap | null)?.data?.['a'] !== 'bad',
      status: { message: 'bad is bad', reason: 'Forbidden', code: 403 },
    }));
    await cluster.apply(configuration('Validating', 'Fail'));
    await eventually('the webhook refuses', async () => {
      const { code, stderr } = await cluster.kubectl(['create', 'configmap', 'refused', '--from-literal=a=bad']);
      expect(code).toBe(1);
      expect(stderr).toContain('admission webhook "validating.hook.example" denied the request: bad is bad');
    });
  });

  test('while the webhook is gone its failurePolicy decides', async () => {
    await cluster.kubectlOk(['delete', 'mutatingwebhookconfiguration', 'test']);
    await hooks[Symbol.asyncDispose]();
    const create = (name: string) => cluster.kubectl(['create', 'configmap', name, '--from-literal=a=b']);
    await eventually('writes fail', async () => {
      const { stderr } = await create('closed');
      expect(stderr).toMatch(
        /failed calling webhook "validating\.hook\.example": failed to call webhook: Post "https:\/\/hook\.default\.svc:443\/validating\?timeout=10s": dial tcp .*: connect: connection refused/,
      );
    });
    await cluster.apply(configuration('Validating', 'Ignore'));
    await eventually('writes go on', async () => {
      expect(await create('open')).toMatchObject({ code: 0 });
    });
  });
});
