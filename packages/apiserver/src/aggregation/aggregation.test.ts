import { mkdtemp, readFile, rm } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Scope, silentLogger } from '@wherry/daemon';
import { clockWithoutPeriod } from '@wherry/daemon/testing';
import { controlPlaneCertificates, ensureTree } from '@wherry/pki';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { runApiServiceController } from '../controllers/apiservice-controller.ts';
import { startTestServer, type TestServer } from '../testing/test-server.ts';

let folder: string;
let api: TestServer;
let scope: Scope;
let wardle: Server;
/** PEM of the CA that signed the extension server's certificate. */
let authority: string;
let isWell = true;
const seen: IncomingMessage[] = [];

const discovery = {
  kind: 'APIResourceList',
  groupVersion: 'wardle.example.com/v1alpha1',
  resources: [
    {
      name: 'flunders',
      singularName: 'flunder',
      namespaced: true,
      kind: 'Flunder',
      verbs: ['list'],
      shortNames: ['fl'],
    },
    { name: 'flunders/status', singularName: '', namespaced: true, kind: 'Flunder', verbs: ['get'] },
  ],
};
const openApi = {
  paths: {
    'apis/wardle.example.com/v1alpha1': { serverRelativeURL: '/openapi/v3/apis/wardle.example.com/v1alpha1?hash=1' },
  },
};

function answer(request: IncomingMessage, response: ServerResponse): void {
  seen.push(request);
  const documents: Readonly<Record<string, object>> = {
    '/apis/wardle.example.com/v1alpha1': discovery,
    '/openapi/v3': openApi,
  };
  response.statusCode = isWell ? 200 : 500;
  response.setHeader('content-type', 'application/json');
  response.end(JSON.stringify(documents[request.url ?? ''] ?? { kind: 'FlunderList', items: [] }));
}

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'aggregation-'));
  const names = {
    ipAddresses: [],
    dnsNames: ['sample-api.default.svc'],
    serviceIp: '10.96.0.1',
    clusterDomain: 'cluster.local',
  };
  await ensureTree(folder, controlPlaneCertificates(names), Date.now());
  const read = (name: string) => readFile(join(folder, name), 'utf8');
  authority = await read('ca.crt');
  const tls = {
    cert: await read('apiserver.crt'),
    key: await read('apiserver.key'),
    ca: await read('front-proxy-ca.crt'),
  };
  wardle = createServer({ ...tls, requestCert: true, rejectUnauthorized: true, keepAliveTimeout: 0 }, answer);
  await new Promise<void>((resolve) => wardle.listen(0, '127.0.0.1', resolve));
  const proxyCredentials = {
    certificate: await read('front-proxy-client.crt'),
    key: await read('front-proxy-client.key'),
  };
  const headers = {
    userHeaders: ['X-Login', 'X-Remote-User'],
    uidHeaders: [],
    groupHeaders: [],
    extraPrefixes: ['X-More-'],
  };
  api = await startTestServer({ proxyCredentials, frontProxy: { authority: tls.ca, allowedNames: [], ...headers } });
  scope = new Scope('test', silentLogger);
  const clock = clockWithoutPeriod(30_000);
  scope.run('APIServices', (signal) => runApiServiceController(api.server, clock, silentLogger, signal));
});

afterAll(async () => {
  await scope.close();
  await api[Symbol.asyncDispose]();
  wardle.close();
  wardle.closeAllConnections();
  await rm(folder, { recursive: true });
});

const apiServices = '/apis/apiregistration.k8s.io/v1/apiservices';

async function available(name: string): Promise<object | undefined> {
  const { status } = (await api.request('GET', `${apiServices}/${name}`)).json as {
    status?: { conditions?: readonly object[] };
  };
  return status?.conditions?.[0];
}

describe('aggregation', () => {
  it('lists an always available APIService for each local version', async () => {
    const expected = {
      type: 'Available',
      status: 'True',
      reason: 'Local',
      message: 'Local APIServices are always available',
    };
    await expect.poll(() => available('v1.apps')).toMatchObject(expected);
    const { json } = await api.request('GET', `${apiServices}/v1.`);
    expect(json).toMatchObject({
      metadata: { labels: { 'kube-aggregator.kubernetes.io/automanaged': 'onstart' } },
      spec: { version: 'v1', groupPriorityMinimum: 18_000, versionPriority: 1 },
    });
  });

  it('reports why an extension server is unavailable, and proxies once it is available', async () => {
    const name = 'v1alpha1.wardle.example.com';
    const service = { namespace: 'default', name: 'sample-api', port: (wardle.address() as AddressInfo).port };
    const spec = {
      group: 'wardle.example.com',
      version: 'v1alpha1',
      service,
      groupPriorityMinimum: 2000,
      versionPriority: 200,
    };
    const caBundle = Buffer.from(authority).toString('base64');
    await api.request('POST', apiServices, { body: { metadata: { name }, spec: { ...spec, caBundle } } });
    const says = (expected: object) =>
      vi.waitFor(async () => expect(await available(name)).toMatchObject(expected), 60_000);
    await says({
      status: 'False',
      reason: 'ServiceNotFound',
      message: 'service/sample-api in "default" is not present',
    });
    const flunders = '/apis/wardle.example.com/v1alpha1/namespaces/default/flunders';
    expect(await api.request('GET', flunders)).toMatchObject({ status: 503, text: 'service unavailable\n' });

    // Endpoints cannot have loopback addresses, and the extension server listens on one.
    const outside = { type: 'ExternalName', externalName: 'localhost' };
    await api.request('POST', '/api/v1/namespaces/default/services', {
      body: { metadata: { name: 'sample-api' }, spec: outside },
    });
    await says({ status: 'True', reason: 'Passed', message: 'all checks passed' });

    const headers = {
      'x-remote-user': 'somebody-else',
      'x-login': 'joe',
      'x-more-a': 'b',
      authorization: 'Bearer secret',
    };
    expect((await api.request('GET', `${flunders}?limit=1`, { headers })).json).toEqual({
      kind: 'FlunderList',
      items: [],
    });
    const last = seen.at(-1);
    expect(last?.url).toBe(`${flunders}?limit=1`);
    expect(last?.headersDistinct).toMatchObject({
      'x-remote-user': ['kubernetes-admin'],
      'x-remote-group': ['system:masters', 'system:authenticated'],
      'x-remote-extra-authentication.kubernetes.io%2fcredential-id': ['X509SHA256=f0'],
    });
    for (const name of ['authorization', 'x-login', 'x-more-a']) {
      expect(last?.headers[name]).toBeUndefined();
    }
  });

  it('calls an available server stale until its resources are known, as after a restart', async () => {
    const merged = api.server.aggregation.discovery;
    using lastOf = vi.spyOn(merged, 'lastOf').mockReturnValue(undefined);
    using setRemote = vi.spyOn(merged, 'setRemote');
    await api.request('PATCH', `${apiServices}/v1alpha1.wardle.example.com`, {
      body: { spec: { versionPriority: 300 } },
      contentType: 'application/merge-patch+json',
    });
    const empty = () => setRemote.mock.calls.flat(2).find(({ resources }) => resources.length === 0);
    expect(await vi.waitUntil(empty, 60_000)).toMatchObject({ isStale: true });
    lastOf.mockRestore();
    await vi.waitUntil(() => !setRemote.mock.lastCall[0][0].isStale, 60_000);
  });

  it('merges discovery, and keeps the stale resources of an unavailable server', async () => {
    const aggregated = { accept: 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList' };
    const theirs = async () => (await api.request('GET', '/apis', { headers: aggregated })).json.items?.at(-1);
    const resources = [
      {
        resource: 'flunders',
        scope: 'Namespaced',
        responseKind: { group: 'wardle.example.com', version: 'v1alpha1', kind: 'Flunder' },
        shortNames: ['fl'],
        subresources: [{ subresource: 'status' }],
      },
    ];
    expect(await theirs()).toMatchObject({
      metadata: { name: 'wardle.example.com' },
      versions: [{ version: 'v1alpha1', freshness: 'Current', resources }],
    });
    const { json } = await api.request('GET', '/apis/wardle.example.com');
    expect(json).toMatchObject({ kind: 'APIGroup', preferredVersion: { groupVersion: 'wardle.example.com/v1alpha1' } });
    expect((await api.request('GET', '/apis')).text).toContain('wardle.example.com/v1alpha1');
    expect((await api.request('GET', '/openapi/v3')).text).toContain('apis/wardle.example.com/v1alpha1?hash=1');

    isWell = false;
    await api.request('PATCH', `${apiServices}/v1alpha1.wardle.example.com`, {
      body: { spec: { versionPriority: 400 } },
      contentType: 'application/merge-patch+json',
    });
    await vi.waitFor(async () => {
      expect(await available('v1alpha1.wardle.example.com')).toMatchObject({
        status: 'False',
        reason: 'FailedDiscoveryCheck',
      });
    }, 60_000);
    expect(await theirs()).toMatchObject({ versions: [{ freshness: 'Stale', resources }] });
  });
});
