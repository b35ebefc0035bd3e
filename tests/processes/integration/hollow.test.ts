import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Deployment, Node, Pod } from '@wherry/api';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Cluster } from '../../harness/cluster.ts';
import { eventually } from '../../harness/eventually.ts';
import { repository } from '../../harness/repository.ts';

const count = 50;

interface Items<T> {
  readonly items: readonly T[];
}

describe('fifty hollow nodes in one process', () => {
  const cluster = new Cluster({
    name: 'hollow',
    nodes: 0,
    port: 17_541,
    flags: ['--profile', 'fast', '--hollow-nodes', String(count)],
  });

  beforeAll(async () => {
    await cluster.up();
  });
  afterAll(async () => {
    await cluster.down();
    rmSync(cluster.home, { recursive: true });
  });

  const list = async <T>(...what: readonly string[]): Promise<readonly T[]> =>
    (JSON.parse(await cluster.kubectlOk(['get', ...what, '-o', 'json'])) as Items<T>).items;
  const nodes = (): Promise<readonly Node[]> => list<Node>('nodes', '-l', 'type=hollow');
  const isReady = ({ status }: Node): boolean =>
    status?.conditions?.some(({ type, status: value }) => type === 'Ready' && value === 'True') === true;
  const readyNodes = (wanted: number): Promise<void> =>
    eventually(`${wanted} nodes are Ready`, async () => {
      expect((await nodes()).filter(isReady)).toHaveLength(wanted);
    });
  const podsOf = (app: string): Promise<readonly Pod[]> => list<Pod>('pods', '-l', `app=${app}`);
  const allReady = (name: string, replicas: number, timeoutMs = 60_000): Promise<void> =>
    eventually(
      `deployment ${name} is ready`,
      async () => {
        const { status } = await cluster.get<Deployment>(['deployment', name]);
        expect(status?.readyReplicas).toBe(replicas);
        expect(status?.replicas).toBe(replicas);
      },
      { timeoutMs },
    );
  /** Names, addresses and restarts: what must not change while nothing is done to a pod. */
  const identities = async (app: string): Promise<readonly string[]> =>
    (await podsOf(app)).map(({ metadata, status }) => {
      const [main] = status?.containerStatuses ?? [];
      return `${metadata?.uid} ${status?.podIP} ${main?.containerID} ${main?.restartCount}`;
    });

  const steady = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'steady' },
    spec: {
      replicas: 100,
      selector: { matchLabels: { app: 'steady' } },
      template: {
        metadata: { labels: { app: 'steady' } },
        spec: {
          tolerations: [{ operator: 'Exists' }],
          terminationGracePeriodSeconds: 1,
          containers: [{ name: 'main', image: 'any:1', readinessProbe: { httpGet: { port: 80 }, periodSeconds: 1 } }],
        },
      },
    },
  };

  test('the API server does not warn that the metrics-server has no endpoint yet', () => {
    expect(readFileSync(cluster.path('logs', 'apiserver-1.jsonl'), 'utf8')).not.toMatch(/failed with: .*endpoint/);
  });

  test('all are Ready, each with a name, labels, an address and pod addresses of its own', async () => {
    const found = await nodes();
    expect(found.filter(isReady)).toHaveLength(count);
    const addresses = found.map(({ status }) => status?.addresses?.find(({ type }) => type === 'InternalIP')?.address);
    expect(new Set(addresses).size).toBe(count);
    expect(new Set(found.map(({ spec }) => spec?.podCIDR)).size).toBe(count);
    for (const { metadata } of found) {
      expect(metadata?.labels?.['kubernetes.io/hostname']).toBe(metadata?.name);
    }
    expect(await cluster.wherryOk(['status'])).toMatch(/hollow-nodes +hollow-nodes +\d+ +healthy/);
  });

  test('a Deployment becomes ready on them', async () => {
    await cluster.apply(JSON.stringify(steady));
    await allReady('steady', 100);
  });

  test('why says so when no scheduler has a record of choosing the node', async () => {
    await cluster.kubectlOk(['run', 'placed', '--image=any', '--overrides={"spec":{"nodeName":"hollow-node-1"}}']);
    const said = await cluster.wherryOk(['why', 'placed']);
    await cluster.kubectlOk(['delete', 'pod', 'placed', '--now']);
    expect(said).toContain('Pod default/placed is on hollow-node-1\nNo scheduler has a record of choosing this node');
  });

  test('why says that a pod waits for a simulated device', async () => {
    await cluster.kubectlOk(['annotate', 'node', 'hollow-node-1', 'hollow.wherry.io/devices=2']);
    const example = readFileSync(join(repository, 'examples/dra-pods.yaml'), 'utf8');
    await cluster.apply(example.replace('replicas: 2', 'replicas: 3'));
    const waiting = await eventually('two run and one is refused', async () => {
      const pending = (await podsOf('trainer')).filter(({ status }) => status?.phase !== 'Running');
      expect(pending.map(({ status }) => status?.conditions?.[0]?.reason)).toEqual(['Unschedulable']);
      return pending[0]?.metadata?.name ?? '';
    });
    expect(await cluster.wherryOk(['why', waiting, '--all'])).toContain('0 free and matching, 2 in use');
    await cluster.kubectlOk(['delete', 'deployment', 'trainer', '--cascade=foreground']);
  });

  test('logs name their container; requests that need a process are refused with a reason', async () => {
    const [pod] = await podsOf('steady');
    const name = pod?.metadata?.name ?? '';
    expect(await cluster.kubectlOk(['logs', name])).toContain(
      `hollow: simulated container "main" of pod "default/${name}"`,
    );
    const { code, stderr } = await cluster.kubectl(['exec', name, '--', 'ls']);
    expect(code).not.toBe(0);
    expect(stderr).toContain('is simulated (its node is hollow)');
  });

  test('when it is killed its nodes are NotReady; after a restart they are Ready, and no pod restarted', async () => {
    const before = await identities('steady');
    await cluster.wherryOk(['daemon', 'kill', 'hollow-nodes']);
    await readyNodes(0);
    await cluster.wherryOk(['daemon', 'start', 'hollow-nodes']);
    await readyNodes(count);
    await allReady('steady', 100);
    expect([...(await identities('steady'))].sort()).toEqual([...before].sort());
  });

  test('a drained node loses its pods', async () => {
    const [pod] = await podsOf('steady');
    const name = pod?.spec?.nodeName ?? '';
    await cluster.kubectlOk(['cordon', name]);
    await cluster.kubectlOk(['drain', name, '--timeout=60s', '--force']);
    // Tolerating everything, they may come back to the very same node: only those that ran are gone.
    expect((await podsOf('steady')).map(({ metadata }) => metadata?.uid)).not.toContain(pod?.metadata?.uid);
    await cluster.kubectlOk(['uncordon', name]);
    await allReady('steady', 100);
  });

  test('scaling down deletes Nodes; scaling up adds Nodes', async () => {
    await cluster.wherryOk(['up', '--hollow-nodes', '20']);
    await readyNodes(20);
    expect(await nodes()).toHaveLength(20);
    await cluster.wherryOk(['up', '--hollow-nodes', '60']);
    await readyNodes(60);
    const config = JSON.parse(readFileSync(cluster.path('cluster.json'), 'utf8'));
    expect(config).toMatchObject({ hollowNodes: 60 });
  }, 240_000);

  test('nodes that do not fit one serving certificate use another', async () => {
    await cluster.wherryOk(['up', '--hollow-nodes', '251']);
    for (const index of [1, 251, 250]) {
      const summary = await cluster.kubectlOk([
        'get',
        '--raw',
        `/api/v1/nodes/hollow-node-${index}/proxy/stats/summary`,
      ]);
      expect(JSON.parse(summary).node.nodeName).toBe(`hollow-node-${index}`);
    }
  }, 240_000);

  test('scaling to zero ends the process and deletes all its Nodes', async () => {
    await cluster.wherryOk(['up', '--hollow-nodes', '0']);
    expect(await nodes()).toEqual([]);
    expect(await cluster.wherryOk(['status'])).not.toContain('hollow-nodes');
    await cluster.wherryOk(['up', '--hollow-nodes', '2']);
    await readyNodes(2);
  });
});
