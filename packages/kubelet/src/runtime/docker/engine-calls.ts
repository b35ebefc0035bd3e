// The engine's calls on single containers: queued, and with the statuses that mean "already done" treated as success.

import { type Clock, pause } from '@wherry/daemon';
import { createRequest } from '@wherry/images';
import type Docker from 'dockerode';
import type { ContainerCreateOptions, ContainerInspectInfo } from 'dockerode';
import { Semaphore } from '../../concurrency/semaphore.ts';
import { asRuntimeError, statusOf, throwRefused, unlessNotFound, unlessStatus } from './errors.ts';

/**
 * Concurrent calls in each of the two queues. The engine completes about ten a second, and more only make it thrash.
 */
const HEAVY_CALLS_MAX = 6;

/** Poll interval while a container is being stopped. */
const STOP_CHECK_MS = 2_000;
/** If the engine has not killed a container this long after its grace period, the kubelet does. */
const KILL_AFTER_MS = 5_000;

export class EngineCalls {
  readonly #docker: Docker;
  readonly #clock: Clock;
  readonly #starts = new Semaphore(HEAVY_CALLS_MAX);
  /** Kills and removals have their own queue: a new pod does not wait for a hundred deleted ones. */
  readonly #removals = new Semaphore(HEAVY_CALLS_MAX);

  constructor(docker: Docker, clock: Clock) {
    this.#docker = docker;
    this.#clock = clock;
  }

  inspect(id: string): Promise<ContainerInspectInfo | undefined> {
    return this.#docker.getContainer(id).inspect().catch(unlessNotFound);
  }

  /**
   * @returns the container's ID
   * @throws dockerode's error, so that the caller can resolve a name conflict
   */
  async create(options: ContainerCreateOptions, signal: AbortSignal | undefined): Promise<string> {
    return (await this.#starts.run(() => this.#docker.createContainer(createRequest(options)), signal)).id;
  }

  async start(id: string, signal: AbortSignal | undefined): Promise<void> {
    try {
      await this.#starts.run(() => this.#docker.getContainer(id).start(), signal);
    } catch (error) {
      signal?.throwIfAborted();
      // 304: it runs already.
      if (statusOf(error) !== 304) {
        throw asRuntimeError(error, 'start');
      }
    }
  }

  async update(id: string, limits: object): Promise<void> {
    await this.#starts.run(() => this.#docker.getContainer(id).update(limits)).catch(throwRefused);
  }

  /** @param onOverdue kills the container if the engine has not done so after the grace period */
  async stop(id: string, graceMs: number, onOverdue: () => Promise<void>): Promise<void> {
    const over = new AbortController();
    const stopping = this.#docker.getContainer(id).stop({ t: Math.ceil(graceMs / 1000), abortSignal: over.signal });
    try {
      await Promise.race([stopping, this.#exited(id, graceMs, onOverdue, over.signal)]);
    } catch (error) {
      const status = statusOf(error);
      if (status !== 304 && status !== 404) {
        throw asRuntimeError(error, 'refused');
      }
    } finally {
      over.abort();
      // The container has exited, so the result of the stop call no longer matters.
      stopping.catch(() => undefined);
    }
  }

  /** Resolves when the container has exited. The engine may never answer a second stop call for the same container. */
  async #exited(id: string, graceMs: number, onOverdue: () => Promise<void>, signal: AbortSignal): Promise<void> {
    const clock = this.#clock;
    const overdueAtMs = clock.monotonicMs() + graceMs + KILL_AFTER_MS;
    while (await pause(clock, STOP_CHECK_MS, signal)) {
      const info = await this.inspect(id);
      if (info?.State.Running !== true) {
        return;
      }
      if (clock.monotonicMs() > overdueAtMs) {
        await onOverdue();
      }
    }
  }

  async kill(id: string): Promise<void> {
    // 409: it does not run.
    await this.#removals.run(() => this.#docker.getContainer(id).kill()).catch(unlessStatus(404, 409));
  }

  async remove(id: string): Promise<void> {
    const container = this.#docker.getContainer(id);
    // 409: another removal is in progress.
    await this.#removals.run(() => container.remove({ force: true, v: true })).catch(unlessStatus(404, 409));
  }
}
