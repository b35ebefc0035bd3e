// The PLEG of hollow nodes and of the mitigation `runtime-events`. The runtime's events are hints that a pod must be read
// again, and an occasional relist finds what they missed. Any answer of the runtime counts as a sign of health.
// Upstream has something similar behind a feature gate that is off: pkg/kubelet/pleg/evented.go.

import { pause } from '@wherry/daemon';
import { formatDuration } from '@wherry/formats';
import { emptyRuntimePod } from '../../runtime/plan/runtime-state.ts';
import type { Runtime, RuntimeHint } from '../../runtime/runtime.ts';
import { PodCache, type PodCacheOptions, RELIST_THRESHOLD, RUNTIME_DOWN, RUNTIME_SILENCE } from './pod-cache.ts';

export class EventedPleg extends PodCache {
  readonly holdsSyncs = false;
  readonly #relistMs: number | undefined;
  #answeredAtMs = this.options.clock.monotonicMs();
  /** When the oldest call without a later success began. */
  #askedAtMs: number | undefined;

  /** @param relistMs undefined for a runtime that never loses an event */
  constructor(options: PodCacheOptions, relistMs: number | undefined) {
    super(options);
    this.#relistMs = relistMs;
  }

  get problems(): readonly string[] {
    if (this.#relistMs === undefined) {
      return [];
    }
    const nowMs = this.options.clock.monotonicMs();
    if (this.#askedAtMs !== undefined && nowMs - this.#askedAtMs > RUNTIME_SILENCE.ms) {
      return [RUNTIME_DOWN];
    }
    const silentMs = nowMs - this.#answeredAtMs;
    if (silentMs < RELIST_THRESHOLD.ms) {
      return [];
    }
    const seconds = Math.round(silentMs / 1000);
    const threshold = formatDuration(RELIST_THRESHOLD.ms);
    return [`PLEG is not healthy: pleg was last seen active ${seconds}s ago; threshold is ${threshold}`];
  }

  start(): void {
    const { scope, runtime, clock, logger } = this.options;
    const relistMs = this.#relistMs;
    scope.run('runtime events', (signal) => runtime.watch((hint) => this.#onHint(hint), signal));
    if (relistMs === undefined) {
      return;
    }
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

  /** A worker reads the result of its own actions at once. */
  noticed(): Promise<void> {
    return Promise.resolve();
  }

  protected override async callRuntime<T>(call: (runtime: Runtime) => Promise<T>): Promise<T> {
    const { clock, runtime } = this.options;
    this.#askedAtMs ??= clock.monotonicMs();
    const answer = await call(runtime);
    this.#askedAtMs = undefined;
    this.#answeredAtMs = clock.monotonicMs();
    return answer;
  }

  #onHint(hint: RuntimeHint): void {
    if (hint.kind === 'resync') {
      for (const { uid } of this.list()) {
        this.options.onChange(uid);
      }
      return;
    }
    const pod = this.get(hint.podUid) ?? emptyRuntimePod(hint.podUid, '', '');
    const container = pod.containers.find((candidate) => candidate.id === hint.id);
    const sandbox = pod.sandboxes.find((candidate) => candidate.id === hint.id);
    // Most events echo our own actions, whose results have been read already.
    if (hint.action === 'start' && (container?.phase === 'running' || sandbox?.ready === true)) {
      return;
    }
    if (hint.action === 'die' && (container?.phase === 'exited' || sandbox?.ready === false)) {
      return;
    }
    if (hint.action === 'destroy' && container === undefined && sandbox === undefined) {
      return;
    }
    this.options.onChange(hint.podUid);
  }
}
