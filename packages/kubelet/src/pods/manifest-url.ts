// Reads static pods from --manifest-url. Upstream: pkg/kubelet/config/http.go.
import { once } from 'node:events';
import { get as httpGet, type IncomingMessage } from 'node:http';
import { get as httpsGet } from 'node:https';
import { parseTypedFile } from '@wherry/client';
import { readAtMost, TlsAgent, TlsClient } from '@wherry/daemon';
import { isList, isObject, type Json } from '@wherry/formats';

export const MANIFEST_BYTES_MAX = 10 << 20;
const RESPONSE_MS_MAX = 10_000;
/** Go's http.Client has the same limit. */
const REDIRECTS_MAX = 10;

/**
 * @returns the manifest of the Pod, or those of the PodList; none for an empty response
 * @throws Error if the request fails, or the response is not YAML
 */
export async function fetchManifests(url: string, signal: AbortSignal): Promise<readonly Json[]> {
  const response = await get(new URL(url), AbortSignal.any([signal, AbortSignal.timeout(RESPONSE_MS_MAX)]));
  const tooLong = `the read limit of ${MANIFEST_BYTES_MAX} bytes is reached`;
  const bytes = await readAtMost(response, MANIFEST_BYTES_MAX, tooLong);
  if (response.statusCode !== 200) {
    throw new Error(`${url}: ${response.statusCode} ${response.statusMessage}`);
  }
  if (bytes.length === 0) {
    return [];
  }
  const document = (parseTypedFile(bytes).value ?? null) as Json;
  if (document === null || !isObject(document) || document['kind'] !== 'PodList') {
    return [document];
  }
  const items = document['items'] ?? [];
  if (!isList(items)) {
    throw new Error(`${url}: the items of the PodList are not a list`);
  }
  return items.map((item) => (item !== null && isObject(item) ? { apiVersion: 'v1', kind: 'Pod', ...item } : item));
}

/** `fetch` would have Node's settings for TLS instead of Go's. */
async function get(url: URL, signal: AbortSignal, redirects = 0): Promise<IncomingMessage> {
  const sent =
    url.protocol === 'https:'
      ? httpsGet(url, { signal, agent: new TlsAgent(new TlsClient({})) })
      : httpGet(url, { signal, agent: false });
  const [response] = (await once(sent, 'response')) as [IncomingMessage];
  sent.on('error', (error) => response.destroy(error));
  const { location } = response.headers;
  if (location === undefined || ![301, 302, 303, 307, 308].includes(response.statusCode ?? 0)) {
    return response;
  }
  response.destroy();
  if (redirects + 1 >= REDIRECTS_MAX) {
    throw new Error(`${url}: stopped after ${REDIRECTS_MAX} redirects`);
  }
  return get(new URL(location, url), signal, redirects + 1);
}
