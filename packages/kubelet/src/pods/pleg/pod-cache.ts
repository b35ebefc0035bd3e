// The kubelet's cache of the runtime's state. Its two subclasses differ in how they learn that a pod has changed.
// Upstream: pkg/kubelet/container/cache.go.

import { type Clock, declareWait, type Logger, type Scope } from '@wherry/daemon';
import type { PodTimings } from '../../metrics/pod-timings.ts';
import { timed } from '../../metrics/timed.ts';
import type { RuntimePod } from '../../runtime/plan/runtime-state.ts';
import type { PodIdentity, Runtime } from '../../runtime/runtime.ts';
import type { RunningCounts } from './running-counts.ts';

export const RELIST_THRESHOLD = declareWait({
  id: 'pleg-threshold',
  ms: 180_000,
  upstream: { source: 'pkg/kubelet/kubelet.go, genericPlegRelistThreshold', length: '3 min' },
  standing: {
    kind: 'unchecked',
    why: 'The lab cannot make the same runtime fail under the official kubelet and in the simulation.',
  },
});
export const RUNTIME_SILENCE = declareWait({
  id: 'runtime-check',
  ms: 30_000,
  upstream: {
    source: 'pkg/kubelet/kubelet.go, maxWaitForContainerRuntime',
    length: 'a check every 5 s, and NotReady after 30 s',
  },
  standing: {
    kind: 'unchecked',
    why: 'The lab cannot make the same runtime fail under the official kubelet and in the simulation.',
  },
});
export const RUNTIME_DOWN = 'container runtime is down';

export interface PodCacheOptions {
  readonly runtime: Runtime;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly scope: Scope;
  readonly counts: RunningCounts;
  readonly timings: PodTimings;
  /** Adds what the runtime does not know of a pod. */
  readonly complete?: ((pod: RuntimePod) => RuntimePod) | undefined;
  /** Called when a pod's runtime state may have changed. */
  readonly onChange: (podUid: string) => void;
}

export abstract class PodCache {
  protected readonly options: PodCacheOptions;
  readonly #pods = new Map<string, RuntimePod>();
  #relistedAtMs: number | undefined;

  constructor(options: PodCacheOptions) {
    this.options = options;
  }

  /** Why the runtime is unhealthy; shown in the node's Ready condition. */
  abstract readonly problems: readonly string[];
  /** Whether pods must not be synced now. */
  abstract readonly holdsSyncs: boolean;
  /** Follows the runtime until the scope closes. */
  abstract start(): void;
  /**
   * Resolves when the kubelet may know of what it has just done in the runtime.
   * @param requested a pod that is to be listed at once
   */
  abstract noticed(requested?: PodIdentity): Promise<void>;

  get(uid: string): RuntimePod | undefined {
    return this.#pods.get(uid);
  }

  list(): readonly RuntimePod[] {
    return [...this.#pods.values()];
  }

  /**
   * Reads one pod.
   * @throws when the runtime does not answer
   */
  async refresh({ uid, name, namespace }: PodIdentity): Promise<RuntimePod> {
    const pod = this.#complete(await this.callRuntime((runtime) => runtime.pod({ uid, name, namespace })));
    this.#store(pod);
    return pod;
  }

  /** Lists all pods, and calls `onChange` for those that changed. */
  refreshAll(): Promise<readonly RuntimePod[]> {
    return this.measureRelist(() => this.#replaceAll());
  }

  protected measureRelist<T>(relist: () => Promise<T>): Promise<T> {
    const { clock, timings } = this.options;
    const nowMs = clock.monotonicMs();
    if (this.#relistedAtMs !== undefined) {
      timings.relistInterval.observe((nowMs - this.#relistedAtMs) / 1000);
    }
    this.#relistedAtMs = nowMs;
    return timed(clock, relist, (seconds) => timings.relist.observe(seconds));
  }

  protected callRuntime<T>(call: (runtime: Runtime) => Promise<T>): Promise<T> {
    return call(this.options.runtime);
  }

  async #replaceAll(): Promise<readonly RuntimePod[]> {
    const pods = (await this.callRuntime((runtime) => runtime.list())).map((pod) => this.#complete(pod));
    const gone = [...this.#pods.keys()].filter((uid) => !pods.some((pod) => pod.uid === uid));
    for (const pod of pods) {
      const changed = fingerprint(this.#pods.get(pod.uid)) !== fingerprint(pod);
      this.#store(pod);
      if (changed) {
        this.options.onChange(pod.uid);
      }
    }
    for (const uid of gone) {
      this.options.counts.replace(this.#pods.get(uid), undefined);
      this.#pods.delete(uid);
      this.options.onChange(uid);
    }
    return pods;
  }

  #complete(pod: RuntimePod): RuntimePod {
    return this.options.complete?.(pod) ?? pod;
  }

  #store(pod: RuntimePod): void {
    const present = pod.sandboxes.length > 0 || pod.containers.length > 0;
    this.options.counts.replace(this.#pods.get(pod.uid), present ? pod : undefined);
    if (present) {
      this.#pods.set(pod.uid, pod);
    } else {
      this.#pods.delete(pod.uid);
    }
  }
}

/** Equal for two reads of a pod between which no sandbox or container came, went or changed its phase. */
export function fingerprint(pod: RuntimePod | undefined): string {
  if (pod === undefined) {
    return '';
  }
  const sandboxes = pod.sandboxes.map((sandbox) => `${sandbox.id}${sandbox.ready}`);
  const containers = pod.containers.map((container) => `${container.id}${container.phase}`);
  return [...sandboxes, ...containers].sort().join();
}
