import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { daemonPids, memoryOf } from '../../bench/processes.ts';
import { samplePod } from '../../bench/sample-pod.ts';
import { Cluster } from '../../harness/cluster.ts';
import { eventually } from '../../harness/eventually.ts';
import { Http2Client } from '../../harness/http2-client.ts';

const PODS = 10_000;
const CREATED_AT_ONCE = 100;
const WATCH_CONNECTIONS = 10;
const WATCHES_EACH = 100;
const FLOODERS = 4;
const LISTS_EACH = 12;
/** A list of all pods is about 30 MB. A server that buffered each response whole would need ten times as much. */
const MEMORY_MB_MAX = 400;
const pods = '/api/v1/namespaces/default/pods';
const merge = 'application/merge-patch+json';
const lease = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';

const cluster = new Cluster({ name: 'api-load', nodes: 0, port: 17_487 });
const open: Http2Client[] = [];
const connect = async (user?: string, ...groups: readonly string[]): Promise<Http2Client> => {
  const acting = user === undefined ? {} : { 'impersonate-user': user, 'impersonate-group': groups.join(',') };
  const client = await Http2Client.open(cluster.credentials(), acting);
  open.push(client);
  return client;
};

let admin: Http2Client;
beforeAll(async () => {
  await cluster.up();
  admin = await connect();
  const binding = {
    metadata: { name: 'flooders' },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'view' },
    subjects: [{ apiGroup: 'rbac.authorization.k8s.io', kind: 'Group', name: 'flooders' }],
  };
  await admin.request('POST', '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings', JSON.stringify(binding));
  await eventually('the account of the pods exists', () =>
    admin.request('GET', '/api/v1/namespaces/default/serviceaccounts/default'),
  );
  let next = 0;
  const create = async () => {
    while (next < PODS) {
      const { metadata, spec } = samplePod(next++);
      const { name, labels } = metadata;
      const containers = (spec?.containers ?? []).map(({ volumeMounts: _, ...container }) => container);
      await admin.request('POST', pods, JSON.stringify({ metadata: { name, labels }, spec: { containers } }));
    }
  };
  await Promise.all(Array.from({ length: CREATED_AT_ONCE }, create));
}, 300_000);

afterAll(async () => {
  for (const client of open) {
    client.close();
  }
  await cluster.down();
});

describe('an API server with 10,000 pods', () => {
  it('delivers a change once to each of a thousand watchers, in bounded memory', async () => {
    const pids = daemonPids(cluster, ['apiserver']);
    const beforeMb = memoryOf(pids).rssMb;
    const heard: string[] = [];
    const { name } = samplePod(0).metadata;
    for (let connection = 0; connection < WATCH_CONNECTIONS; connection++) {
      const client = await connect();
      const started = Array.from({ length: WATCHES_EACH }, async () => {
        const watcher = heard.push('') - 1;
        const watch = client.stream('GET', `${pods}?watch=true&fieldSelector=metadata.name%3D${name}`);
        watch.on('data', (chunk: Buffer) => {
          heard[watcher] += chunk.toString();
        });
        await once(watch, 'data');
      });
      await Promise.all(started);
    }
    const told = '"told":"all"';
    const body = JSON.stringify({ metadata: { labels: { told: 'all' } } });
    await admin.request('PATCH', `${pods}/${name}`, body, merge);
    await eventually('all have heard', async () => expect(heard.every((text) => text.includes(told))).toBe(true));
    expect(heard).toHaveLength(WATCH_CONNECTIONS * WATCHES_EACH);
    expect(heard.filter((text) => text.split(told).length !== 2)).toEqual([]);
    expect(memoryOf(pids).rssMb - beforeMb).toBeLessThan(MEMORY_MB_MAX);
  });

  it('keeps renewing leases while flooded with lists, in bounded memory', async () => {
    const pids = daemonPids(cluster, ['apiserver']);
    const beforeMb = memoryOf(pids).rssMb;
    let flooding = true;
    const name = 'node-1';
    const kubelet = await connect(`system:node:${name}`, 'system:nodes');
    const leaseOf = (count: number) => JSON.stringify({ metadata: { name }, spec: { leaseTransitions: count } });
    await kubelet.request('POST', lease, leaseOf(0));
    let renewals = 0;
    const renewing = (async () => {
      while (flooding) {
        await kubelet.request('PATCH', `${lease}/${name}`, leaseOf(++renewals), merge);
      }
    })();
    let highestMb = 0;
    const looking = (async () => {
      for (; flooding; await sleep(50)) {
        highestMb = Math.max(highestMb, memoryOf(pids).rssMb);
      }
    })();
    const flooders = await Promise.all(Array.from({ length: FLOODERS }, (_, i) => connect(`user-${i}`, 'flooders')));
    const lists = flooders.flatMap((client) =>
      Array.from({ length: LISTS_EACH }, () => client.request('GET', '/api/v1/pods')),
    );
    const sizes = (await Promise.all(lists)).map(({ bytes }) => bytes);
    flooding = false;
    await Promise.all([renewing, looking]);
    expect(Math.min(...sizes)).toBeGreaterThan(PODS * 1000);
    expect(renewals).toBeGreaterThan(FLOODERS);
    expect(highestMb - beforeMb).toBeLessThan(MEMORY_MB_MAX);
  });
});
