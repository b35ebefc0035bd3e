import { setTimeout as sleep } from 'node:timers/promises';
import { DEADLINE_MS } from './deadline.ts';

/**
 * Retries `attempt` until it does not throw, for at most `timeoutMs`; then fails with the last error.
 * Use it where a user would wait too, never to hide a race in the product.
 * Unless `everyMs` is given, the interval grows to a second, because an attempt often starts a program.
 */
export async function eventually<T>(
  what: string,
  attempt: () => T | Promise<T>,
  { timeoutMs = DEADLINE_MS, everyMs }: { readonly timeoutMs?: number; readonly everyMs?: number } = {},
): Promise<T> {
  const startMs = Date.now();
  const deadlineMs = startMs + timeoutMs;
  for (;;) {
    try {
      return await attempt();
    } catch (cause) {
      if (Date.now() > deadlineMs) {
        const last = cause instanceof Error ? cause.message : String(cause);
        throw new Error(`${what}: not within ${timeoutMs} ms; last: ${last}`, { cause });
      }
      await sleep(everyMs ?? Math.min(1_000, 200 + (Date.now() - startMs) / 10));
    }
  }
}

/** Repeats `check` for `durationMs`, and fails as soon as it throws. */
export async function holds(check: () => void | Promise<void>, durationMs: number, everyMs = 500): Promise<void> {
  const endMs = Date.now() + durationMs;
  while (Date.now() < endMs) {
    await check();
    await sleep(everyMs);
  }
}
