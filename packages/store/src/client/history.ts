import { StoreError } from '../schema/errors.ts';
import { TO_THE_END } from '../schema/keys.ts';
import type { StoreClient } from './types.ts';

const CHANGES_MAX = 100_000;

/** All changes below some prefixes in the revisions from `afterRevision` + 1 to `untilRevision`. Values are text. */
interface History {
  readonly afterRevision: number;
  readonly untilRevision: number;
  /** There are later changes. */
  readonly isTruncated?: true;
  readonly changes: readonly {
    readonly key: string;
    readonly revision: number;
    /** Undefined if the key was deleted, as `before` is if it was created. */
    readonly value: string | undefined;
    readonly before: string | undefined;
  }[];
}

/** Replays the store's history up to now. It begins later if the store has compacted it, and ends at 100,000 changes. */
export async function readHistory(
  client: StoreClient,
  prefixes: readonly string[],
  afterRevision: number,
): Promise<History> {
  const { revision: current } = await client.range({ key: '\0' });
  const changes: History['changes'][number][] = [];
  if (afterRevision >= current) {
    return { afterRevision, untilRevision: current, changes };
  }
  // Every revision changes some key, so a watch on all keys shows when it has reached the current one.
  const watch = client.watch({ key: '\0', rangeEnd: TO_THE_END, startRevision: afterRevision + 1, prevKv: true });
  try {
    for await (const { revision: reached, events } of watch) {
      for (const { kind, kv, prevKv } of events) {
        const key = kv.key.toString();
        if (!prefixes.some((prefix) => key.startsWith(prefix))) {
          continue;
        }
        const value = kind === 'put' ? kv.value.toString() : undefined;
        changes.push({ key, revision: kv.modRevision, value, before: prevKv?.value.toString() });
      }
      if (reached >= current) {
        return { afterRevision, untilRevision: reached, changes };
      }
      if (changes.length >= CHANGES_MAX) {
        return { afterRevision, untilRevision: reached, changes, isTruncated: true };
      }
    }
    throw new Error('Cannot read the history: the client was closed');
  } catch (error) {
    const compacted = error instanceof StoreError ? error.compactRevision : undefined;
    if (compacted === undefined || compacted <= afterRevision) {
      throw error;
    }
    return await readHistory(client, prefixes, compacted);
  } finally {
    watch.close();
  }
}
