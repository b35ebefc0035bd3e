// The pod lifecycle event generator (PLEG) and its cache of the runtime's state. Runtime events are only hints that a
// pod must be read again; a periodic relist finds what they missed.
// Upstream: pkg/kubelet/pleg/generic.go and evented.go.

import { type Clock, type Logger, pause, type Scope } from '@wherry/daemon';
import { timed } from '../metrics/timed.ts';
import { emptyRuntimePod, type RuntimePod } from '../runtime/plan/runtime-state.ts';
import type { PodIdentity, Runtime, RuntimeHint } from '../runtime/runtime.ts';
import type { PodTimings } from './pod-timings.ts';
import type { RunningCounts } from './running-counts.ts';

/** Upstream's relist threshold: the node is not ready if the runtime has not answered for this long. */
const SILENCE_MS_MAX = 180_000;
/** Upstream's maxWaitForContainerRuntime: the node is also not ready if calls have failed or hung for this long. */
const DOWN_MS_MAX = 30_000;

export interface PlegOptions {
  readonly runtime: Runtime;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly scope: Scope;
  readonly counts: RunningCounts;
  readonly timings: PodTimings;
  /** Relist interval; undefined for a runtime that never loses an event. */
  readonly relistMs: number | undefined;
  /** Adds what the runtime does not know of a pod. */
  readonly complete?: ((pod: RuntimePod) => RuntimePod) | undefined;
  /** Called when a pod's runtime state may have changed. */
  readonly onChange: (podUid: string) => void;
}

export class Pleg {
  readonly #options: PlegOptions;
  readonly #pods = new Map<string, RuntimePod>();
  #answeredAtMs: number;
  /** When the oldest call without a later success began. */
  #askedAtMs: number | undefined;
  #relistedAtMs: number | undefined;

  constructor(options: PlegOptions) {
    this.#options = options;
    this.#answeredAtMs = options.clock.monotonicMs();
  }

  /** Why the runtime is unhealthy; shown in the node's Ready condition. */
  get problem(): string | undefined {
    if (this.#options.relistMs === undefined) return undefined;
    const nowMs = this.#options.clock.monotonicMs();
    if (this.#askedAtMs !== undefined && nowMs - this.#askedAtMs > DOWN_MS_MAX) return 'container runtime is down';
    const silentMs = nowMs - this.#answeredAtMs;
    if (silentMs < SILENCE_MS_MAX) return undefined;
    const seconds = Math.round(silentMs / 1000);
    return `PLEG is not healthy: pleg was last seen active ${seconds}s ago; threshold is ${SILENCE_MS_MAX / 60_000}m0s`;
  }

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
  async refresh(identity: PodIdentity): Promise<RuntimePod> {
    const pod = this.#complete(await this.#callRuntime((runtime) => runtime.pod(identity)));
    this.#store(pod);
    return pod;
  }

  /** Lists all pods, and calls `onChange` for those that changed. */
  refreshAll(): Promise<readonly RuntimePod[]> {
    const { clock, timings } = this.#options;
    const nowMs = clock.monotonicMs();
    if (this.#relistedAtMs !== undefined) timings.relistInterval.observe((nowMs - this.#relistedAtMs) / 1000);
    this.#relistedAtMs = nowMs;
    return timed(
      clock,
      () => this.#relist(),
      (seconds) => timings.relist.observe(seconds),
    );
  }

  async #relist(): Promise<readonly RuntimePod[]> {
    const pods = (await this.#callRuntime((runtime) => runtime.list())).map((pod) => this.#complete(pod));
    const gone = [...this.#pods.keys()].filter((uid) => !pods.some((pod) => pod.uid === uid));
    for (const pod of pods) {
      const changed = fingerprint(this.#pods.get(pod.uid)) !== fingerprint(pod);
      this.#store(pod);
      if (changed) this.#options.onChange(pod.uid);
    }
    for (const uid of gone) {
      this.#options.counts.replace(this.#pods.get(uid), undefined);
      this.#pods.delete(uid);
      this.#options.onChange(uid);
    }
    return pods;
  }

  #complete(pod: RuntimePod): RuntimePod {
    return this.#options.complete?.(pod) ?? pod;
  }

  async #callRuntime<T>(call: (runtime: Runtime) => Promise<T>): Promise<T> {
    const { clock, runtime } = this.#options;
    this.#askedAtMs ??= clock.monotonicMs();
    const answer = await call(runtime);
    this.#askedAtMs = undefined;
    this.#answeredAtMs = clock.monotonicMs();
    return answer;
  }

  #store(pod: RuntimePod): void {
    const present = pod.sandboxes.length > 0 || pod.containers.length > 0;
    this.#options.counts.replace(this.#pods.get(pod.uid), present ? pod : undefined);
    if (present) this.#pods.set(pod.uid, pod);
    else this.#pods.delete(pod.uid);
  }

  /** Watches the runtime until the scope closes. */
  start(): void {
    const { scope, runtime, clock, logger, relistMs } = this.#options;
    scope.run('runtime events', (signal) => runtime.watch((hint) => this.#onHint(hint), signal));
    if (relistMs === undefined) return;
    scope.run('runtime relist', async (signal) => {
      while (await pause(clock, relistMs, signal)) {
        try {
          await this.refreshAll();
        } catch (error) {
          logger.warn({ err: error }, 'cannot list the containers of this node');
        }
      }
    });
  }

  #onHint(hint: RuntimeHint): void {
    if (hint.kind === 'resync') {
      for (const uid of this.#pods.keys()) this.#options.onChange(uid);
      return;
    }
    const pod = this.#pods.get(hint.podUid) ?? emptyRuntimePod(hint.podUid, '', '');
    const container = pod.containers.find((candidate) => candidate.id === hint.id);
    const sandbox = pod.sandboxes.find((candidate) => candidate.id === hint.id);
    // Most events echo our own actions, whose results have been read already.
    if (hint.action === 'start' && (container?.phase === 'running' || sandbox?.ready === true)) return;
    if (hint.action === 'die' && (container?.phase === 'exited' || sandbox?.ready === false)) return;
    if (hint.action === 'destroy' && container === undefined && sandbox === undefined) return;
    this.#options.onChange(hint.podUid);
  }
}

function fingerprint(pod: RuntimePod | undefined): string {
  if (pod === undefined) return '';
  const sandboxes = pod.sandboxes.map((sandbox) => `${sandbox.id}${sandbox.ready}`);
  const containers = pod.containers.map((container) => `${container.id}${container.phase}`);
  return [...sandboxes, ...containers].sort().join();
}
