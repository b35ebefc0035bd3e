// The values and units of metrics that only a whole cluster moves.
import { resources } from '@wherry/api';
import { scrape } from '@wherry/daemon/testing';
import { expect, it } from 'vitest';
import { cronJob, job, template } from '../load/objects.ts';
import { inDefault, scenario } from './scenario.ts';

async function measuredScenario(settings) {
  const parts = await scenario(settings);
  const { cluster } = parts;
  const read = (daemon) => cluster.run(scrape(cluster.process(daemon).host.metrics));
  /** By how much each series rises during `work`. */
  async function rise(daemon, work) {
    const before = await read(daemon);
    await work();
    const after = Object.entries(await read(daemon));
    return Object.fromEntries(after.map(([series, value]) => [series, value - (before[series] ?? 0)]));
  }
  return { ...parts, read, rise };
}

const mean = (samples, name, labels = '') => samples[`${name}_sum${labels}`] / samples[`${name}_count${labels}`];

it('the store has the seconds of its writes, its sizes before and after a defragmentation, and failed proposals', async () => {
  const MIB = 1 << 20;
  const args = { store: [`--quota-backend-bytes=${64 * MIB}`] };
  const { cluster, client, advance, read, rise } = await measuredScenario({ args });
  const large = { metadata: { name: 'large', ...inDefault }, data: { text: 'x'.repeat(MIB) } };
  cluster.store.slots[0].machine.diskMs = () => 250;
  const written = await rise('store', () => client.create(resources.configmaps, large));
  expect(mean(written, 'etcd_disk_wal_fsync_duration_seconds')).toBeCloseTo(0.25);
  expect(mean(written, 'etcd_disk_backend_commit_duration_seconds')).toBeCloseTo(0.25);

  const sizesInMib = async () => {
    await advance(2);
    const store = await read('store');
    return {
      total: Math.floor(store.etcd_mvcc_db_total_size_in_bytes / MIB),
      inUse: Math.floor(store.etcd_mvcc_db_total_size_in_use_in_bytes / MIB),
      quota: store.etcd_server_quota_backend_bytes / MIB,
    };
  };
  expect(await sizesInMib()).toEqual({ total: 1, inUse: 1, quota: 64 });
  await client.delete(resources.configmaps, 'large', inDefault);
  await cluster.run(cluster.store.operate({ kind: 'compact' }));
  expect(await sizesInMib()).toEqual({ total: 1, inUse: 0, quota: 64 });
  await cluster.run(cluster.store.operate({ kind: 'defragment' }));
  expect(await sizesInMib()).toEqual({ total: 0, inUse: 0, quota: 64 });

  expect(await read('store')).toMatchObject({ etcd_server_proposals_failed_total: 0 });
  cluster.store.slots[0].machine.diskMs = () => 10_000;
  await expect(client.create(resources.configmaps, { metadata: large.metadata })).rejects.toThrow('timed out');
  // The Leases' renewals time out too.
  expect((await read('store')).etcd_server_proposals_failed_total).toBeGreaterThan(0);
});

it('a member counts changes of its leader, and tells when it has none', async () => {
  const { cluster, advance, kill, read, rise } = await measuredScenario({ stores: 3 });
  const [leader, follower, last] = cluster.store.slots.toSorted(
    (a, b) => Number(cluster.store.leads(b.name)) - Number(cluster.store.leads(a.name)),
  );
  const elected = await rise(last.name, async () => {
    kill(leader.name);
    await advance(10);
  });
  expect(elected).toMatchObject({ etcd_server_leader_changes_seen_total: 1, etcd_server_has_leader: 0 });
  expect(await read(last.name)).toMatchObject({ etcd_server_has_leader: 1 });

  kill(follower.name);
  await advance(5);
  expect(await read(last.name)).toMatchObject({ etcd_server_has_leader: 0 });
});

it("the controller-manager has a zone's health in percent, and counts a node's eviction once", async () => {
  const { advance, kill, read } = await measuredScenario({ nodes: 4 });
  await advance(10);
  const before = await read('controller-manager');
  expect(before).toMatchObject({ node_collector_zone_health: 100, node_collector_evictions_total: 0 });
  kill('kubelet-node-4');
  await advance(90);
  expect(await read('controller-manager')).toMatchObject({
    node_collector_zone_size: 4,
    node_collector_zone_health: 75,
    node_collector_unhealthy_nodes_in_zone: 1,
    node_collector_evictions_total: 1,
  });
});

it('the controller-manager counts Jobs, their pods and their syncs, and has the seconds of a late run', async () => {
  const { cluster, client, advance, pause, resume, read } = await measuredScenario({ hollowNodes: 1 });
  const passing = template('passing', 1, { runTime: '2s' });
  const failing = template('failing', 1, { runTime: '2s', exitCode: '1' });
  const indexed = { completionMode: 'Indexed', completions: 3, parallelism: 3 };
  cluster.world.network.latencyMs = () => 50;
  await client.create(resources.jobs, job('default', 'passing', passing, indexed));
  await client.create(resources.jobs, job('default', 'failing', failing, { backoffLimit: 1 }));
  await advance(40);
  const samples = await read('controller-manager');
  const creating = '{action=pods_created,completion_mode=Indexed,result=success}';
  expect(samples).toMatchObject({
    'job_controller_jobs_finished_total{completion_mode=Indexed,reason=CompletionsReached,result=succeeded}': 1,
    'job_controller_jobs_finished_total{completion_mode=NonIndexed,reason=BackoffLimitExceeded,result=failed}': 1,
    'job_controller_job_pods_finished_total{completion_mode=Indexed,result=succeeded}': 3,
    'job_controller_job_pods_finished_total{completion_mode=Indexed,result=failed}': 0,
    'job_controller_job_pods_finished_total{completion_mode=NonIndexed,result=failed}': 2,
    [`job_controller_job_syncs_total${creating}`]: 1,
  });
  // Two batches of pods and the status make three requests, each with at least four messages of 50 ms.
  const syncSeconds = samples[`job_controller_job_sync_duration_seconds_sum${creating}`];
  expect(syncSeconds).toBeGreaterThan(0.6);
  expect(syncSeconds).toBeLessThan(1);

  const untilSecond = (second) => advance((second + 60 - ((cluster.world.clock.now() / 1000) % 60)) % 60);
  await untilSecond(50);
  await client.create(resources.cronjobs, cronJob('default', 'late'));
  await untilSecond(59);
  pause('controller-manager');
  await advance(4.5);
  resume('controller-manager');
  await advance(5);
  // As upstream, the skew ends at the Job's creationTimestamp, which has whole seconds.
  expect(await read('controller-manager')).toMatchObject({
    cronjob_controller_job_creation_skew_duration_seconds_count: 1,
    cronjob_controller_job_creation_skew_duration_seconds_sum: 3,
  });
});

it("the kubelet has the seconds of a pod's start and of its syncs", async () => {
  const { cluster, client, stored, until, advance, rise } = await measuredScenario({ nodes: 1 });
  const { metadata, spec } = template('web', 1);
  const volumes = [{ name: 'settings', configMap: { name: 'settings' } }];
  const containers = [{ ...spec.containers[0], volumeMounts: [{ name: 'settings', mountPath: '/settings' }] }];
  const pod = {
    metadata: { ...metadata, name: 'web', ...inDefault },
    spec: { nodeName: 'node-1', containers, volumes },
  };
  let seconds = 20;
  const started = await rise('kubelet', async () => {
    await client.create(resources.pods, pod);
    await advance(seconds);
    await client.create(resources.configmaps, { metadata: { name: 'settings', ...inDefault } });
    seconds += await until(() => stored.list('Pod').some(({ status }) => status.phase === 'Running'));
    await advance(1);
  });
  expect(started.kubelet_pod_start_duration_seconds_sum).toBeCloseTo(seconds, 0);

  const [{ runtime }] = cluster.nodes.machines;
  const startContainer = runtime.startContainer.bind(runtime);
  runtime.startContainer = (id) => cluster.world.clock.sleep(3_000).then(() => startContainer(id));
  const synced = await rise('kubelet', async () => {
    await client.create(resources.pods, { ...pod, metadata: { name: 'slow', ...inDefault } });
    await advance(10);
  });
  // The check of the volumes and the runtime's own operations add some tenths of a second.
  expect(Math.floor(mean(synced, 'kubelet_pod_worker_duration_seconds', '{operation_type=create}'))).toBe(3);
});
