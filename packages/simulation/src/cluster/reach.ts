import type { ApiClient } from '@wherry/client';
import { type LostNodes, nodePortUrl, type Visit } from '@wherry/lab';
import type { SimulatedCluster } from './cluster.ts';

/**
 * How users reach a Service from outside.
 * @param service `namespace/name`
 * @throws Error if they cannot
 */
export async function reach(
  { nodes }: SimulatedCluster,
  service: string,
  client: ApiClient,
  lost: LostNodes,
): Promise<Visit> {
  const url = await nodePortUrl(client, service, lost);
  const [namespace] = service.split('/');
  if (nodes.machines.some(({ runtime }) => runtime.notes.some(({ pod }) => pod.namespace === namespace))) {
    // Failed requests would look like an outage.
    const note = await nodes.request({ url: url() }).then(
      () => undefined,
      (error: { readonly note?: string }) => error.note,
    );
    if (note !== undefined) {
      throw new Error(note);
    }
  }
  return async (signal) => {
    const response = await nodes.request({ url: url(), signal }).catch(() => undefined);
    nodes.onVisit?.(service, response?.status === 200);
    return response?.status === 200 ? response.body : undefined;
  };
}
