import { isNotFound } from '@wherry/api';
import type { Entry } from '../../cache/entry.ts';
import type { ApiResponse } from '../../request/exchange.ts';
import type { StoredRequest } from '../context.ts';
import { parseListOptions } from '../options.ts';
import { listResponse } from '../responses/list-response.ts';
import { readDeletion, removeObject, warnOfOrphans } from './delete.ts';
import { findEntries } from './read.ts';

/** Deletions of one request under way at a time. */
const WORKERS = 16;

export async function deleteCollection(from: StoredRequest): Promise<ApiResponse> {
  const deletion = await readDeletion(from);
  warnOfOrphans(from, deletion);
  const found = await findEntries(from, parseListOptions(from.query, false));
  let next = 0;
  const work = async (): Promise<void> => {
    for (let entry = found.entries[next]; entry !== undefined; entry = found.entries[next]) {
      next += 1;
      await removeOne(entry);
    }
  };
  const removeOne = async ({ namespace, name }: Entry): Promise<void> => {
    try {
      await removeObject(from, namespace, name, deletion);
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
  };
  await Promise.all(Array.from({ length: Math.min(WORKERS, found.entries.length) }, work));
  // As they were before.
  return listResponse(from, found.entries, { resourceVersion: String(found.revision) });
}
