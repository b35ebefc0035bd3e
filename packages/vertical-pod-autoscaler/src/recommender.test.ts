import type { ApiObject, Pod } from '@wherry/api';
import type { Change, Informer } from '@wherry/client';
import { parseFlags, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, test } from 'vitest';
import type { AutoscalerStatus, Checkpoint, VerticalPodAutoscaler } from './api/types.ts';
import { flags, parseSettings } from './flags.ts';
import { Recommender } from './recommender.ts';
import { scriptedClient } from './testing/scripted-client.ts';
import { asStored } from './testing/stored.ts';

const minuteMs = 60_000;
const MiB = 1024 ** 2;
const settings = parseSettings(
  parseFlags(flags, ['--kubeconfig=-', '--tls-cert-file=-', '--tls-private-key=-', '--client-ca-file=-']),
);
const owner = (kind: string, name: string) => ({
  ownerReferences: [{ apiVersion: 'apps/v1', kind, name, uid: name, controller: true }],
});
const pod = asStored<Pod>({
  metadata: { name: 'web-1', namespace: 'ns', uid: 'web-1', ...owner('ReplicaSet', 'web-rs') },
  spec: { nodeName: 'n1', containers: [{ name: 'main', resources: { requests: { memory: '1Gi' } } }] },
  status: { phase: 'Running', containerStatuses: [status(0)] },
});

function status(restartCount: number, finishedAt?: string) {
  const lastState = finishedAt && { terminated: { exitCode: 137, reason: 'OOMKilled', finishedAt } };
  return { name: 'main', ready: true, image: '', imageID: '', restartCount, ...(lastState && { lastState }) };
}

/** An API with one Deployment of one pod, which keeps half a CPU busy. */
class World {
  readonly clock = new VirtualClock();
  readonly checkpoints = new Map<string, Checkpoint>();
  status: AutoscalerStatus = {};
  bytes = 400 * MiB;
  hasMetrics = true;
  readonly #podHandlers: ((change: Change<Pod>) => void)[] = [];

  start(): () => void {
    const autoscaler = () =>
      asStored<VerticalPodAutoscaler>({
        metadata: { name: 'vpa', namespace: 'ns' },
        spec: { targetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' } },
        status: this.status,
      });
    const informerOf = <T extends ApiObject>(
      list: () => readonly T[],
      handlers: ((change: Change<T>) => void)[] = [],
    ) =>
      ({
        list,
        byIndex: list,
        get: () => list()[0],
        synced: () => Promise.resolve(),
        onChange: (handler: (change: Change<T>) => void) => handlers.push(handler),
      }) as unknown as Informer<T>;
    const stop = new AbortController();
    const recommender = new Recommender({
      ...settings,
      client: scriptedClient((method, path, body) => this.#answer(method, path, body)),
      autoscalers: informerOf(() => [autoscaler()]),
      pods: informerOf(() => [pod], this.#podHandlers),
      name: 'default',
      intervalMs: minuteMs,
      checkpointsGcIntervalMs: 10 * minuteMs,
      clock: this.clock,
      logger: silentLogger,
    });
    void recommender.run(stop.signal);
    return () => stop.abort();
  }

  /** Its container is OOM-killed. */
  killForMemory(): void {
    const killed = status(1, new Date(this.clock.now()).toISOString());
    const object = { ...pod, status: { ...pod.status, containerStatuses: [killed] } };
    for (const handler of this.#podHandlers) {
      handler({ kind: 'updated', key: 'ns/web-1', object, previous: pod });
    }
  }

  target(): Readonly<Record<string, unknown>> | undefined {
    return this.status.recommendation?.containerRecommendations?.[0]?.target;
  }

  #answer(method: string, path: string, body: unknown): unknown {
    const name = path.split('/').at(-1) ?? '';
    if (path.endsWith('/replicasets/web-rs')) {
      return { metadata: { uid: 'web-rs', ...owner('Deployment', 'web') } };
    }
    if (path.endsWith('/deployments/web')) {
      return { metadata: { uid: 'web' }, spec: { replicas: 1 } };
    }
    if (path.startsWith('/apis/metrics.k8s.io/')) {
      return this.hasMetrics ? this.#metrics() : undefined;
    }
    if (path.endsWith('/vpa/status')) {
      this.status = (body as [{ value: AutoscalerStatus }])[0].value;
      return {};
    }
    if (!path.includes('/verticalpodautoscalercheckpoints')) {
      return undefined;
    }
    if (method === 'GET') {
      return { items: [...this.checkpoints.values()] };
    }
    if (method === 'POST') {
      const created = body as Checkpoint;
      this.checkpoints.set(created.metadata?.name ?? '', created);
      return created;
    }
    const known = this.checkpoints.get(name);
    if (known === undefined) {
      return undefined;
    }
    const value = (body as [{ value: NonNullable<Checkpoint['status']> }])[0].value;
    this.checkpoints.set(name, { ...known, status: value });
    return known;
  }

  #metrics() {
    const usage = { cpu: '500m', memory: String(this.bytes) };
    const timestamp = new Date(this.clock.now()).toISOString();
    return { items: [{ metadata: { name: 'web-1' }, timestamp, containers: [{ name: 'main', usage }] }] };
  }
}

test('Recommender writes recommendations to the status, and a new instance restores the history', async () => {
  const world = new World();
  const stop = world.start();
  await world.clock.advance(30 * minuteMs);
  expect(world.target()).toEqual({ cpu: '587m', memory: '511772986' });
  expect(world.status.conditions).toMatchObject([{ type: 'RecommendationProvided', status: 'True' }]);
  expect([...world.checkpoints.keys()]).toEqual(['vpa-main']);
  stop();
  world.status = {};
  world.hasMetrics = false;
  world.start();
  await world.clock.advance(0);
  expect(world.target()).toEqual({ cpu: '587m', memory: '511772986' });
});

test('Recommender recommends more memory after an OOM kill', async () => {
  const world = new World();
  const stop = world.start();
  await world.clock.advance(2 * minuteMs);
  const before = Number(world.target()?.['memory']);
  world.killForMemory();
  await world.clock.advance(minuteMs);
  expect(Number(world.target()?.['memory'])).toBeGreaterThan(1.2 * 1024 * MiB);
  expect(before).toBeLessThan(1024 * MiB);
  stop();
});
