import { isNotFound } from '@wherry/api';
import type { Entry } from '../../cache/entry.ts';
import type { ApiResponse } from '../../request/exchange.ts';
import type { StoredContext } from '../context.ts';
import { parseListOptions } from '../options.ts';
import { listResponse } from '../responses/list-response.ts';
import { readDeletion, removeObject, warnOfOrphans } from './delete.ts';
import { findEntries } from './read.ts';

/** Concurrent deletions per request. */
const WORKERS = 16;

export async function deleteCollection(context: StoredContext): Promise<ApiResponse> {
  const deletion = await readDeletion(context);
  warnOfOrphans(context, deletion);
  const found = await findEntries(context, parseListOptions(context.query, false));
  let next = 0;
  const work = async (): Promise<void> => {
    for (let entry = found.entries[next]; entry !== undefined; entry = found.entries[next]) {
      next += 1;
      await removeOne(entry);
    }
  };
  const removeOne = async ({ namespace, name }: Entry): Promise<void> => {
    try {
      await removeObject(context, namespace, name, deletion);
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
  };
  await Promise.all(Array.from({ length: Math.min(WORKERS, found.entries.length) }, work));
  // The response lists the objects as they were before the deletion.
  return listResponse(context, found.entries, { resourceVersion: String(found.revision) });
}
