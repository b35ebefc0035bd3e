import { rmSync } from 'node:fs';
import { type EndpointSlice, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { AcknowledgedWriter, clientOf } from '../../harness/acknowledged-writer.ts';
import { Cluster, onEtcd } from '../../harness/cluster.ts';
import { eventually } from '../../harness/eventually.ts';

const several = ['--stores', '3', '--apiservers', '2', '--schedulers', '2', '--controller-managers', '2'];

const leader = (cluster: Cluster, kind: string): Promise<string> =>
  eventually(`one ${kind} leads`, async () => {
    const leaders = (await cluster.daemons()).filter((daemon) => daemon.kind === kind && daemon.leader);
    expect(leaders).toHaveLength(1);
    return leaders[0]?.name ?? '';
  });

const kill = (cluster: Cluster, ...names: readonly string[]): Promise<unknown> =>
  Promise.all(names.map((name) => cluster.wherryOk(['daemon', 'kill', name])));

/** One after another: each takes the cluster's lock. */
async function start(cluster: Cluster, ...names: readonly string[]): Promise<void> {
  for (const name of names) {
    await cluster.wherryOk(['daemon', 'start', name]);
  }
}

const endpointsOf = async (cluster: Cluster): Promise<readonly string[]> =>
  ((await cluster.get<EndpointSlice>(['endpointslice', 'kubernetes'])).endpoints ?? []).flatMap(
    ({ addresses }) => addresses,
  );

const hostOf = (address = ''): string => address.slice(0, address.lastIndexOf(':'));

function report(what: string, ms: number): void {
  process.stdout.write(`several: ${what}: ${ms} ms\n`);
}

describe('three stores, two API servers, two schedulers, two controller-managers', () => {
  const cluster = new Cluster({
    name: 'several',
    nodes: 1,
    port: 17472,
    flags: ['--runtime', 'hollow', '--profile', 'fast', ...several],
  });
  let client: ApiClient;

  beforeAll(async () => {
    const startMs = performance.now();
    await cluster.up();
    report('cluster of 3/2/2/2 is up after', Math.round(performance.now() - startMs));
    client = clientOf(cluster.kubeconfig);
  });
  afterAll(async () => {
    await client?.close();
    await cluster.down();
    rmSync(cluster.home, { recursive: true });
  });

  test('status shows the leaders, and an ambiguous daemon name is refused', async () => {
    await cluster.allHealthy();
    for (const kind of [...(onEtcd ? [] : ['store']), 'scheduler', 'controller-manager']) {
      await leader(cluster, kind);
    }
    const servers = (await cluster.daemons()).filter(({ kind }) => kind === 'apiserver' || kind === 'balancer');
    expect(servers.map(({ name }) => name)).toEqual(['apiserver-1', 'apiserver-2', 'balancer']);
    expect(servers[2]?.addresses).toContain('127.0.0.1:17472');
    const own = servers.slice(0, 2).map(({ addresses }) => hostOf(addresses[0]));
    // As upstream, servers that start together may agree on the endpoints only at their next check.
    await eventually('both servers are endpoints', async () => {
      expect([...(await endpointsOf(cluster))].sort()).toEqual(own);
    });
    const { code, stderr } = await cluster.wherry(['daemon', 'kill', 'scheduler']);
    expect(code).toBe(1);
    expect(stderr).toContain('has several of kind "scheduler": name one of scheduler-1, scheduler-2');
  });

  test.skipIf(onEtcd)(
    'the store leader dies: no acknowledged write is lost, writes go on, and watches do not notice',
    async () => {
      const { metadata } = await client.list(resources.configmaps, { namespace: 'default' });
      const stop = new AbortController();
      const seen = new Set<string>();
      const watch = client.watch(resources.configmaps, {
        namespace: 'default',
        resourceVersion: metadata?.resourceVersion ?? '',
        signal: stop.signal,
      });
      let watchEnded: unknown;
      const watching = (async () => {
        for await (const { object } of watch) {
          seen.add(object.metadata?.name ?? '');
        }
        watchEnded = new Error('the stream ended');
      })().catch((error: unknown) => {
        watchEnded = error;
      });
      const writer = new AcknowledgedWriter(client, 'leader');
      await writer.progress(50);
      for (let round = 0; round < 2; round++) {
        const name = await leader(cluster, 'store');
        writer.takeLongestGapMs();
        await kill(cluster, name);
        await writer.progress(50);
        report(`${name} killed, longest gap between acknowledged writes`, writer.takeLongestGapMs());
        await start(cluster, name);
        await cluster.allHealthy();
      }
      await writer.stop();
      expect(await writer.lost()).toEqual([]);
      await eventually('the watch has seen every write', () => {
        expect(watchEnded).toBeUndefined();
        expect([...writer.acknowledged].filter((one) => !seen.has(one))).toEqual([]);
      });
      stop.abort();
      await watching;
    },
  );

  test('an API server dies: clients continue through the balancer', async () => {
    const writer = new AcknowledgedWriter(client, 'server');
    await writer.progress(20);
    writer.takeLongestGapMs();
    await kill(cluster, 'apiserver-1');
    await writer.progress(20);
    report('apiserver-1 killed, longest gap between acknowledged writes', writer.takeLongestGapMs());
    await writer.stop();
    expect(await writer.lost()).toEqual([]);
  });
});

test.skipIf(onEtcd)('a cluster with one of each daemon scales up and down, except for its store', async () => {
  const cluster = new Cluster({ name: 'growing', nodes: 0, port: 17473 });
  try {
    await cluster.up();
    await cluster.kubectlOk(['create', 'namespace', 'kept']);
    const refused = await cluster.wherry(['up', '--stores', '3']);
    expect(refused.code).toBe(1);
    expect(refused.stderr).toContain('wherry: Cannot change the store of cluster "growing" from 1 to 3 members');
    const store = (await cluster.daemons()).find(({ kind }) => kind === 'store');
    await cluster.wherryOk(['up', '--apiservers', '2', '--schedulers', '2', '--controller-managers', '3']);
    await cluster.allHealthy();
    const daemons = await cluster.daemons();
    expect(daemons.map(({ name }) => name)).toEqual([
      'store-1',
      'apiserver-1',
      'apiserver-2',
      'balancer',
      'scheduler-1',
      'scheduler-2',
      'controller-manager-1',
      'controller-manager-2',
      'controller-manager-3',
    ]);
    expect(daemons[0]?.pid).toBe(store?.pid);
    expect(daemons[3]?.addresses).toContain('127.0.0.1:17473');
    await cluster.kubectlOk(['get', 'namespace', 'kept']);
    await eventually('only servers that are there are endpoints', async () => {
      const own = daemons.slice(1, 3).map(({ addresses }) => hostOf(addresses[0]));
      expect([...(await endpointsOf(cluster))].sort()).toEqual(own);
    });
    await cluster.wherryOk(['up', '--apiservers', '1']);
    await cluster.allHealthy();
    expect((await cluster.daemons()).map(({ kind }) => kind)).not.toContain('balancer');
    await cluster.kubectlOk(['get', 'namespace', 'kept']);
  } finally {
    await cluster.down();
    rmSync(cluster.home, { recursive: true });
  }
});
