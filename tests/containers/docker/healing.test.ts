import type { Pod } from '@wherry/api';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { containerId, killContainer } from './containers.ts';
import { deployEcho, echoPods, isReady } from './echo-app.ts';
import { cluster } from './shared-cluster.ts';

const namespace = 'healing';

describe('healing', () => {
  beforeAll(() => deployEcho(cluster, { namespace, replicas: 2 }));
  afterAll(() => cluster.kubectlOk(['delete', 'namespace', namespace]));

  it('restarts a killed container in its pod and counts it', async () => {
    const [victim] = await echoPods(cluster, namespace);
    const name = victim?.metadata?.name ?? '';
    await killContainer(victim);
    const healed = await eventually('the container is back', async () => {
      const pod = await cluster.get<Pod>(['pod', name, '-n', namespace]);
      expect(pod.status?.containerStatuses?.[0]?.restartCount).toBe(1);
      expect(isReady(pod)).toBe(true);
      return pod;
    });
    expect(containerId(healed)).not.toBe(containerId(victim));
    expect(healed.metadata?.uid).toBe(victim?.metadata?.uid);
    expect(healed.status?.podIP).toBe(victim?.status?.podIP);
    expect(healed.status?.containerStatuses?.[0]?.lastState?.terminated).toMatchObject({
      exitCode: 137,
      reason: 'Error',
    });
  });
});
