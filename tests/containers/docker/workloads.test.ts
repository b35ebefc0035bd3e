// Workloads stay available while nodes are drained.
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeList, Pod, PodDisruptionBudget, Service } from '@wherry/api';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { deployEcho, echoPods, isReady } from './echo-app.ts';
import { Load } from './load.ts';
import { cluster } from './shared-cluster.ts';

const namespace = 'workloads';
const inNamespace = ['-n', namespace];

const isOn = (node: string) => (pod: Pod) => pod.spec?.nodeName === node;

/** Repeats `check` while `action` runs, and fails with the first error. */
async function during(check: () => Promise<void>, action: () => Promise<void>): Promise<void> {
  let isOver = false;
  const done = action().finally(() => {
    isOver = true;
  });
  const watched = (async () => {
    for (; !isOver; await sleep(300)) {
      await check();
    }
  })();
  await Promise.all([done, watched]);
}

describe('a workload with a disruption budget', () => {
  let url: string;
  beforeAll(async () => {
    await deployEcho(cluster, { namespace, replicas: 3 });
    const service = await cluster.get<Service>(['service', 'echo', ...inNamespace]);
    const nodes = await cluster.get<NodeList>(['nodes']);
    const address = nodes.items[0]?.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address;
    url = `http://${address}:${service.spec?.ports?.[0]?.nodePort}/`;
  });
  afterAll(async () => {
    await cluster.kubectlOk(['uncordon', 'node-1', 'node-2', 'node-3']);
    await cluster.kubectlOk(['delete', 'namespace', namespace]);
  });

  it('drains one node after another without a failed request, within the budget', async () => {
    await cluster.kubectlOk(['create', 'pdb', 'echo', ...inNamespace, '--selector=app=echo', '--min-available=2']);
    await eventually('the budget counts', async () => {
      const { status } = await cluster.get<PodDisruptionBudget>(['pdb', 'echo', ...inNamespace]);
      expect(status?.disruptionsAllowed).toBe(1);
    });
    const load = new Load(url, 2);
    const enoughAreReady = async () => {
      expect((await echoPods(cluster, namespace)).filter(isReady).length).toBeGreaterThanOrEqual(2);
    };
    await during(enoughAreReady, async () => {
      for (const node of ['node-3', 'node-2']) {
        const options = ['--ignore-daemonsets', '--delete-emptydir-data', '--force', '--timeout=120s'];
        await cluster.kubectlOk(['drain', node, ...options], { timeoutMs: 130_000 });
        expect((await echoPods(cluster, namespace)).filter(isOn(node))).toEqual([]);
        await cluster.kubectlOk(['uncordon', node]);
      }
    });
    await load.stop();
    expect(load.failures).toEqual([]);
    expect(load.requests).toBeGreaterThan(100);
    await cluster.kubectlOk(['delete', 'pdb', 'echo', ...inNamespace]);
  });
});
