import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { type ConfigMap, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { AcknowledgedWriter, clientOf } from '../../harness/acknowledged-writer.ts';
import { Cluster } from '../../harness/cluster.ts';
import { Etcdctl } from '../../harness/etcdctl.ts';
import { eventually } from '../../harness/eventually.ts';
import { etcdFlags, RealEtcd, realEtcd } from '../../harness/real-etcd.ts';
import type { StoreProcesses } from '../../harness/store-processes.ts';

/** A control plane whose objects are kept by three members of Debian's etcd. */
let etcd: StoreProcesses;
let etcdctl: Etcdctl;
let cluster: Cluster;
let client: ApiClient;

beforeAll(async () => {
  etcd = await realEtcd(3);
  etcdctl = await Etcdctl.of(etcd);
  cluster = new Cluster({ name: 'on-etcd', nodes: 0, port: 17_481, flags: etcdFlags(etcd) });
  await cluster.up();
  client = clientOf(cluster.kubeconfig);
});
afterAll(async () => {
  await client?.close();
  await cluster?.down();
  if (cluster !== undefined) {
    rmSync(cluster.home, { recursive: true, force: true });
  }
  await etcd?.close();
});

interface EndpointStatus {
  readonly Endpoint: string;
  readonly Status: {
    readonly leader: number;
    readonly header: { readonly member_id: number; readonly revision: number };
  };
}

const members = async (): Promise<readonly EndpointStatus[]> => etcdctl.json('endpoint', 'status');
const restart = async (index: number): Promise<void> => {
  await etcd.stop(index, 'SIGKILL');
  etcd.start(index);
};

test('objects are stored under upstream’s etcd keys, and Wherry’s store does not run', async () => {
  await cluster.kubectlOk(['create', 'configmap', 'first', '--from-literal=a=b']);
  await cluster.kubectlOk(['create', 'deployment', 'web', '--image=any']);
  await eventually('its pod is there', async () => {
    expect(await cluster.kubectlOk(['get', 'pods', '-l', 'app=web', '-o', 'name'])).toMatch(/^pod\/web-/);
  });
  expect(await etcdctl.lines('get', '/registry/configmaps/default/first', '--keys-only')).toContain(
    '/registry/configmaps/default/first',
  );
  const status = await cluster.wherryOk(['status']);
  expect(status).not.toContain('store-1');
  expect(status).toContain(`Objects are kept below /registry in etcd at ${etcd.members[0]?.clientUrl}`);
  expect(await cluster.kubectlOk(['get', '--raw', '/readyz/etcd'])).toBe('ok');
  const { members: seen } = JSON.parse(await cluster.wherryOk(['store', 'status', '-o', 'json', '--name', 'on-etcd']));
  expect(seen.map(({ leader }: { leader: boolean }) => leader).sort()).toEqual([false, false, true]);
});

test('the etcd leader dies, then all members: no acknowledged write is lost, and watches continue', async () => {
  const { metadata } = await client.list(resources.configmaps, { namespace: 'default' });
  const stop = new AbortController();
  const seen: string[] = [];
  const watch = client.watch(resources.configmaps, {
    namespace: 'default',
    resourceVersion: metadata?.resourceVersion ?? '',
    signal: stop.signal,
  });
  const watching = (async () => {
    for await (const { object } of watch) {
      seen.push(object.metadata?.name ?? '');
    }
  })();
  const writer = new AcknowledgedWriter(client, 'etcd');
  await writer.progress(30);
  const all = await members();
  const leader = all.findIndex(({ Status }) => Status.leader === Status.header.member_id);
  writer.takeLongestGapMs();
  await etcd.stop(leader, 'SIGKILL');
  await writer.progress(30);
  process.stdout.write(
    `etcd: leader killed, longest gap between acknowledged writes: ${writer.takeLongestGapMs()} ms\n`,
  );
  etcd.start(leader);
  await Promise.all(etcd.members.map((_, index) => restart(index)));
  await writer.progress(30);
  process.stdout.write(`etcd: all killed, longest gap between acknowledged writes: ${writer.takeLongestGapMs()} ms\n`);
  await writer.stop();
  expect(await writer.lost()).toEqual([]);
  await eventually('the watch has seen every write, once', () => {
    expect([...writer.acknowledged].filter((one) => !seen.includes(one))).toEqual([]);
  });
  expect(new Set(seen).size).toBe(seen.length);
  stop.abort();
  await watching.catch((error: unknown) => expect(stop.signal.aborted, String(error)).toBe(true));
});

test('after revisions that the API server missed are compacted, its watches end, and get 410 when they resume', async () => {
  const { metadata } = await client.list(resources.configmaps, { namespace: 'default' });
  const watch = async () => {
    const from = { namespace: 'default', resourceVersion: metadata?.resourceVersion ?? '' };
    for await (const { object } of client.watch(resources.configmaps, from)) {
      expect.fail(`an event for ${object.metadata?.name} was not to be seen`);
    }
  };
  const ended = watch().catch((error: unknown) => error);
  await cluster.wherryOk(['daemon', 'pause', 'apiserver']);
  // Forces the API server to resume its watch from a revision that will be compacted.
  await Promise.all(etcd.members.map((_, index) => restart(index)));
  await eventually('etcd serves again', () => etcdctl.lines('endpoint', 'health'));
  const [, value = ''] = await etcdctl.lines('get', '/registry/configmaps/default/first');
  await etcdctl.lines('put', '/registry/configmaps/default/meanwhile', value.replaceAll('"first"', '"meanwhile"'));
  await etcdctl.lines('put', 'elsewhere', '');
  const revision = Math.max(...(await members()).map(({ Status }) => Status.header.revision));
  await etcdctl.lines('compact', String(revision));
  await cluster.wherryOk(['daemon', 'resume', 'apiserver']);
  // Upstream: storage/cacher/cacher.go, startCaching, which terminates all watchers before it lists again.
  expect(await ended).toBeUndefined();
  await eventually('the watch has expired', () => expect(watch()).rejects.toMatchObject({ code: 410 }));
  const names = (await client.list(resources.configmaps, { namespace: 'default' })).items.map(
    (one) => one.metadata?.name,
  );
  expect(names).toEqual(expect.arrayContaining(['first', 'meanwhile']));
});

test("a new cluster takes over another's objects only with --etcd-adopt", async () => {
  const flags = [...etcdFlags(etcd), '--etcd-prefix=/shared', '--schedulers=0', '--controller-managers=0'];
  const second = new Cluster({ name: 'second', nodes: 0, port: 17_482, flags });
  try {
    await second.up();
    await second.wherryOk(['create', 'configmap', 'left']);
    await second.wherryOk(['down', '--delete']);
    const refused = await second.wherry(['up', ...second.upFlags]);
    expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining('/shared/ holds another cluster') });
    await second.wherryOk(['up', ...second.upFlags, '--etcd-adopt']);
    expect(await second.wherryOk(['get', 'configmap', 'left', '-o', 'name'])).toContain('left');
  } finally {
    await second.down();
    rmSync(second.home, { recursive: true });
  }
});

test('a cluster moves to an etcd and back by backups', async () => {
  const moving = new Cluster({ name: 'moving', nodes: 0, port: 17_482 });
  const file = (name: string): string => join(moving.home, name);
  const dataOf = async (name: string): Promise<unknown> => (await moving.get<ConfigMap>(['configmap', name])).data;
  let target: RealEtcd | undefined;
  try {
    await moving.up();
    await moving.kubectlOk(['create', 'configmap', 'ours', '--from-literal=made=in our store']);
    await moving.wherryOk(['store', 'snapshot', 'save', file('ours.db'), '--name', 'moving']);
    await moving.wherryOk(['down']);
    await etcdctl.lines('snapshot', 'restore', file('ours.db'), '--data-dir', file('etcd'));
    target = await RealEtcd.start(file('etcd'));
    await moving.wherryOk(['up', '--etcd-servers', target.url]);
    expect(await dataOf('ours')).toEqual({ made: 'in our store' });
    await moving.kubectlOk(['create', 'configmap', 'theirs', '--from-literal=made=in etcd']);
    const plain = await Etcdctl.plain(target.url);
    await plain.lines('snapshot', 'save', file('theirs.db'));
    await moving.wherryOk(['down']);
    await moving.wherryOk(['store', 'snapshot', 'restore', file('theirs.db'), '--name', 'moving']);
    await moving.wherryOk(['up']);
    expect(await moving.wherryOk(['status'])).toContain('store-1');
    expect([await dataOf('ours'), await dataOf('theirs')]).toEqual([{ made: 'in our store' }, { made: 'in etcd' }]);
  } finally {
    await moving.down();
    await target?.close();
    rmSync(moving.home, { recursive: true });
  }
});
