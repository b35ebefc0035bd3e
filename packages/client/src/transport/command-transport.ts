import type { ClientRequest, IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { isClosedByPeer, TlsAgent, TlsClient } from '@wherry/daemon';
import { HEADER_BYTES_MAX } from '@wherry/formats';
import {
  type ApiRequest,
  type ApiResponse,
  CONNECT_TIMEOUT_MS,
  connectionError,
  HEADERS_TIMEOUT_MS,
  readBody,
  type Transport,
  WholeBody,
} from './transport.ts';
import {
  CONNECTIONS_MAX,
  headersOf,
  KEEP_ALIVE_MS,
  type ServerConnection,
  splitServer,
  undiciTransport,
} from './undici-transport.ts';

/**
 * The transport of a command that makes few requests. Loading undici and compiling its parser costs more than those
 * requests, so plain GETs use node:https until some other request has loaded it.
 */
export function commandTransport(connection: ServerConnection): Transport {
  if (!connection.server.startsWith('https:') || connection.proxyUrl !== undefined) {
    return undiciTransport(connection);
  }
  // The first requests, those of discovery, share one connection: a second handshake would cost more than waiting.
  const limits = { keepAlive: true, maxSockets: 1, timeout: KEEP_ALIVE_MS, maxCachedSessions: 0 };
  const agent = new TlsAgent(new TlsClient(connection), limits);
  let general: Transport | undefined;
  let isClosed = false;
  return {
    async request(request) {
      if (isClosed) {
        throw new Error('The client is closed');
      }
      if (general === undefined && request.method === 'GET' && request.whole === true) {
        return getWhole(agent, connection, request);
      }
      general ??= undiciTransport(connection);
      return general.request(request);
    },
    async close() {
      isClosed = true;
      agent.destroy();
      await general?.close();
    },
  };
}

function getWhole(agent: TlsAgent, connection: ServerConnection, request: ApiRequest): Promise<ApiResponse> {
  const { signal } = request;
  signal?.throwIfAborted();
  const { origin, prefix } = splitServer(connection.server);
  const sent = httpsRequest(origin, {
    agent,
    path: prefix + request.path,
    headers: { ...headersOf(connection), ...request.headers },
    maxHeaderSize: HEADER_BYTES_MAX,
    timeout: CONNECT_TIMEOUT_MS,
  });
  const { promise, resolve, reject } = Promise.withResolvers<ApiResponse>();
  const fail = (error: unknown): void => {
    reject(error);
    sent.destroy();
  };
  const abort = (): void => fail(signal?.reason);
  signal?.addEventListener('abort', abort);
  limitWaiting(sent, fail);
  let isAnswered = false;
  sent.on('error', (error) => {
    // The server may close a kept connection just as it is used again. Each retry uses up one of them.
    const isStale = sent.reusedSocket && !isAnswered && isClosedByPeer(error) && signal?.aborted !== true;
    if (isStale) {
      resolve(getWhole(agent, connection, request));
    } else {
      fail(error);
    }
  });
  sent.on('response', (response) => {
    isAnswered = true;
    agent.maxSockets = CONNECTIONS_MAX;
    readWhole(response).then(resolve, fail);
  });
  sent.end();
  return promise.finally(() => signal?.removeEventListener('abort', abort));
}

/** Once there is a connection, the server may take longer. */
function limitWaiting(sent: ClientRequest, fail: (error: Error) => void): void {
  let problem = `No connection in ${CONNECT_TIMEOUT_MS} ms`;
  const connected = (): void => {
    problem = `No response in ${HEADERS_TIMEOUT_MS} ms`;
    sent.setTimeout(HEADERS_TIMEOUT_MS);
  };
  sent.on('socket', (socket) => {
    if (socket.connecting) {
      socket.once('secureConnect', connected);
    } else {
      connected();
    }
  });
  sent.on('timeout', () => fail(connectionError('ETIMEDOUT', problem)));
}

async function readWhole(response: IncomingMessage): Promise<ApiResponse> {
  const streamed = { status: response.statusCode ?? 0, headers: response.headers, body: response };
  return { ...streamed, body: new WholeBody(await readBody(streamed)) };
}
