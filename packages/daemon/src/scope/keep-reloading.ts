// Upstream: the controllers in k8s.io/apiserver/pkg/server/dynamiccertificates, with client-go's default rate limiter.
import { messageOf } from '@wherry/formats';
import { type Clock, pause } from '../clock/clock.ts';
import type { Scope } from './scope.ts';

const FIRST_BACKOFF_MS = 5;
/** An alert on the rate of failures must stay on until the file is repaired. */
const BACKOFF_MS_MAX = 60_000;

export interface Reloading {
  readonly name: string;
  readonly everyMs: number;
  /**
   * After a failure was reported, the time until the same one is reported again. It doubles, up to a minute.
   * @default 5
   */
  readonly firstBackoffMs?: number;
  /** @throws Error if the files cannot be used */
  reload(): void;
  report(error: unknown): void;
}

/** Reloads now and then at intervals, until the scope closes. A lasting failure is reported again and again. */
export function keepReloading(reloading: Reloading, { clock, scope }: { clock: Clock; scope: Scope }): void {
  const { name, everyMs, firstBackoffMs = FIRST_BACKOFF_MS } = reloading;
  let failure: { readonly message: string; readonly backoffMs: number; readonly dueAtMs: number } | undefined;

  const noteFailure = (error: unknown): void => {
    const message = messageOf(error);
    const lasting = failure?.message === message ? failure : undefined;
    const nowMs = clock.monotonicMs();
    if (lasting !== undefined && nowMs < lasting.dueAtMs) {
      return;
    }
    const backoffMs = lasting === undefined ? firstBackoffMs : Math.min(2 * lasting.backoffMs, BACKOFF_MS_MAX);
    failure = { message, backoffMs, dueAtMs: nowMs + backoffMs };
    reloading.report(error);
  };

  const waitMs = (): number => {
    if (failure === undefined) {
      return everyMs;
    }
    const untilDueMs = Math.max(1, failure.dueAtMs - clock.monotonicMs());
    return Math.min(everyMs, untilDueMs);
  };

  scope.run(name, async (signal) => {
    do {
      try {
        reloading.reload();
        failure = undefined;
      } catch (error) {
        noteFailure(error);
      }
    } while (await pause(clock, waitMs(), signal));
  });
}
