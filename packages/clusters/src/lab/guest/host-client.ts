import { resources } from '@wherry/api';
import { type ApiClient, createClient, readConnection, withTimeout } from '@wherry/client';
import { describeError, Failure } from '@wherry/kubectl/failure';
import type { Context } from '../../context/context.ts';

export const REQUEST_MS_MAX = 10_000;

/** Gives `work` a client of the cluster that a run visits. */
export async function withHostClient<T>(kubeconfig: string, work: (client: ApiClient) => Promise<T>): Promise<T> {
  const client = createClient(readConnection(kubeconfig));
  try {
    return await work(client);
  } finally {
    await client.close();
  }
}

/**
 * The UID of the namespace `default`, which a cluster has for as long as it exists.
 * @throws Failure if the cluster does not answer
 */
export function clusterUid({ clock }: Pick<Context, 'clock'>, kubeconfig: string): Promise<string> {
  return withHostClient(kubeconfig, async (client) => {
    const get = (signal: AbortSignal) => client.get(resources.namespaces, 'default', { signal });
    const { metadata } = await withTimeout(clock, REQUEST_MS_MAX, get).catch((error: unknown) => {
      throw new Failure(`Cannot reach the cluster of ${kubeconfig}: ${describeError(error)}`);
    });
    return metadata.uid;
  });
}
