// The pod lifecycle event generator (PLEG). Each second it lists all containers, compares them with its previous list,
// inspects each pod that has changed, and wakes that pod's worker. A worker that has just changed its pod has it listed at
// once, so only what happens by itself, such as an exit, waits for the next second.
//
// It inspects one pod after the other, and begins the next list only afterwards. So one call that hangs stops the news
// of all pods. After three minutes without a list the node is NotReady, and the kubelet syncs no pod.
//
// Upstream: pkg/kubelet/pleg/generic.go; pkg/kubelet/runtime.go, runtimeErrors; kubelet.go, updateRuntimeUp.

import { pause } from '@wherry/daemon';
import { formatDuration } from '@wherry/formats';
import type { RuntimePod } from '../../runtime/plan/runtime-state.ts';
import type { PodIdentity } from '../../runtime/runtime.ts';
import { RELIST } from '../waits/syncs.ts';
import { fingerprint, PodCache, RELIST_THRESHOLD, RUNTIME_DOWN, RUNTIME_SILENCE } from './pod-cache.ts';

const RUNTIME_CHECK_MS = 5_000;

export class Pleg extends PodCache {
  /** Each pod as it was listed when its worker was last woken. */
  readonly #records = new Map<string, RuntimePod>();
  /** When the last successful list began. */
  #listedAtMs = this.options.clock.monotonicMs();
  #answeredAtMs = this.options.clock.monotonicMs();
  /** The syncs that wait for a relist. */
  readonly #waiting = new Set<() => void>();

  /** The list that runs, and those that wait for it. */
  #turns: Promise<unknown> = Promise.resolve();

  get problems(): readonly string[] {
    const nowMs = this.options.clock.monotonicMs();
    const problems: string[] = [];
    if (nowMs - this.#answeredAtMs >= RUNTIME_SILENCE.ms) {
      problems.push(RUNTIME_DOWN);
    }
    const ageMs = Math.round(nowMs - this.#listedAtMs);
    if (ageMs > RELIST_THRESHOLD.ms) {
      const threshold = formatDuration(RELIST_THRESHOLD.ms);
      problems.push(
        `PLEG is not healthy: pleg was last seen active ${formatDuration(ageMs)} ago; threshold is ${threshold}`,
      );
    }
    return problems;
  }

  get holdsSyncs(): boolean {
    return this.problems.length > 0;
  }

  start(): void {
    const { scope, runtime, clock, logger } = this.options;
    // The adapter of a runtime needs the events for itself, to tell an OOM kill for example. They wake no pod.
    scope.run('runtime events', (signal) => runtime.maintain?.(signal) ?? runtime.watch(() => undefined, signal));
    scope.run('runtime relist', async (signal) => {
      while (await pause(clock, RELIST.ms, signal)) {
        try {
          await this.#inTurn(() => this.measureRelist(() => this.#relist()));
        } catch (error) {
          logger.warn({ err: error }, 'GenericPLEG: Unable to retrieve pods');
        }
      }
    });
    scope.run('runtime check', async (signal) => {
      while (await pause(clock, RUNTIME_CHECK_MS, signal)) {
        await this.#checkRuntime();
        if (this.holdsSyncs) {
          logger.warn({ err: this.problems.join(', ') }, 'Skipping pod synchronization');
        }
      }
    });
  }

  /** Waits for the end of a relist that begins after this call. */
  noticed(requested?: PodIdentity): Promise<void> {
    return new Promise((resolve) => {
      const proceed = () => {
        this.#waiting.delete(proceed);
        resolve();
      };
      this.#waiting.add(proceed);
      if (requested !== undefined) {
        this.options.scope.run('pod relist', () => this.#inTurn(() => this.#relistPod(requested, proceed)));
      }
    });
  }

  #inTurn(list: () => Promise<void>): Promise<void> {
    const turn = this.#turns.then(list);
    // A failure goes to the caller, and does not stop the next turn.
    this.#turns = Promise.allSettled([turn]);
    return turn;
  }

  async #relist(): Promise<void> {
    const { runtime, clock } = this.options;
    const startedAtMs = clock.monotonicMs();
    const waiting = [...this.#waiting];
    const listed = new Map((await runtime.list()).map((pod) => [pod.uid, pod]));
    this.#listedAtMs = startedAtMs;
    for (const [uid, pod] of new Map([...this.#records, ...listed])) {
      const current = listed.get(uid);
      const hasChanged = fingerprint(current) !== fingerprint(this.#records.get(uid));
      // The record stays as it is if the inspection fails, so the next relist tries again.
      if (hasChanged && (await this.#inspect(pod))) {
        this.#record(uid, current);
      }
    }
    for (const proceed of waiting) {
      proceed();
    }
  }

  /**
   * Corresponds to upstream's relistPod (gate PLEGOnDemandRelist). If it fails, the worker waits for the next relist.
   */
  async #relistPod(identity: PodIdentity, proceed: () => void): Promise<void> {
    if (!this.#waiting.has(proceed) || !(await this.#inspect(identity))) {
      return;
    }
    this.#record(identity.uid, this.get(identity.uid));
    proceed();
  }

  #record(uid: string, current: RuntimePod | undefined): void {
    const previous = this.#records.get(uid);
    if (fingerprint(current) === fingerprint(previous)) {
      return;
    }
    if (current === undefined) {
      this.#records.delete(uid);
    } else {
      this.#records.set(uid, current);
    }
    // A wake during a sync causes another, so a pod that starts is synced twice, a list apart.
    for (let events = eventCount(previous, current); events > 0; events--) {
      this.options.onChange(uid);
    }
  }

  /** @returns whether the runtime answered */
  async #inspect(pod: PodIdentity): Promise<boolean> {
    try {
      await this.refresh(pod);
      return true;
    } catch (error) {
      this.options.logger.warn({ err: error, podUid: pod.uid }, 'cannot inspect a pod that has changed');
      return false;
    }
  }

  async #checkRuntime(): Promise<void> {
    const { runtime, clock, logger } = this.options;
    try {
      await runtime.version();
      this.#answeredAtMs = clock.monotonicMs();
    } catch (error) {
      logger.warn({ err: error }, 'Container runtime sanity check failed');
    }
  }
}

/**
 * How many sandboxes and containers have started or died between two lists. The removal of a dead one is no reason for a
 * sync, unless nothing is left of the pod.
 * Upstream: pkg/kubelet/pleg/generic.go, generateEvents; pkg/kubelet/kubelet.go, isSyncPodWorthy.
 */
function eventCount(previous: RuntimePod | undefined, current: RuntimePod | undefined): number {
  const before = phasesOf(previous);
  const after = phasesOf(current);
  const changed = [...after].filter(([id, phase]) => phase !== 'created' && phase !== before.get(id));
  const lost = [...before].filter(([id, phase]) => phase !== 'exited' && !after.has(id));
  const count = changed.length + lost.length;
  return previous === undefined || current === undefined ? Math.max(1, count) : count;
}

function phasesOf(pod: RuntimePod | undefined): ReadonlyMap<string, string> {
  const phases = new Map<string, string>();
  for (const { id, ready } of pod?.sandboxes ?? []) {
    phases.set(id, ready ? 'running' : 'exited');
  }
  for (const { id, phase } of pod?.containers ?? []) {
    phases.set(id, phase);
  }
  return phases;
}
