import { isNotFound } from '@wherry/api';
import type { ApiResponse } from '../../request/exchange.ts';
import { forEachConcurrently } from '../concurrently.ts';
import type { StoredContext } from '../context.ts';
import { parseListOptions } from '../options.ts';
import { listResponse } from '../responses/list-response.ts';
import { removeObject, warnOfOrphans } from './delete.ts';
import { readDeletion } from './delete-options.ts';
import { findEntries, listMetadata } from './read.ts';

export async function deleteCollection(context: StoredContext): Promise<ApiResponse> {
  const deletion = await readDeletion(context);
  warnOfOrphans(context, deletion);
  const found = await findEntries(context, parseListOptions(context.query, false));
  await forEachConcurrently(found.entries, async ({ namespace, name }) => {
    try {
      await removeObject(context, namespace, name, deletion);
    } catch (error) {
      if (!isNotFound(error)) {
        throw error;
      }
    }
  });
  // The response lists the objects as they were before the deletion.
  return listResponse(context, found.entries, listMetadata(found));
}
