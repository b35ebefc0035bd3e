import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ConfigMap, Deployment, Endpoints, Lease, Pod } from '@wherry/api';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { clusterContract, realSubject } from '../../harness/cluster-contract.ts';
import { eventually } from '../../harness/eventually.ts';
import { echoRequestsIn, PINGS, pingLine } from '../../harness/pings.ts';
import { succeed } from '../../harness/run.ts';
import { ComposeCluster, composeProgram, nameOf, workers } from './compose-cluster.ts';

const program = await composeProgram();
const cluster = new ComposeCluster(program ?? '');
// keep.sh logs it for the engine that a test kills, and for the daemons that lose their store or their Lease.
cluster.expectedErrors.push('exited by itself');
// These are the last lines of the leaders whose store a test stalls, and of the proxies whose nodes it gives other addresses.
cluster.expectedErrors.push('leaderelection lost/stopped', 'Leaderelection lost', 'NodeIPs changed for the node');

describe.skipIf(program === undefined)('the cluster of docker-compose.yml', () => {
  beforeAll(async () => {
    await cluster.start();
    await cluster.kubectlOk(['apply', '-f', 'examples/echo.yaml']);
    await cluster.kubectlOk(['scale', 'deployment/echo', '--replicas=5']);
    await cluster.serves(5);
  });
  afterAll(() => cluster.close());

  it('reports node metrics', () =>
    eventually('every node has figures', async () => {
      const lines = (await cluster.kubectlOk(['top', 'nodes', '--no-headers'])).trim().split('\n');
      expect(lines.map((line) => line.split(' ')[0]).sort()).toEqual(workers);
    }));

  it.each(clusterContract)('%s', (_, play) => play(realSubject((words) => cluster.attempt(words))));

  it('starts a killed container again, in its pod', async () => {
    const [pod] = await cluster.readyPods();
    const line = `docker kill $(docker ps -q --filter label=io.kubernetes.container.name=echo --filter label=io.kubernetes.pod.name=${nameOf(pod)})`;
    await cluster.inside(pod?.spec?.nodeName ?? '', line);
    await eventually('a restart is counted', async () => {
      const again = await cluster.get<Pod>(['pod', nameOf(pod)]);
      expect(again.status?.containerStatuses?.[0]).toMatchObject({ restartCount: 1, ready: true });
    });
  });

  it('leaves containers alone when an engine dies, and starts the engine again', async () => {
    const containers = async () =>
      (await cluster.readyPods())
        .filter(({ spec }) => spec?.nodeName === 'worker-1')
        .map(({ status }) => status?.containerStatuses?.[0]?.containerID?.replace('docker://', ''));
    const before = await containers();
    expect(before.length).toBeGreaterThan(0);
    await cluster.inside('worker-1', 'kill -9 $(cat /var/run/docker.pid)');
    await eventually('the engine answers', async () =>
      expect((await cluster.inside('worker-1', 'docker ps -q --no-trunc')).split('\n')).toEqual(
        expect.arrayContaining(before),
      ),
    );
    await cluster.inside('worker-1', 'docker version');
    expect(await containers()).toEqual(before);
    await cluster.nodesReady();
  });

  describe('wherry fault --compose', () => {
    const begin = (...words: readonly string[]) => cluster.fault('add', ...words, '--for', '10m');
    const stateOf = async (daemon: string) =>
      new RegExp(`^${daemon} +\\S+ +\\S+ +(\\S+)`, 'm').exec((await cluster.attempt(['daemon', 'list'])).stdout)?.[1];
    const endAll = () => cluster.fault('clear', '--all');
    const echoRequests = async (service: string) => echoRequestsIn(await cluster.inside(service, 'cat /proc/net/snmp'));
    /** How many of a worker's pings arrive, answered or not. */
    async function arriving(from: string, to: string): Promise<number> {
      const before = await echoRequests(to);
      await cluster.inside(from, pingLine(to));
      return (await echoRequests(to)) - before;
    }
    afterEach(endAll);

    it('partitions the store leader: another is elected, and the old one rejoins as a follower', async () => {
      const stores = ['store-1', 'store-2', 'store-3'];
      const whose = async (metric: string) => {
        const all = await Promise.all(
          stores.map((store) => cluster.inside(store, 'busybox wget -qO- 127.0.0.1:2381/metrics')),
        );
        return stores.filter((_, index) => all[index]?.includes(`\netcd_server_${metric} 1`));
      };
      const [old] = await whose('is_leader');
      await begin('partition', 'store-leader', 'store-followers');
      await eventually('only the others have a leader', async () =>
        expect(await whose('has_leader')).toEqual(stores.filter((store) => store !== old)),
      );
      await endAll();
      await eventually('all have one', async () => expect(await whose('has_leader')).toEqual(stores));
    });

    it('partitions in one direction', async () => {
      await begin('partition', 'worker-2', 'worker-3', '--one-way');
      expect(await arriving('worker-2', 'worker-3')).toBe(0);
      expect(await arriving('worker-3', 'worker-2')).toBe(PINGS);
      await endAll();
      expect(await arriving('worker-2', 'worker-3')).toBe(PINGS);
    });

    it('drops some packets, and unplugs; each fault ends alone', async () => {
      await begin('packet-loss', 'worker-2', 'worker-3', '--percent', '50');
      const [cable = ''] = (await begin('disconnect-node', 'worker-3')).split(':');
      expect(await arriving('worker-2', 'worker-3')).toBe(0);
      expect(await arriving('worker-3', 'worker-1')).toBe(0);
      await cluster.fault('clear', cable);
      expect([0, PINGS]).not.toContain(await arriving('worker-2', 'worker-3'));
      await endAll();
      expect(await arriving('worker-2', 'worker-3')).toBe(PINGS);
      expect(await cluster.inside('worker-3', 'nft list tables')).not.toContain('wherry-fault');
    });

    it('pauses the scheduler that has the lease', async () => {
      const lease = await cluster.get<Lease>(['lease', 'kube-scheduler', '-n', 'kube-system']);
      const leader = lease.spec?.holderIdentity?.split('_')[0] ?? '';
      await begin('pause', 'scheduler-leader');
      expect(await stateOf(leader)).toBe('paused');
      await endAll();
      await eventually('it goes on', async () => expect(await stateOf(leader)).toBe('running'));
    });

    it("a guest's run starts again the daemon and the node that it has killed", async () => {
      const file = join(cluster.home, 'guest.yaml');
      const steps = [{ run: 'daemon kill scheduler-1' }, { run: 'node kill worker-3' }];
      writeFileSync(file, JSON.stringify({ title: 'A guest', steps }));
      const { code, stderr } = await cluster.attempt(['lab', 'run', file, '--yes']);
      expect(code, stderr).toBe(0);
      expect([await stateOf('scheduler-1'), await stateOf('kubelet-worker-3')]).toEqual(['running', 'running']);
    });

    it('refuses a fault that needs hooks, and says how to switch them on', () =>
      expect(begin('slow-disk', 'store', '--delay', '1s')).rejects.toThrow('WHERRY_FAULT_INJECTION=true'));

    it('kills a node, which restarts when the fault expires', async () => {
      await cluster.inside('worker-3', 'busybox touch /run/before');
      await cluster.fault('add', 'kill-node', 'worker-3', '--for', '1s');
      await eventually('it is over', async () => expect(await cluster.fault('list')).toContain('No faults'));
      expect(await cluster.inside('worker-3', 'ls /run')).not.toContain('before');
      await eventually('its engine and its pods have started', () => cluster.serves(5), { timeoutMs: 300_000 });
    });
  });

  it('works on without a store, an API server, the leading scheduler and the leading controller manager', async () => {
    const leaders = await Promise.all(
      ['kube-scheduler', 'kube-controller-manager'].map(async (name) => {
        const lease = await cluster.get<Lease>(['lease', name, '-n', 'kube-system']);
        return lease.spec?.holderIdentity?.split('_')[0] ?? name;
      }),
    );
    const killed = ['store-1', 'apiserver-1', ...leaders];
    await cluster.compose(['kill', ...killed]);
    // If store-1 has led, a write before the election is lost with it, as in etcd.
    await eventually('the store has a leader', async () => {
      const { daemons } = JSON.parse((await cluster.attempt(['status', '-o', 'json'])).stdout);
      expect(daemons.some(({ kind, leader }) => kind === 'store' && leader)).toBe(true);
    });
    await cluster.kubectlOk(['create', 'configmap', 'written-without', '--from-literal=them=yes']);
    await cluster.kubectlOk(['scale', 'deployment/echo', '--replicas=4']);
    await cluster.serves(4);
    await cluster.kubectlOk(['scale', 'deployment/echo', '--replicas=6']);
    await cluster.serves(6);
    await cluster.compose(['start', ...killed]);
  });

  it('keeps everything over down and up, with other addresses', async () => {
    const before = {
      nodes: await cluster.readyNodes(),
      deployment: await cluster.get<Deployment>(['deployment', 'echo']),
      pods: (await cluster.readyPods()).map(nameOf).sort(),
    };
    const subnet = await cluster.subnet();
    await cluster.down();
    await cluster.occupyNetwork(subnet);
    await cluster.up();
    await eventually('every node has another address', async () => {
      const nodes = await cluster.readyNodes();
      expect([...nodes.keys()].sort()).toEqual(workers);
      for (const [name, address] of nodes) {
        expect(address).not.toBe(before.nodes.get(name));
      }
    });
    const { data } = await cluster.get<ConfigMap>(['configmap', 'written-without']);
    expect(data).toEqual({ them: 'yes' });
    const deployment = await cluster.get<Deployment>(['deployment', 'echo']);
    expect(deployment.metadata?.uid).toBe(before.deployment.metadata?.uid);
    await cluster.serves(6);
    expect((await cluster.readyPods()).map(nameOf).sort()).toEqual(before.pods);
    await eventually('the servers that are gone leave the endpoints', async () => {
      const endpoints = await cluster.get<Endpoints>(['endpoints', 'kubernetes']);
      const addresses = endpoints.subsets?.[0]?.addresses?.map(({ ip }) => ip).sort();
      const own = ['apiserver-1', 'apiserver-2'].map((service) => cluster.inside(service, 'hostname -i'));
      expect(addresses).toEqual((await Promise.all(own)).map((text) => text.trim()).sort());
    });
  });

  it('a leader exits when the store stalls, and Docker starts it again', async () => {
    // A new pod shows that a scheduler leads.
    await cluster.kubectlOk(['scale', 'deployment/echo', '--replicas=7']);
    await cluster.serves(7);
    const schedulers = (await cluster.compose(['ps', '-aq', 'scheduler-1', 'scheduler-2'])).trim().split('\n');
    const restarts = () => succeed('docker', ['inspect', '-f', '{{.RestartCount}}', ...schedulers]);
    const before = await restarts();
    const stores = ['store-1', 'store-2', 'store-3'];
    await cluster.compose(['pause', ...stores]);
    try {
      await eventually('a scheduler is restarted', async () => expect(await restarts()).not.toBe(before));
    } finally {
      await cluster.compose(['unpause', ...stores]);
    }
    await cluster.nodesReady();
    await cluster.kubectlOk(['scale', 'deployment/echo', '--replicas=8']);
    await cluster.serves(8);
  });
});
