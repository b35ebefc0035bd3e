// The clients parse no list, since hundreds of them share one process with the lab.
import type { ApiResponse } from '@wherry/client';
import type { CrowdClient } from './client.ts';

/** The API server's own limit for a request. */
const TIMEOUT_MS = 60_000;
/** A list's own metadata is at its start, or with upstream's custom resources at its end. */
const EDGE_BYTES = 512;
const beforeItems = /^[^[]*"resourceVersion":"(\d+)"/;
const afterItems = /"resourceVersion":"(\d+)"[^\]]*$/;

export const withQuery = (path: string, query: string): string => `${path}${path.includes('?') ? '&' : '?'}${query}`;

/**
 * @returns the list's resourceVersion
 * @throws as `CrowdClient.call`
 */
export function list(client: CrowdClient, path: string): Promise<string> {
  const { request, isSimulated } = client.crowd;
  const { timeoutMs } = request;
  // client-go tells the server its timeout, which limits the wait in a queue.
  const target = timeoutMs === undefined ? path : withQuery(path, `timeout=${timeoutMs}ms`);
  return client.call({ method: 'GET', path: target }, timeoutMs ?? TIMEOUT_MS, (response) =>
    readVersion(response, isSimulated),
  );
}

async function readVersion({ body }: ApiResponse, mayStopEarly: boolean): Promise<string> {
  let start = '';
  let end = '';
  for await (const chunk of body) {
    if (start.length < EDGE_BYTES) {
      start += Buffer.from(chunk.subarray(0, EDGE_BYTES)).toString();
    }
    if (mayStopEarly && beforeItems.test(start)) {
      break;
    }
    end = (end + Buffer.from(chunk.subarray(-EDGE_BYTES)).toString()).slice(-EDGE_BYTES);
  }
  const [, version] = beforeItems.exec(start) ?? afterItems.exec(end) ?? [];
  if (version === undefined) {
    throw new Error('The response is no list in JSON');
  }
  return version;
}
