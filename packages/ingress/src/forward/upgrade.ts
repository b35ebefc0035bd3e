import { request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { type Duplex, pipeline } from 'node:stream';
import { tlsDefaults } from '@wherry/daemon';
import { responseHead } from '@wherry/formats';
import type { Message } from './forward.ts';
import { HEAD_BYTES_MAX, responseHeaders } from './headers.ts';

const ANSWER_MS_MAX = 10_000;

/**
 * Proxies an Upgrade request (WebSocket). If the endpoint switches protocols, the two sockets are piped together.
 * @returns the endpoint's status
 * @throws when the endpoint cannot be reached; nothing was sent to the client then
 */
export function forwardUpgrade(
  origin: string,
  request: IncomingMessage,
  { url, headers, responseChanges }: Omit<Message, 'limit'>,
  client: Duplex,
  head: Buffer,
): Promise<number> {
  const writeHead = ({ statusCode, statusMessage, headersDistinct }: IncomingMessage, more: Record<string, string>) =>
    client.write(
      responseHead(`${statusCode} ${statusMessage}`, { ...responseHeaders(headersDistinct, responseChanges), ...more }),
    );
  return new Promise((resolve, reject) => {
    const send = origin.startsWith('https:') ? httpsRequest : httpRequest;
    const upgradeHeaders = ['connection', 'Upgrade', 'upgrade', request.headers.upgrade ?? ''];
    const outgoing = send(origin, {
      // In a URL, dot segments would be resolved, after the route was chosen by the path as it was sent.
      path: url,
      maxHeaderSize: HEAD_BYTES_MAX,
      method: request.method,
      headers: [...headers, ...upgradeHeaders],
      agent: false,
      rejectUnauthorized: false,
      ...tlsDefaults(),
      timeout: ANSWER_MS_MAX,
    });
    // 0 lifts Node's limit on the number of headers.
    outgoing.maxHeadersCount = 0;
    outgoing.once('timeout', () => outgoing.destroy(new Error(`no answer in ${ANSWER_MS_MAX} ms`)));
    outgoing.once('error', reject);
    client.once('close', () => outgoing.destroy());
    outgoing.once('upgrade', (response, endpoint, endpointHead) => {
      endpoint.setTimeout(0);
      const agreed = { connection: 'Upgrade', upgrade: response.headers.upgrade ?? '' };
      writeHead(response, agreed);
      if (endpointHead.length > 0) {
        client.write(endpointHead);
      }
      if (head.length > 0) {
        endpoint.write(head);
      }
      join(client, endpoint);
      resolve(101);
    });
    outgoing.once('response', (response) => {
      // The endpoint declined the upgrade. Its response is relayed, and the connection is closed after it.
      outgoing.setTimeout(0);
      writeHead(response, { connection: 'close' });
      // On an error, `pipeline` destroys the client's socket too.
      pipeline(response, client, () => undefined);
      resolve(response.statusCode ?? 502);
    });
    outgoing.end();
  });
}

function join(left: Duplex, right: Duplex): void {
  for (const [from, to] of [
    [left, right],
    [right, left],
  ] as const) {
    from.on('error', () => to.destroy());
    from.once('close', () => to.destroy());
    from.pipe(to);
  }
}
