import { type Deployment, type NodeList, resources, type Service } from '@wherry/api';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { eventually, holds } from '../../harness/eventually.ts';
import { deployEcho, echoPods, fetchText, isReady } from './echo-app.ts';
import { Load } from './load.ts';
import { cluster } from './shared-cluster.ts';

const namespace = 'rollout';

describe('scaling and rolling updates', () => {
  let url: string;
  beforeAll(async () => {
    await deployEcho(cluster, { namespace, replicas: 3 });
    const service = await cluster.get<Service>(['service', 'echo', '-n', namespace]);
    const nodes = await cluster.get<NodeList>(['nodes']);
    const address = nodes.items[0]?.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address;
    url = `http://${address}:${service.spec?.ports?.[0]?.nodePort}/`;
  });
  afterAll(() => cluster.kubectlOk(['delete', 'namespace', namespace]));

  const scaleTo = async (replicas: number) => {
    await cluster.kubectlOk(['scale', 'deployment/echo', `--replicas=${replicas}`, '-n', namespace]);
    await eventually(`${replicas} ready pods`, async () => {
      const pods = await echoPods(cluster, namespace);
      expect(pods).toHaveLength(replicas);
      expect(pods.filter(isReady)).toHaveLength(replicas);
    });
  };

  /** "rollout status" does not wait for terminating pods, which answer until the proxy's next sync. */
  const waitForRollout = async (replicas: number) => {
    await cluster.kubectlOk(['rollout', 'status', 'deployment/echo', '-n', namespace, '--timeout=120s']);
    await eventually('the old pods are gone', async () => {
      const { items } = await cluster.withClient((client) => client.list(resources.pods, { namespace }));
      expect(items).toHaveLength(replicas);
    });
  };

  it('scales 3 → 5 → 2 without a failed request', async () => {
    const load = new Load(url, 4);
    await scaleTo(5);
    await scaleTo(2);
    await load.stop();
    expect(load.failures).toEqual([]);
    expect(load.requests).toBeGreaterThan(100);
  });

  it('updates without a failed request, then rolls back', async () => {
    await scaleTo(3);
    const load = new Load(url, 4);
    await cluster.kubectlOk(['set', 'image', 'deployment/echo', 'echo=wherry/echo:2', '-n', namespace]);
    await waitForRollout(3);
    await holds(async () => expect(await fetchText(url)).toContain('version 2'), 2_000);
    await cluster.kubectlOk(['rollout', 'undo', 'deployment/echo', '-n', namespace]);
    await waitForRollout(3);
    await holds(async () => expect(await fetchText(url)).toContain('version 1'), 2_000);
    await load.stop();
    expect(load.failures).toEqual([]);
    expect(load.versions).toEqual(new Set(['1', '2']));
    const history = await cluster.kubectlOk(['rollout', 'history', 'deployment/echo', '-n', namespace]);
    expect(history.match(/^\d+ /gm)).toEqual(['2 ', '3 ']);
  });

  it('stalls on a bad image while the old pods serve on, and comes back by undo', async () => {
    await cluster.kubectlOk(['set', 'image', 'deployment/echo', 'echo=wherry/does-not-exist:1', '-n', namespace]);
    await eventually('the new pod cannot pull', async () => {
      expect(await cluster.kubectlOk(['get', 'pods', '-n', namespace])).toMatch(/ErrImagePull|ImagePullBackOff/);
    });
    await holds(async () => {
      expect(await fetchText(url)).toContain('version 1');
      const { status } = await cluster.get<Deployment>(['deployment', 'echo', '-n', namespace]);
      expect(status?.availableReplicas).toBe(3);
    }, 5_000);
    await cluster.kubectlOk(['rollout', 'undo', 'deployment/echo', '-n', namespace]);
    await cluster.kubectlOk(['rollout', 'status', 'deployment/echo', '-n', namespace, '--timeout=60s']);
    await eventually('the stalled pod is gone', async () => expect(await echoPods(cluster, namespace)).toHaveLength(3));
  });
});
