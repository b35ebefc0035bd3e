// Daemons that serve and connect over both IP families. The controllers' part is in tests/simulation/control-plane/scenarios.
import { networkInterfaces } from 'node:os';
import type { EndpointSlice, Ingress, Node, Pod, Service, ServiceSpec } from '@wherry/api';
import { decode } from 'dns-packet';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startWebhookServer } from '../../../packages/apiserver/src/testing/webhook-server.ts';
import { askUdp, question } from '../../../packages/dns/src/testing/query.ts';
import { ControlPlane } from '../../harness/control-plane.ts';
import { eventually } from '../../harness/eventually.ts';
import { freePorts } from '../../harness/store-processes.ts';

const services = '--service-cluster-ip-range=10.96.0.0/16,fd00:10:96::/112';
let plane: ControlPlane;

const runControllers = async (where: ControlPlane, ...flags: readonly string[]) => {
  const [port] = await freePorts(1);
  const usual = [`--secure-port=${port}`, '--leader-elect=false', '--allocate-node-cidrs'];
  await where.run('controller-manager', 'controller-manager', [...usual, ...flags]);
};

beforeAll(async () => {
  plane = await ControlPlane.start([services, '--advertise-address=192.0.2.1']);
  await runControllers(plane, services, '--cluster-cidr=10.244.0.0/16,fd00:10:244::/56');
});
afterAll(() => plane?.close());

const apply = (...objects: readonly object[]) => plane.apply(objects.map((one) => JSON.stringify(one)).join('\n'));
const service = (name: string, spec: ServiceSpec) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name },
  spec: { ports: [{ port: 80 }], selector: { app: 'web' }, ...spec },
});
const told = (name: string) => plane.get<Service>(['service', name]);
const slicesOf = async (name: string, namespace = 'default') => {
  const which = ['-n', namespace, '-l', `kubernetes.io/service-name=${name}`];
  const { items } = await plane.get<{ items: EndpointSlice[] }>(['endpointslices', ...which]);
  const pairs = items.map(({ addressType, endpoints }) => [addressType, endpoints.flatMap((one) => one.addresses)]);
  return Object.fromEntries(pairs) as Readonly<Record<string, readonly string[]>>;
};
/** Writes a status in place of a kubelet. */
const report = (kind: string, name: string, status: object) =>
  plane.kubectlOk(['patch', kind, name, '--subresource=status', '--type=merge', '-p', JSON.stringify({ status })]);

test('cluster DNS resolves both families, and is reachable over both', async () => {
  await apply(service('web', { ipFamilyPolicy: 'RequireDualStack' }));
  const [port = 0, health] = await freePorts(2);
  await plane.run('dns', 'admin', [
    '--bind-address=127.0.0.1,::1',
    '--publish-address=192.0.2.53,2001:db8::53',
    `--port=${port}`,
    `--healthz-bind-address=127.0.0.1:${health}`,
  ]);
  const [, address = ''] = (await told('web')).spec?.clusterIPs ?? [];
  const name = 'web.default.svc.cluster.local';
  const ask = async (host: string, type: 'AAAA' | 'PTR', what: string) =>
    decode(await askUdp(port, question(type, what), host)).answers?.map((answer) =>
      'data' in answer ? answer.data : '',
    );
  await eventually('it is ready', async () => {
    expect((await fetch(`http://127.0.0.1:${health}/ready`)).status).toBe(200);
  });
  expect(await ask('::1', 'AAAA', name)).toEqual([address]);
  const groups = /^fd00:10:96::([\da-f]+)$/.exec(address)?.[1]?.padStart(4, '0') ?? '';
  const nibbles = `fd0000100096${'0'.repeat(16)}${groups}`.split('').reverse().join('.');
  expect(await ask('127.0.0.1', 'PTR', `${nibbles}.ip6.arpa`)).toEqual([name]);
  await eventually('it is published at both', async () => {
    expect(await slicesOf('kube-dns', 'kube-system')).toEqual({ IPv4: ['192.0.2.53'], IPv6: ['2001:db8::53'] });
  });
});

test('the ingress controller is reachable over both families, and publishes both addresses', async () => {
  const [http, https, health] = await freePorts(3);
  const published = ['192.0.2.80', '2001:db8::80'];
  await plane.run('ingress', 'admin', [
    '--bind-address=127.0.0.1,::1',
    `--publish-status-address=${published}`,
    `--http-port=${http}`,
    `--https-port=${https}`,
    `--healthz-bind-address=127.0.0.1:${health}`,
  ]);
  await apply({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'Ingress',
    metadata: { name: 'web' },
    spec: { defaultBackend: { service: { name: 'nobody', port: { number: 80 } } } },
  });
  await eventually('its status has both', async () => {
    const { status } = await plane.get<Ingress>(['ingress', 'web']);
    expect(status?.loadBalancer?.ingress?.map(({ ip }) => ip)).toEqual(published);
  });
  for (const host of ['127.0.0.1', '[::1]']) {
    expect((await fetch(`http://${host}:${http}/`)).status).toBe(503);
  }
});

const ownIpv6 = Object.values(networkInterfaces())
  .flat()
  .find((one) => one?.family === 'IPv6' && !one.internal && !one.address.startsWith('fe80'))?.address;

test.skipIf(ownIpv6 === undefined)('API servers call the backends of a Service over IPv6', async () => {
  await using hooks = await startWebhookServer(['hook.default.svc']);
  hooks.answers.set('/', () => ({ allowed: false, status: { message: 'asked over IPv6' } }));
  const clientConfig = { service: { namespace: 'default', name: 'hook' }, caBundle: hooks.caBundle };
  const rules = [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'] }];
  await apply(
    service('hook', { ports: [{ port: 443 }], ipFamilies: ['IPv6'], selector: {} }),
    {
      apiVersion: 'discovery.k8s.io/v1',
      kind: 'EndpointSlice',
      metadata: { name: 'hook', labels: { 'kubernetes.io/service-name': 'hook' } },
      addressType: 'IPv6',
      ports: [{ port: hooks.port }],
      endpoints: [{ addresses: [ownIpv6] }],
    },
    {
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: 'ValidatingWebhookConfiguration',
      metadata: { name: 'test' },
      webhooks: [
        { name: 'hook.test.example', clientConfig, rules, sideEffects: 'None', admissionReviewVersions: ['v1'] },
      ],
    },
  );
  await eventually('the webhook refuses', async () => {
    const { stderr } = await plane.kubectl(['create', 'configmap', 'refused']);
    expect(stderr).toContain('asked over IPv6');
  });
  await plane.kubectlOk(['delete', 'validatingwebhookconfiguration', 'test']);
});

test.skipIf(ownIpv6 === undefined)('pods are reached through the API server over IPv6', async () => {
  await using server = await startWebhookServer();
  await apply({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'ipv6' },
    spec: { containers: [{ name: 'main', image: 'any:1' }], nodeName: 'n1' },
  } satisfies Pod);
  await report('pod', 'ipv6', { phase: 'Running', podIP: ownIpv6, podIPs: [{ ip: ownIpv6 }] });
  const path = `/api/v1/namespaces/default/pods/https:ipv6:${server.port}/proxy/`;
  const { stderr, stdout } = await plane.kubectl(['create', '--raw', path, '-f', '-'], {
    input: JSON.stringify({ kind: 'AdmissionReview', request: { uid: '7' } }),
  });
  expect(stderr + stdout).toContain('"uid":"7"');
});

test('a cluster may have IPv6 alone', async () => {
  const range = '--service-cluster-ip-range=fd00:10:96::/112';
  const alone = await ControlPlane.start([range, '--advertise-address=2001:db8::1']);
  try {
    await runControllers(alone, range, '--cluster-cidr=fd00:10:244::/56');
    await alone.apply(JSON.stringify({ apiVersion: 'v1', kind: 'Node', metadata: { name: 'n1' } }));
    await eventually('the node has a range', async () => {
      expect((await alone.get<Node>(['node', 'n1'])).spec?.podCIDRs).toEqual(['fd00:10:244::/64']);
    });
    expect((await alone.get<Service>(['service', 'kubernetes'])).spec?.clusterIPs).toEqual(['fd00:10:96::1']);
    await eventually('the API server is its endpoint', async () => {
      const { addressType, endpoints } = await alone.get<EndpointSlice>(['endpointslice', 'kubernetes']);
      expect([addressType, endpoints[0]?.addresses]).toEqual(['IPv6', ['2001:db8::1']]);
    });
  } finally {
    await alone.close();
  }
});
