// Reads static pods from --manifest-url. Upstream: pkg/kubelet/config/http.go.
import { readYaml } from '@wherry/client';
import { readAtMost } from '@wherry/daemon';
import { isList, isObject, type Json } from '@wherry/formats';

export const MANIFEST_BYTES_MAX = 10 << 20;
const RESPONSE_MS_MAX = 10_000;

/**
 * @returns the manifest of the Pod, or those of the PodList; none for an empty response
 * @throws Error if the request fails, or the response is not YAML
 */
export async function fetchManifests(url: string, signal: AbortSignal): Promise<readonly Json[]> {
  const response = await fetch(url, { signal: AbortSignal.any([signal, AbortSignal.timeout(RESPONSE_MS_MAX)]) });
  const tooLong = `the read limit of ${MANIFEST_BYTES_MAX} bytes is reached`;
  const bytes = response.body === null ? Buffer.alloc(0) : await readAtMost(response.body, MANIFEST_BYTES_MAX, tooLong);
  if (response.status !== 200) throw new Error(`${url}: ${response.status} ${response.statusText}`);
  if (bytes.length === 0) return [];
  const document = (readYaml(bytes).value ?? null) as Json;
  if (document === null || !isObject(document) || document['kind'] !== 'PodList') return [document];
  const items = document['items'] ?? [];
  if (!isList(items)) throw new Error(`${url}: the items of the PodList are not a list`);
  return items.map((item) => (item !== null && isObject(item) ? { apiVersion: 'v1', kind: 'Pod', ...item } : item));
}
