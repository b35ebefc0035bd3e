import { isConditionTrue, resources } from '@wherry/api';
import { beforeAll, describe, expect, it } from 'vitest';
import { SimulatedCluster } from '../cluster/cluster.ts';

const namespace = 'default';

describe.each(['upstream', 'mitigated'])('a node with --failures %s', (failures) => {
  let cluster: SimulatedCluster;
  const either = (upstream, mitigated) => (failures === 'upstream' ? upstream : mitigated);
  const podOf = (name) => cluster.run(cluster.client.get(resources.pods, name, { namespace }));
  const patchNode = (labels) => cluster.run(cluster.client.patch(resources.nodes, 'node-1', { metadata: { labels } }));
  const runOf = (name) => cluster.nodes.runs.findLast(({ identity }) => identity === `default/${name}/c`);

  function create(name, { container = {}, spec = {}, annotations = {} } = {}) {
    const containers = [{ name: 'c', image: 'wherry/echo:1', ...container }];
    const metadata = { name, labels: { name }, annotations };
    const pod = { metadata, spec: { nodeName: 'node-1', containers, ...spec } };
    return cluster.client.create(resources.pods, pod, { namespace });
  }

  async function restartKubelet() {
    cluster.process('kubelet').kill();
    cluster.process('kubelet').start();
    await cluster.advance(12_000);
  }

  beforeAll(async () => {
    cluster = new SimulatedCluster({ seed: 1, nextTurn: setImmediate, nodes: 1, failures });
    cluster.world.onCrash = (daemon, cause) => cluster.world.timeline.fail(new Error(`${daemon} crashed`, { cause }));
    await cluster.run(cluster.up());
  }, 60_000);

  it(`sends SIGTERM to a pod of a Service ${either('at once', 'after 2 s')}`, async () => {
    const service = { metadata: { name: 'web' }, spec: { selector: { name: 'web' }, ports: [{ port: 80 }] } };
    await cluster.run(cluster.client.create(resources.services, service, { namespace }));
    await cluster.run(create('web', { container: { image: 'web:1' } }));
    await cluster.advance(3_000);
    const deletedMs = cluster.world.clock.now();
    await cluster.run(cluster.client.delete(resources.pods, 'web', { namespace }));
    await cluster.advance(4_000);
    expect(Math.floor((runOf('web').endedMs - deletedMs) / 1000)).toBe(either(0, 2));
  });

  it(`pulls an image ${either('after', 'beside')} a slow one`, async () => {
    const annotations = { 'hollow.wherry.io/pull-time': '10s' };
    await cluster.run(create('slow', { container: { image: 'slow:1' }, annotations }));
    // A pull begins when the sandbox runs, and the times of two sandboxes differ.
    await cluster.advance(1_000);
    await cluster.run(create('quick', { container: { image: 'quick:1' } }));
    await cluster.advance(5_000);
    expect((await podOf('quick')).status.phase).toBe(either('Pending', 'Running'));
    await cluster.advance(8_000);
    expect((await podOf('quick')).status.phase).toBe('Running');
  });

  it(`${either('fails', 'allows')} the pulls above five a second`, async () => {
    const names = Array.from({ length: 14 }, (_, index) => `many-${index}`);
    await cluster.run(Promise.all(names.map((name) => create(name, { container: { image: `${name}:1` } }))));
    await cluster.advance(3_000);
    const { items } = await cluster.run(cluster.client.list(resources.pods, { namespace }));
    expect(JSON.stringify(items).includes('pull QPS exceeded')).toBe(either(true, false));
    await cluster.advance(15_000);
    for (const name of names) {
      expect((await podOf(name)).status.phase).toBe('Running');
    }
  });

  it(`restores a Ready condition ${either('at its next sync', 'at once')}`, async () => {
    const isReady = async () => isConditionTrue((await podOf('quick')).status.conditions, 'Ready');
    const patch = { status: { conditions: [{ type: 'Ready', status: 'False' }] } };
    const options = { namespace, subresource: 'status', type: 'strategic' };
    const overwrite = () => cluster.run(cluster.client.patch(resources.pods, 'quick', patch, options));
    // The first restoration shows when the sync is.
    await overwrite();
    while (!(await isReady())) {
      await cluster.advance(500);
    }
    await overwrite();
    await cluster.advance(8_000);
    expect(await isReady()).toBe(either(false, true));
    await cluster.advance(2_500);
    expect(await isReady()).toBe(true);
  });

  it(`${either('rejects', 'keeps')} at its restart a pod whose node has lost a label, and keeps the others`, async () => {
    await patchNode({ disk: 'ssd' });
    await cluster.run(create('picky', { spec: { nodeSelector: { disk: 'ssd' } } }));
    await cluster.advance(3_000);
    await patchNode({ disk: null });
    await cluster.advance(3_000);
    expect((await podOf('picky')).status.phase).toBe('Running');
    const other = runOf('quick');
    await restartKubelet();
    const { phase, reason } = (await podOf('picky')).status;
    expect([phase, reason, runOf('picky').endedMs !== undefined]).toEqual(
      either(['Failed', 'NodeAffinity', true], ['Running', undefined, false]),
    );
    expect([runOf('quick'), other.endedMs]).toEqual([other, undefined]);
  });

  it(`${either('limits', 'does not limit')} its requests`, async () => {
    const text = await cluster.process('kubelet').host.metrics.registry.metrics();
    expect(text.includes('rest_client_rate_limiter_duration_seconds_count')).toBe(either(true, false));
  });

  it(`has a DNS server that, without the API server, listens ${either('after 5 s', 'at once')}`, async () => {
    const dns = cluster.process('dns');
    const listens = () => cluster.world.network.listens('10.0.4.1:53/udp');
    cluster.process('apiserver').pause();
    dns.kill();
    dns.start();
    await cluster.advance(4_000);
    expect(listens()).toBe(either(false, true));
    await cluster.advance(1_500);
    expect(listens()).toBe(true);
    cluster.process('apiserver').resume();
    await cluster.advance(5_000);
  });

  it(`creates its deleted Node again ${either('only when it restarts', 'at once')}`, async () => {
    const nodes = async () => (await cluster.run(cluster.client.list(resources.nodes))).items.length;
    await cluster.run(cluster.client.delete(resources.nodes, 'node-1'));
    await cluster.advance(25_000);
    expect(await nodes()).toBe(either(0, 1));
    await restartKubelet();
    expect(await nodes()).toBe(1);
  });
});
