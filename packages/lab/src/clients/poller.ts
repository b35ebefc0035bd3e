import { BackedOffReconnect } from '@wherry/client';
import type { CrowdClient } from './client.ts';
import { list } from './list.ts';

/** Lists at an interval, and after a failure tries again until it has its list. */
export async function runPoller(client: CrowdClient): Promise<void> {
  const { clock, random, signal, request } = client.crowd;
  const reconnect = new BackedOffReconnect(random);
  while (!signal.aborted) {
    const startedMs = clock.monotonicMs();
    try {
      await list(client, request.path);
      client.noteAttempt(true);
      await client.rest(request.everyMs ?? 0);
    } catch (error) {
      client.noteAttempt(false);
      const endedMs = clock.monotonicMs();
      const ending = { during: 'list', error, hasListed: false, hadEvents: false, startedMs, endedMs } as const;
      await client.backOff(request.retryMs ?? reconnect.after(ending).waitMs);
    }
  }
}
