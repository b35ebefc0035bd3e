import { rmSync } from 'node:fs';
import { resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { AcknowledgedWriter, clientOf } from '../../harness/acknowledged-writer.ts';
import { Cluster } from '../../harness/cluster.ts';
import { ControlPlane } from '../../harness/control-plane.ts';
import { eventually } from '../../harness/eventually.ts';
import { officialApiServerProgram } from '../../harness/official-programs.ts';
import { etcdFlags } from '../../harness/real-etcd.ts';
import { StoreProcesses } from '../../harness/store-processes.ts';

const program = await officialApiServerProgram();
const NAMESPACE = 'default';

/** Each server refuses the ports that the other has given out, and gives out those that the other has released. */
async function expectSharedNodePorts(ours: ApiClient, theirs: ApiClient): Promise<void> {
  const create = (client: ApiClient, name: string, nodePort: number) => {
    const service = { metadata: { name }, spec: { type: 'NodePort', ports: [{ port: 80, nodePort }] } };
    return client.create(resources.services, service, { namespace: NAMESPACE });
  };
  for (const [first, second, port] of [
    [ours, theirs, 30_001],
    [theirs, ours, 30_123],
    [ours, theirs, 32_767],
    [theirs, ours, 32_000],
  ] as const) {
    await create(first, `first-${port}`, port);
    await expect(create(second, `second-${port}`, port)).rejects.toThrow('provided port is already allocated');
    await first.delete(resources.services, `first-${port}`, { namespace: NAMESPACE });
    await create(second, `second-${port}`, port);
  }
}

/** The official kube-apiserver uses three members of Wherry's store as its etcd. */
describe.skipIf(program === undefined)('the official kube-apiserver on our store', () => {
  let store: StoreProcesses;
  let official: ControlPlane;
  let client: ApiClient;

  beforeAll(async () => {
    store = await StoreProcesses.make(3);
    store.startAll();
    official = await ControlPlane.startOfficial(program, store, ['--event-ttl=5s', '--etcd-compaction-interval=3s']);
    client = clientOf(official.kubeconfig);
  });
  afterAll(async () => {
    await client?.close();
    await official?.close();
    await store?.close();
  });

  test('writes continue when a leader dies, and no acknowledged write is lost', async () => {
    const writer = new AcknowledgedWriter(client, 'leader');
    await writer.progress(50);
    const leader = await store.leader();
    await store.stop(leader, 'SIGKILL');
    await writer.progress(50);
    store.start(leader);
    await writer.stop();
    expect(await writer.lost()).toEqual([]);
  });

  test('pages are consistent, and fail with 410 once their revision is compacted', async () => {
    const first = await client.list(resources.configmaps, { namespace: NAMESPACE, limit: 30 });
    const token = first.metadata?.continue ?? '';
    await client.create(resources.configmaps, { metadata: { name: 'later' } }, { namespace: NAMESPACE });
    const rest = await client.list(resources.configmaps, { namespace: NAMESPACE, limit: 500, continue: token });
    const names = [...first.items, ...rest.items].map(({ metadata }) => metadata?.name);
    expect(names).toContain('leader-0-0');
    expect(names).not.toContain('later');
    expect(new Set(names).size).toBe(names.length);

    await eventually('the server has compacted the store twice since', async () => {
      const late = client.list(resources.configmaps, { namespace: NAMESPACE, limit: 30, continue: token });
      await expect(late).rejects.toMatchObject({ code: 410 });
    });
  });

  test('Events are deleted when their lease expires', async () => {
    const event = {
      metadata: { name: 'short' },
      involvedObject: { kind: 'ConfigMap', name: 'later', namespace: NAMESPACE },
      reason: 'Tested',
    };
    await client.create(resources.events, event, { namespace: NAMESPACE });
    await eventually('the event is gone', async () => {
      await expect(client.get(resources.events, 'short', { namespace: NAMESPACE })).rejects.toMatchObject({
        code: 404,
      });
    });
  });

  test('Wherry’s control plane reads its objects, it reads Wherry’s, and they share the node ports', async () => {
    await official.kubectlOk(['create', 'deployment', 'moved', '--image=any', '--replicas=2']);
    const flags = [...etcdFlags(store), '--etcd-adopt'];
    const cluster = new Cluster({ name: 'taken-over', nodes: 0, port: 17_491, flags });
    try {
      await cluster.up();
      await eventually('the deployment has its pods', async () => {
        const pods = await official.kubectlOk(['get', 'pods', '-l', 'app=moved', '-o', 'name']);
        expect(pods.trim().split('\n')).toHaveLength(2);
      });
      await cluster.kubectlOk(['scale', 'deployment', 'moved', '--replicas=3']);
      await official.kubectlOk(['rollout', 'history', 'deployment', 'moved']);
      expect((await official.get<{ spec: { replicas: number } }>(['deployment', 'moved'])).spec.replicas).toBe(3);
      await cluster.withClient((ours) => expectSharedNodePorts(ours, client));
    } finally {
      await cluster.down();
      rmSync(cluster.home, { recursive: true, force: true });
    }
  });
});
