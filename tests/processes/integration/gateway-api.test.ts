// Gateways and HTTPRoutes, served by the ingress controller's process with the rights that `wherry up` gives it.
import { once } from 'node:events';
import { createServer, type IncomingMessage, request, type Server } from 'node:http';
import { request as secureRequest } from 'node:https';
import type { AddressInfo } from 'node:net';
import { networkInterfaces } from 'node:os';
import { resolve } from 'node:path';
import type { Condition } from '@wherry/api';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { readAddon } from '../../../packages/cli/src/addons/manifests.ts';
import { ControlPlane } from '../../harness/control-plane.ts';
import { eventually } from '../../harness/eventually.ts';
import { freePorts } from '../../harness/store-processes.ts';

const group = 'gateway.networking.k8s.io';
/** Pods never have loopback addresses. */
const ownAddress = Object.values(networkInterfaces())
  .flat()
  .find((one) => one?.family === 'IPv4' && !one.internal)?.address;
let plane: ControlPlane;
let http = 0;
let https = 0;
const backends: Server[] = [];

beforeAll(async () => {
  plane = await ControlPlane.start([]);
  await apply(
    ...readAddon(resolve(import.meta.dirname, '../../..'), 'ingress').filter(({ kind }) => kind !== 'IngressClass'),
  );
  const [first = 0, second = 0, health] = await freePorts(3);
  http = first;
  https = second;
  await plane.run('ingress', 'ingress', [
    '--bind-address=127.0.0.1',
    '--publish-status-address=192.0.2.80',
    `--http-port=${http}`,
    `--https-port=${https}`,
    `--healthz-bind-address=127.0.0.1:${health}`,
  ]);
  await eventually('the controller answers', () => ask('nobody.test', '/'));
});
afterAll(async () => {
  for (const server of backends) {
    server.close();
  }
  await plane?.close();
});

const apply = (...objects: readonly object[]) => plane.apply(objects.map((one) => JSON.stringify(one)).join('\n'));

/** A CRD like the official ones, without their validation. */
const definition = (plural: string, kind: string, scope: string, version = 'v1') => ({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: {
    name: `${plural}.${group}`,
    annotations: { 'api-approved.kubernetes.io': 'https://github.com/kubernetes-sigs/gateway-api/pull/891' },
  },
  spec: {
    group,
    scope,
    names: { plural, kind, singular: kind.toLowerCase(), listKind: `${kind}List` },
    versions: [
      {
        name: version,
        served: true,
        storage: true,
        subresources: { status: {} },
        schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
      },
    ],
  },
});
const definitions = [
  definition('gatewayclasses', 'GatewayClass', 'Cluster'),
  definition('gateways', 'Gateway', 'Namespaced'),
  definition('httproutes', 'HTTPRoute', 'Namespaced'),
  definition('referencegrants', 'ReferenceGrant', 'Namespaced', 'v1beta1'),
];

/** A Service with one endpoint, which echoes the request. */
async function backend(name: string, namespace = 'default'): Promise<readonly object[]> {
  const server = createServer((incoming, response) => {
    if (incoming.url === '/never') {
      return;
    }
    response.setHeader('x-from', name);
    response.end(JSON.stringify({ name, url: incoming.url, headers: incoming.headers }));
  }).listen(0, ownAddress);
  backends.push(server);
  await once(server, 'listening');
  const metadata = { name, namespace };
  return [
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { ports: [{ port: 80 }] } },
    {
      apiVersion: 'discovery.k8s.io/v1',
      kind: 'EndpointSlice',
      metadata: { ...metadata, labels: { 'kubernetes.io/service-name': name } },
      addressType: 'IPv4',
      ports: [{ port: (server.address() as AddressInfo).port }],
      endpoints: [{ addresses: [ownAddress] }],
    },
  ];
}

const gateway = (name: string, listeners: readonly object[]) => ({
  apiVersion: `${group}/v1`,
  kind: 'Gateway',
  metadata: { name },
  spec: { gatewayClassName: 'wherry', listeners },
});
const route = (name: string, spec: object) => ({
  apiVersion: `${group}/v1`,
  kind: 'HTTPRoute',
  metadata: { name },
  spec: { parentRefs: [{ name: 'web' }], ...spec },
});

interface Answer {
  readonly status: number | undefined;
  readonly headers: IncomingMessage['headers'];
  readonly text: string;
}

async function ask(host: string, path: string, headers: object = {}, secure = false): Promise<Answer> {
  const options = { host: '127.0.0.1', path, headers: { host, ...headers } };
  const outgoing = secure
    ? secureRequest({ ...options, port: https, servername: host, rejectUnauthorized: false })
    : request({ ...options, port: http });
  const [response] = (await once(outgoing.end(), 'response')) as [IncomingMessage];
  let text = '';
  for await (const chunk of response) {
    text += String(chunk);
  }
  return { status: response.statusCode, headers: response.headers, text };
}

/** Conditions as `type=status/reason`, sorted. */
const said = (conditions: readonly Condition[] = []) =>
  conditions.map(({ type, status, reason }) => `${type}=${status}/${reason}`).sort();

interface Told {
  readonly status?: {
    readonly conditions?: readonly Condition[];
    readonly addresses?: readonly object[];
    readonly listeners?: readonly { readonly attachedRoutes: number; readonly conditions: readonly Condition[] }[];
    readonly parents?: readonly { readonly conditions: readonly Condition[] }[];
  };
}

test.skipIf(ownAddress === undefined)('Gateways are served once their CRDs are installed', async () => {
  await apply(...definitions);
  await plane.kubectlOk(['wait', '--for=condition=Established', 'crd', ...definitions.map((one) => one.metadata.name)]);
  const { cert, key } = plane.credentials();
  await apply(
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'other' } },
    ...(await backend('blue')),
    ...(await backend('green', 'other')),
    {
      apiVersion: 'v1',
      kind: 'Secret',
      type: 'kubernetes.io/tls',
      metadata: { name: 'certificate' },
      stringData: { 'tls.crt': cert, 'tls.key': key },
    },
    {
      apiVersion: `${group}/v1`,
      kind: 'GatewayClass',
      metadata: { name: 'wherry' },
      spec: { controllerName: 'wherry/ingress' },
    },
    gateway('web', [
      { name: 'http', port: http, protocol: 'HTTP' },
      {
        name: 'https',
        port: https,
        protocol: 'HTTPS',
        hostname: '*.secure.test',
        tls: { certificateRefs: [{ name: 'certificate' }] },
      },
      { name: 'tcp', port: 5432, protocol: 'TCP' },
    ]),
    route('main', {
      hostnames: ['web.test', 'a.b.secure.test'],
      rules: [
        { backendRefs: [{ name: 'blue', port: 80 }] },
        {
          matches: [{ path: { type: 'PathPrefix', value: '/api' }, headers: [{ name: 'X-Version', value: '2' }] }],
          filters: [
            { type: 'URLRewrite', urlRewrite: { path: { type: 'ReplacePrefixMatch', replacePrefixMatch: '/v2' } } },
            { type: 'RequestHeaderModifier', requestHeaderModifier: { set: [{ name: 'X-Added', value: 'yes' }] } },
            { type: 'ResponseHeaderModifier', responseHeaderModifier: { remove: ['x-from'] } },
          ],
          backendRefs: [{ name: 'blue', port: 80 }],
        },
        {
          matches: [{ path: { type: 'Exact', value: '/old' } }],
          filters: [{ type: 'RequestRedirect', requestRedirect: { scheme: 'https', statusCode: 301 } }],
        },
        {
          matches: [{ path: { value: '/never' } }],
          timeouts: { request: '200ms' },
          backendRefs: [{ name: 'blue', port: 80 }],
        },
        {
          matches: [{ path: { value: '/green' } }],
          backendRefs: [{ name: 'green', namespace: 'other', port: 80 }],
        },
      ],
    }),
  );
  await eventually('requests arrive', async () => {
    expect(await ask('web.test', '/x')).toMatchObject({ status: 200, headers: { 'x-from': 'blue' } });
  });
  const changed = await ask('web.test', '/api/x?y=1', { 'x-version': '2' });
  expect(JSON.parse(changed.text)).toMatchObject({ url: '/v2/x?y=1', headers: { 'x-added': 'yes' } });
  expect(changed.headers['x-from']).toBeUndefined();
  expect(await ask('web.test', '/old')).toMatchObject({ status: 301, headers: { location: 'https://web.test/old' } });
  expect((await ask('web.test', '/never')).status).toBe(504);
  expect((await ask('a.b.secure.test', '/x', {}, true)).status).toBe(200);
  // The listener for HTTPS has other hosts.
  expect((await ask('web.test', '/x', {}, true)).status).toBe(404);
});

test.skipIf(ownAddress === undefined)('the status reports every condition', async () => {
  await eventually('the Gateway', async () => {
    const { status } = await plane.get<Told>(['gateway', 'web']);
    expect(said(status?.conditions)).toEqual(['Accepted=True/ListenersNotValid', 'Programmed=True/Programmed']);
    expect(status?.addresses).toEqual([{ type: 'IPAddress', value: '192.0.2.80' }]);
    expect(status?.listeners?.map(({ attachedRoutes }) => attachedRoutes)).toEqual([1, 1, 0]);
    expect(said(status?.listeners?.[2]?.conditions)).toContain('Accepted=False/UnsupportedProtocol');
  });
  expect(said((await plane.get<Told>(['gatewayclass', 'wherry'])).status?.conditions)).toEqual([
    'Accepted=True/Accepted',
  ]);
  const ofRoute = async () => said((await plane.get<Told>(['httproute', 'main'])).status?.parents?.[0]?.conditions);
  expect(await ofRoute()).toEqual(['Accepted=True/Accepted', 'ResolvedRefs=False/RefNotPermitted']);
  expect((await ask('web.test', '/green')).status).toBe(500);
  await apply({
    apiVersion: `${group}/v1beta1`,
    kind: 'ReferenceGrant',
    metadata: { name: 'routes', namespace: 'other' },
    spec: { from: [{ group, kind: 'HTTPRoute', namespace: 'default' }], to: [{ group: '', kind: 'Service' }] },
  });
  await eventually('the grant counts', async () => {
    expect(await ofRoute()).toEqual(['Accepted=True/Accepted', 'ResolvedRefs=True/ResolvedRefs']);
  });
  expect((await ask('web.test', '/green')).headers['x-from']).toBe('green');
  // An unchanged status is not written again.
  const version = async () => (await plane.get<{ metadata: { resourceVersion: string } }>(['gateway', 'web'])).metadata;
  const before = await version();
  await apply({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'third' } });
  await eventually('another Gateway is told', async () => {
    await apply(gateway('late', [{ name: 'http', port: http, protocol: 'HTTP' }]));
    const { status } = await plane.get<Told>(['gateway', 'late']);
    expect(said(status?.listeners?.[0]?.conditions)).toContain('Conflicted=True/HostnameConflict');
  });
  expect((await version()).resourceVersion).toBe(before.resourceVersion);
});

test.skipIf(ownAddress === undefined)('without their CRDs Gateways are gone, and Ingresses stay', async () => {
  await apply({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'Ingress',
    metadata: { name: 'web' },
    spec: {
      rules: [
        {
          host: 'ingress.test',
          http: {
            paths: [{ path: '/', pathType: 'Prefix', backend: { service: { name: 'blue', port: { number: 80 } } } }],
          },
        },
      ],
    },
  });
  await eventually('the Ingress is served', async () => expect((await ask('ingress.test', '/')).status).toBe(200));
  expect((await ask('web.test', '/')).status).toBe(200);
  await plane.kubectlOk(['delete', 'crd', ...definitions.map((one) => one.metadata.name)]);
  await eventually('the route is gone', async () => expect((await ask('web.test', '/')).status).toBe(404));
  expect((await ask('ingress.test', '/')).status).toBe(200);
});
