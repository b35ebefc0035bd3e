import { ignoreErrors, isNotFound, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';

/** Deletes the node's ResourceSlices, or those of one driver. */
export async function deleteSlices(client: ApiClient, nodeName: string, signal: AbortSignal, driver?: string) {
  const fieldSelector = `spec.nodeName=${nodeName}${driver === undefined ? '' : `,spec.driver=${driver}`}`;
  await client.deleteCollection(resources.resourceslices, { fieldSelector, signal }).catch(ignoreErrors(isNotFound));
}
