import { request } from 'node:https';
import type { Node, Pod } from '@wherry/api';
import { type Access, InformerCache } from '@wherry/client';
import { createMetrics, Health, silentLogger } from '@wherry/daemon';
import { type TestAuthority, type TestPair, testAuthority } from '@wherry/daemon/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parsePoints } from '../usage/points.ts';
import { Readings } from '../usage/readings.ts';
import { MetricsServer } from './server.ts';

/** A kubelet's metrics at a given time, for containers that use half a CPU. */
function said(seconds: number): string {
  const container = (name: string) => `
container_cpu_usage_seconds_total{container="${name}",namespace="shop",pod="web"} ${seconds / 2} ${seconds * 1000}
container_memory_working_set_bytes{container="${name}",namespace="shop",pod="web"} 1048576`;
  return `${container('a')}${container('b')}
node_cpu_usage_seconds_total ${seconds * 2} ${seconds * 1000}
node_memory_working_set_bytes 2097152`;
}

const nodes = new InformerCache<Node>({}, (node) => node);
const pods = new InformerCache<Pod>({ namespace: ({ metadata }) => [metadata?.namespace ?? ''] }, (pod) => pod);
const readings = new Readings(15_000);
/** May read only the pods of the namespace `shop`. */
const access: Access = {
  authenticate: (token) => Promise.resolve(token === 'clerk' ? { name: 'clerk', groups: [] } : undefined),
  permit: ({ name, groups }, { resourceAttributes }) => {
    const isClerk = name === 'clerk' && resourceAttributes?.namespace === 'shop';
    // As upstream's role system:discovery.
    const discovers = resourceAttributes === undefined && groups.includes('system:authenticated');
    const isAllowed = isClerk || discovers || groups.includes('system:masters');
    return Promise.resolve(isAllowed ? { allowed: true } : { allowed: false, reason: '' });
  },
};

let clients: TestAuthority;
let proxies: TestAuthority;
let aggregator: TestPair;
let server: MetricsServer;

beforeAll(async () => {
  [clients, proxies] = await Promise.all([testAuthority('ca'), testAuthority('front-proxy-ca')]);
  aggregator = await proxies.issue('front-proxy-client');
  nodes.replace([{ metadata: { name: 'n1', labels: { zone: 'a' } } }, { metadata: { name: 'mute' } }], '1');
  const pod = {
    metadata: { name: 'web', namespace: 'shop', labels: { app: 'web' } },
    spec: { containers: [], nodeName: 'n1' },
  };
  pods.replace([pod], '1');
  for (const seconds of [0, 10]) {
    readings.add('n1', parsePoints(said(seconds), 0), 0);
  }
  server = new MetricsServer({
    host: '127.0.0.1',
    port: 0,
    tls: await clients.issue('metrics-server'),
    authorities: { clients: clients.cert, frontProxy: undefined },
    access,
    sources: { nodes, pods, readings },
    health: new Health(),
    metrics: createMetrics(),
    logger: silentLogger,
  });
  await server.listen();
  server.trust({
    clients: clients.cert,
    frontProxy: {
      // As during a CA rotation: the signing CA is not the first in the bundle.
      authority: `${(await testAuthority('successor')).cert}\n${proxies.cert}`,
      allowedNames: ['front-proxy-client'],
      userHeaders: ['X-Remote-User'],
      uidHeaders: [],
      groupHeaders: ['X-Remote-Group'],
      extraPrefixes: ['x-remote-extra-'],
    },
  });
});

afterAll(() => server.close());

interface Answer {
  readonly status: number;
  readonly json: object;
}

function get(path: string, headers: Record<string, string>, pair?: TestPair, method = 'GET'): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const options = {
      host: '127.0.0.1',
      port: server.port,
      method,
      path,
      headers,
      ca: clients.cert,
      agent: false,
      ...pair,
    };
    request(options, (response) => {
      let body = '';
      response.on('data', (chunk) => (body += chunk));
      response.on('end', () => resolve({ status: response.statusCode ?? 0, json: JSON.parse(body) as object }));
    })
      .on('error', reject)
      .end();
  });
}

const root = '/apis/metrics.k8s.io/v1beta1';
const asAdmin = (path: string, headers = {}) =>
  get(path, { 'x-remote-user': 'admin', 'x-remote-group': 'system:masters', ...headers }, aggregator);

describe('MetricsServer', () => {
  it('asks for credentials at a single health check', async () => {
    expect(await get('/healthz/ping', {})).toMatchObject({ status: 401 });
  });

  it('gives no metrics in answer to another method', async () => {
    const answer = await get(`${root}/namespaces/shop/pods`, { authorization: 'Bearer clerk' }, undefined, 'DELETE');
    expect(answer).toMatchObject({ status: 405 });
  });

  it('serves the usage of the nodes that have metrics', async () => {
    const expected = {
      kind: 'NodeMetrics',
      apiVersion: 'metrics.k8s.io/v1beta1',
      metadata: { name: 'n1', labels: { zone: 'a' } },
      timestamp: '1970-01-01T00:00:10Z',
      window: '10s',
      usage: { cpu: '2000000000n', memory: '2048Ki' },
    };
    expect((await asAdmin(`${root}/nodes`)).json).toMatchObject({ kind: 'NodeMetricsList', items: [expected] });
    expect((await asAdmin(`${root}/nodes/n1`)).json).toMatchObject(expected);
    expect(await asAdmin(`${root}/nodes/mute`)).toMatchObject({
      status: 404,
      json: { kind: 'Status', message: 'nodemetrics.metrics.k8s.io "mute" not found' },
    });
  });

  it('serves the usage of pods, by namespace and selector, and as a Table', async () => {
    const usage = { cpu: '500000000n', memory: '1024Ki' };
    const containers = [
      { name: 'a', usage },
      { name: 'b', usage },
    ];
    const one = { metadata: { name: 'web', namespace: 'shop' }, containers };
    for (const path of ['/pods', '/namespaces/shop/pods', '/pods?labelSelector=app%3Dweb']) {
      expect((await asAdmin(root + path)).json, path).toMatchObject({ kind: 'PodMetricsList', items: [one] });
    }
    for (const path of [
      '/namespaces/other/pods',
      '/pods?labelSelector=app%21%3Dweb',
      '/pods?fieldSelector=metadata.name%3Dx',
    ]) {
      expect((await asAdmin(root + path)).json, path).toMatchObject({ items: [] });
    }
    const accept = 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json';
    expect((await asAdmin(`${root}/pods`, { accept })).json).toMatchObject({
      kind: 'Table',
      columnDefinitions: [{ name: 'Name' }, { name: 'cpu' }, { name: 'memory' }, { name: 'Window' }],
      rows: [{ cells: ['web', '1', '2Mi', '10s'] }],
    });
    expect(await asAdmin(`${root}/pods?watch=true`)).toMatchObject({ status: 405 });
    // An invalid selector is rejected even in an empty namespace.
    expect(await asAdmin(`${root}/namespaces/other/pods?labelSelector=app%3D%3D%3D`)).toMatchObject({ status: 400 });
  });

  it('trusts identity headers only from the API server’s front proxy', async () => {
    const pretended = { 'x-remote-user': 'admin', 'x-remote-group': 'system:masters' };
    expect((await get(`${root}/nodes`, pretended)).status).toBe(401);
    expect((await get(`${root}/nodes`, pretended, await proxies.issue('somebody'))).status).toBe(401);
    expect(await get(`${root}/nodes`, pretended, await clients.issue('front-proxy-client'))).toMatchObject({
      status: 403,
      json: { message: expect.stringContaining('User "front-proxy-client" cannot list resource "nodes"') },
    });
  });

  it('delegates the authorization of other callers to the API server', async () => {
    const authorization = 'Bearer clerk';
    expect((await get(`${root}/namespaces/shop/pods`, { authorization })).status).toBe(200);
    expect((await get(`${root}/pods`, { authorization })).status).toBe(403);
  });

  it.each([
    ['system:kube-aggregator', {}, 200],
    ['system:anonymous', {}, 403],
    ['guest', { 'x-remote-group': 'system:unauthenticated' }, 403],
  ])('counts the front proxy’s user %s %j as authenticated unless it is not', async (user, groups, status) => {
    expect((await get(root, { 'x-remote-user': user, ...groups }, aggregator)).status).toBe(status);
  });

  it('serves discovery', async () => {
    expect((await asAdmin('/apis/metrics.k8s.io/v1beta1')).json).toMatchObject({
      kind: 'APIResourceList',
      resources: [{ name: 'nodes' }, { name: 'pods', namespaced: true }],
    });
  });
});
