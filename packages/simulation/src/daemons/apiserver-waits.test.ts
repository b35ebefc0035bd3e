import { resources } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { SimulatedCluster } from '../cluster/cluster.ts';

const namespace = 'default';

describe.each([
  { failures: 'upstream', tokenMs: 10_000, servingMs: 2_000, readyMs: 3_000 },
  { failures: 'mitigated', tokenMs: 0, servingMs: 0, readyMs: 0 },
])('an API server that is $failures', ({ failures, tokenMs, servingMs, readyMs }) => {
  async function start() {
    const cluster = new SimulatedCluster({ seed: 1, nextTurn: setImmediate, nodes: 0, failures });
    await cluster.run(cluster.up());
    return cluster;
  }

  /** The time until a request gets this status, in whole seconds. */
  async function untilStatus(cluster, status, request, transport = cluster.transport()) {
    const { clock } = cluster.world;
    const startMs = clock.now();
    while ((await cluster.run(transport.request({ method: 'GET', ...request }))).status !== status) {
      await cluster.advance(50);
    }
    return 1_000 * Math.round((clock.now() - startMs) / 1_000);
  }

  it(`accepts the token of a deleted account for ${tokenMs} ms`, async () => {
    const cluster = await start();
    const { client } = cluster;
    await cluster.run(client.create(resources.serviceaccounts, { metadata: { name: 'robot', namespace } }));
    const options = { namespace, name: 'robot', subresource: 'token' };
    const { status } = await cluster.run(client.create(resources.serviceaccounts, { spec: {} }, options));
    const request = { path: '/api', headers: { authorization: `Bearer ${status.token}` } };
    const nobody = cluster.transport(undefined, 'anonymous');
    await untilStatus(cluster, 200, request, nobody);
    await cluster.run(client.delete(resources.serviceaccounts, 'robot', { namespace }));
    expect(await untilStatus(cluster, 401, request, nobody)).toBe(tokenMs);
  });

  it(`holds requests for ${servingMs} ms after its start, and is ready after ${readyMs} ms`, async () => {
    const cluster = await start();
    const server = cluster.process('apiserver');
    server.kill();
    server.start();
    await cluster.advance(10);
    expect(await untilStatus(cluster, 200, { path: '/version' })).toBe(servingMs);
    expect(await untilStatus(cluster, 200, { path: '/readyz' })).toBe(readyMs - servingMs);
  });
});
