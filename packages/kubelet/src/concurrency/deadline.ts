import { type Clock, pause } from '@wherry/daemon';

/** The work exceeded its timeout. */
export class DeadlineExceeded extends Error {
  constructor(timeoutMs: number) {
    super(`not done within ${timeoutMs} ms`);
    this.name = 'DeadlineExceeded';
  }
}

/**
 * Runs `work` with a signal that aborts after `timeoutMs`, or when `outer` aborts.
 * @throws DeadlineExceeded after the timeout, whichever error the work threw
 */
export async function withDeadline<T>(
  clock: Clock,
  timeoutMs: number,
  outer: AbortSignal | undefined,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const controller = new AbortController();
  const stop = () => controller.abort(outer?.reason);
  outer?.addEventListener('abort', stop, { once: true });
  const timer = clock.setTimer(timeoutMs, () => controller.abort(new DeadlineExceeded(timeoutMs)));
  try {
    return await work(controller.signal);
  } catch (error) {
    const { reason } = controller.signal;
    throw reason instanceof DeadlineExceeded ? reason : error;
  } finally {
    timer.cancel();
    outer?.removeEventListener('abort', stop);
  }
}

/** The result of `work`, or undefined after `waitMs` or when the signal aborts. The work itself continues. */
export async function waitAtMost<T>(
  clock: Clock,
  waitMs: number,
  work: Promise<T>,
  signal?: AbortSignal,
): Promise<T | undefined> {
  const over = new AbortController();
  const late = pause(clock, waitMs, signal === undefined ? over.signal : AbortSignal.any([signal, over.signal]));
  return Promise.race([work, late.then(() => undefined)]).finally(() => over.abort());
}
