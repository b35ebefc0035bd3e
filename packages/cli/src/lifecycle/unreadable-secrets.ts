import { resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { describeError } from '@wherry/kubectl/failure';
import { hintFor, type NamedCluster } from '@wherry/presets';

const PAGE_SIZE = 500;
const METADATA_ONLY = 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1';

export const missingKeyCure = (cluster: NamedCluster): string =>
  `${hintFor(cluster, 'up')} tries the keys that this cluster has had; add any other to its encryption configuration (docs/operate/encryption.md)`;

/** @returns the API server's message on the first Secret that it cannot decrypt; undefined if it can read all */
export async function findUnreadableSecret(client: ApiClient, signal: AbortSignal): Promise<string | undefined> {
  try {
    // While its cache cannot start, the server passes only a page without a selector on to the store.
    const namesOnly = client.withHeaders({ accept: METADATA_ONLY });
    let token: string | undefined;
    do {
      const page = { limit: PAGE_SIZE, ...(token && { continue: token }), signal };
      token = (await namesOnly.list(resources.secrets, page)).metadata?.continue;
    } while (token);
    return undefined;
  } catch (error) {
    const message = describeError(error);
    if (!/unable to transform|decrypt/i.test(message)) {
      throw error;
    }
    return `a Secret cannot be decrypted: ${message}`;
  }
}
