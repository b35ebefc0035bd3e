import { resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { describeError } from '@wherry/kubectl/failure';
import { hintFor, type NamedCluster } from '@wherry/presets';

export const missingKeyCure = (cluster: NamedCluster): string =>
  `${hintFor(cluster, 'up')} tries the keys that this cluster has had; add any other to its encryption configuration (docs/operate/encryption.md)`;

/** @returns the API server's message on the first Secret that it cannot decrypt; undefined if it can read all */
export async function findUnreadableSecret(client: ApiClient, signal: AbortSignal): Promise<string | undefined> {
  try {
    // No Secret has this label, so none is sent, but each must be read to know.
    await client.list(resources.secrets, { labelSelector: 'wherry.io/no-such-label', signal });
    return undefined;
  } catch (error) {
    const message = describeError(error);
    if (!/unable to transform|decrypt/i.test(message)) throw error;
    return `a Secret cannot be decrypted: ${message}`;
  }
}
