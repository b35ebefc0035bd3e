import { setTimeout as sleep } from 'node:timers/promises';
import { resources } from '@wherry/api';
import type { MeasuredDaemons } from './measured-daemons.ts';

/** A scheduler that writes no Event for so long has dropped the others. */
const QUIET_MS = 3_000;

export async function countEvents({ client }: MeasuredDaemons): Promise<number> {
  const { items, metadata } = await client.list(resources.events, { limit: 1 });
  return items.length + (metadata.remainingItemCount ?? 0);
}

/**
 * Waits until there are `expected` Events or no more come.
 * @returns their number, and when the last was seen
 */
export async function eventsWritten(
  plane: MeasuredDaemons,
  expected: number,
): Promise<{ count: number; atMs: number }> {
  let last = { count: await countEvents(plane), atMs: performance.now() };
  while (last.count < expected && performance.now() - last.atMs < QUIET_MS) {
    await sleep(100);
    const count = await countEvents(plane);
    if (count > last.count) {
      last = { count, atMs: performance.now() };
    }
  }
  return last;
}
