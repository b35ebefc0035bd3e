// Sends the HTTP requests of probes and lifecycle hooks. As upstream, connections are not reused and certificates are
// not verified.
// Upstream: pkg/probe/http/http.go.

import { once } from 'node:events';
import { connect, isIP, type Socket } from 'node:net';
import { addAbortSignal } from 'node:stream';
import { connect as connectTls } from 'node:tls';
import { quote } from '@wherry/api';
import { connectionMessage, HEADERS_TIMEOUT, tlsDefaults } from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';
import { MalformedResponse, type ResponseHead, ResponseReader } from './http-response.ts';
import { type HttpRequest, type HttpResponse, redirected, requestText, requestUrl } from './plan/http-request.ts';

const REQUESTS_MAX = 10;
const redirects: readonly number[] = [301, 302, 303, 307, 308];
function headErrorMessage(error: unknown, { host, port }: HttpRequest, socket: Socket | undefined): string {
  if (error instanceof MalformedResponse) {
    return `net/http: HTTP/1.x transport connection broken: ${error.message}`;
  }
  const message = connectionMessage(error);
  if (socket === undefined || !(error instanceof Error && 'syscall' in error)) {
    return message;
  }
  return `${error.syscall === 'read' ? 'read' : 'dial'} tcp ${formatHostPort(host, port)}: ${message}`;
}

function open({ scheme, host, port }: HttpRequest): Socket {
  if (scheme !== 'https') {
    return connect({ host, port });
  }
  const name = isIP(host) === 0 && { servername: host };
  return connectTls({ host, port, rejectUnauthorized: false, ...tlsDefaults(), ...name });
}

async function readBody(reader: ResponseReader, head: ResponseHead, signal: AbortSignal): Promise<HttpResponse> {
  try {
    return { status: head.status, body: await reader.body(head) };
  } catch (error) {
    const timedOut = 'context deadline exceeded (Client.Timeout or context cancellation while reading body)';
    return { status: head.status, body: '', bodyError: signal.aborted ? timedOut : connectionMessage(error) };
  }
}

/**
 * A GET that follows redirects on the same host. A redirect to another host is returned as the response.
 * @throws Error with upstream's message when there is no response
 */
export async function httpGet(first: HttpRequest, signal: AbortSignal): Promise<HttpResponse> {
  let request = first;
  for (let count = 1; ; count++) {
    let socket: Socket | undefined;
    let shownUrl = requestUrl(request);
    try {
      const text = requestText(request);
      socket = addAbortSignal(signal, open(request));
      await once(socket, request.scheme === 'https' ? 'secureConnect' : 'connect');
      socket.write(text);
      const reader = new ResponseReader(socket);
      const head = await reader.head();
      const location = redirects.includes(head.status) ? head.location : undefined;
      const next = location === undefined ? undefined : redirected(first, request, location);
      if (next === undefined) {
        return await readBody(reader, head, signal);
      }
      shownUrl = location ?? shownUrl;
      if (count >= REQUESTS_MAX) {
        throw new Error(`stopped after ${REQUESTS_MAX} redirects`);
      }
      request = next;
    } catch (cause) {
      const reason = signal.aborted ? HEADERS_TIMEOUT : headErrorMessage(cause, request, socket);
      throw new Error(`Get ${quote(shownUrl)}: ${reason}`, { cause });
    } finally {
      socket?.destroy();
    }
  }
}
