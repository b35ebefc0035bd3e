// What a starting server does when the store does not answer, or refuses its writes.
// Upstream: k8s.io/apiserver/pkg/server/hooks.go, and the dial in pkg/storage/storagebackend/factory/etcd3.go.

import { backOff, FATAL_EXIT_CODE, type Host, logWait, logWaitFromNow, pause, type Wait } from '@wherry/daemon';
import { HEAD_START_MS } from '../handler/while-loading.ts';
import type { Storage } from '../storage/storage.ts';
import type { BootstrapHook } from './post-start-hooks.ts';
import { DIAL, HOOK_DEADLINE, HOOK_POLL, LOAD, PREPARE } from './waits.ts';

/** Pause between attempts to reach, load from or bootstrap the store. */
const STORE_RETRY_MS = 100;

/** The server cannot start. The message is upstream's, where that fails too. */
export class StartupFailure extends Error {
  override readonly name = 'StartupFailure';

  /** Ends the process as upstream's does after a post-start hook has failed. */
  exit(host: Pick<Host, 'exit'>): void {
    host.exit(FATAL_EXIT_CODE, this.message);
  }
}

/** The first client of the store cannot be made. Upstream makes it with its configuration, so the command itself fails. */
export class NoStorage extends StartupFailure {
  constructor(reason: string) {
    super(`error creating storage factory: ${reason}`);
  }

  override exit(host: Pick<Host, 'exit'>): void {
    host.exit(1, this.message, 'command failed');
  }
}

/** Fills the watch cache, and repeats an attempt that fails. */
export class CacheLoad {
  readonly #attempt: () => Promise<void>;
  readonly #host: StartupHost;
  #running: Promise<void> | undefined;

  constructor(attempt: () => Promise<void>, host: StartupHost) {
    this.#attempt = attempt;
    this.#host = host;
  }

  /** The first call begins the load. Every call resolves when the cache is filled. */
  run(): Promise<void> {
    this.#running ??= retry(this.#attempt, STORE_RETRY_MS, 'cannot load from the store yet', this.#host);
    return this.#running;
  }
}

/** The work between listening and readiness. All of it is idempotent, so a failed attempt is simply repeated. */
export interface StartupWork {
  /** Resolves when the watch cache is filled and the roles are read. */
  load(): Promise<void>;
  /** The hook that the others need: it creates the system namespaces. */
  readonly first: BootstrapHook;
  readonly others: readonly BootstrapHook[];
  finished(hook: BootstrapHook): void;
}

/** The methods reject with StartupFailure, or with the reason of the host's scope when that closes. */
export interface Startup {
  reachStore(storage: Pick<Storage, 'status'>, host: StartupHost): Promise<void>;
  /** Follows `reachStore`. The server answers nothing until it has resolved. */
  prepare(load: CacheLoad, host: StartupHost): Promise<void>;
  afterListening(work: StartupWork, host: StartupHost): Promise<void>;
}

type StartupHost = Pick<Host, 'clock' | 'logger' | 'scope'>;

/**
 * Upstream's way: the server gives up, and whatever supervises it starts it again.
 * @param waitMsMax limits the waits of a start in which nothing fails
 */
export const exitOnFailure = (waitMsMax: number): Startup => ({
  async reachStore(storage, host) {
    // Any member will do, also one without a leader.
    const dialed = retry(() => storage.status(), STORE_RETRY_MS, undefined, host);
    await within(dialed, DIAL, new NoStorage('etcd grpc connection not ready: context deadline exceeded'), host);
  },

  async prepare(load, host) {
    const ms = Math.min(PREPARE.ms, waitMsMax);
    logWaitFromNow(host.logger, { ...PREPARE, ms });
    // Once the server listens, all clients come back and compete with the load for the processor.
    await Promise.all([waitAtMost(load.run(), HEAD_START_MS, host), backOff(host.clock, ms, host.scope.signal)]);
    host.scope.signal.throwIfAborted();
  },

  async afterListening(work, host) {
    const startedMs = host.clock.monotonicMs();
    // Upstream's other hooks hang in their requests as long as the store does not answer, so this one fails first.
    const message = hookFailed(
      'start-service-ip-repair-controllers',
      'unable to perform initial IP and Port allocation check',
    );
    await within(work.load(), LOAD, new StartupFailure(message), host);
    await runHook(work.first, startedMs, work, host);
    const pauseAndRun = async (hook: BootstrapHook): Promise<void> => {
      if (hook.pausesFirst) {
        const leftMs = startedMs + Math.min(hook.retryMs, waitMsMax) - host.clock.monotonicMs();
        await backOff(host.clock, Math.max(0, leftMs), host.scope.signal);
        host.scope.signal.throwIfAborted();
      }
      await runHook(hook, startedMs, work, host);
    };
    await Promise.all(work.others.map(pauseAndRun));
  },
});

/** The mitigation `wait-for-store`: the server listens at once, and is ready when everything has succeeded. */
export const waitForStore: Startup = {
  reachStore: () => Promise.resolve(),
  prepare: () => Promise.resolve(),

  async afterListening(work, host) {
    await work.load();
    const complete = async (hook: BootstrapHook): Promise<void> => {
      await retry(hook.run, STORE_RETRY_MS, 'cannot create the bootstrap objects yet', host);
      work.finished(hook);
    };
    await complete(work.first);
    await Promise.all(work.others.map(complete));
  },
};

const hookFailed = (name: string, error: string): string => `PostStartHook "${name}" failed: ${error}`;

/**
 * A deadline does not interrupt an attempt, but makes its failure the last. A hook without one only starts a controller,
 * so it is finished after one attempt, and goes on trying.
 */
async function runHook(hook: BootstrapHook, startedMs: number, work: StartupWork, host: StartupHost): Promise<void> {
  const { name, deadline } = hook;
  const failedOnce = Promise.withResolvers<void>();
  const attempt = async (): Promise<void> => {
    try {
      await hook.run();
    } catch (error) {
      if (deadline === undefined) {
        failedOnce.resolve();
      } else if (host.clock.monotonicMs() - startedMs >= deadline.ms) {
        const ms = host.clock.monotonicMs() - startedMs;
        logWait(host.logger, { ...HOOK_DEADLINE, ms });
        throw new StartupFailure(hookFailed(name, deadline.error), { cause: error });
      }
      throw error;
    }
  };
  const succeeded = retry(attempt, hook.retryMs, `post-start hook ${name} has not succeeded yet`, host);
  await Promise.race([succeeded, failedOnce.promise]);
  work.finished(hook);
}

/** @param warning logged after each failed attempt; the store's client logs a member that it cannot reach itself */
async function retry(
  attempt: () => Promise<unknown>,
  pauseMs: number,
  warning: string | undefined,
  { clock, logger, scope: { signal } }: StartupHost,
): Promise<void> {
  // A request to an unreachable store lasts longer than a shutdown may take, so a shutdown does not wait for it.
  const stopped = new Promise((resolve) => signal.addEventListener('abort', resolve, { once: true }));
  while (!signal.aborted) {
    try {
      await Promise.race([attempt(), stopped]);
      break;
    } catch (error) {
      if (error instanceof StartupFailure) {
        throw error;
      }
      if (warning !== undefined && !signal.aborted) {
        logger.warn({ err: error }, warning);
      }
      logWaitFromNow(logger, { ...HOOK_POLL, ms: pauseMs });
      await pause(clock, pauseMs, signal);
    }
  }
  signal.throwIfAborted();
}

/** Resolves when the work is done or the time is over. The work goes on. */
function waitAtMost(work: Promise<void>, ms: number, { clock }: StartupHost): Promise<void> {
  return new Promise((resolve, reject) => {
    const timer = clock.setTimer(ms, resolve);
    work.then(resolve, reject).finally(() => timer.cancel());
  });
}

function within(
  work: Promise<void>,
  wait: Wait,
  failure: StartupFailure,
  { clock, logger }: StartupHost,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const timer = clock.setTimer(wait.ms, () => {
      logWait(logger, wait);
      reject(failure);
    });
    work.then(resolve, reject).finally(() => timer.cancel());
  });
}
