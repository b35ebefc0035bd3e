// The kubelet's read-only port, which has neither TLS nor authentication.
// Upstream: pkg/kubelet/server/server.go, ListenAndServeKubeletReadOnlyServer.
import { createServer, type IncomingMessage } from 'node:http';
import { closerOf, levelOfFailure, listenHost, listenOn } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { checkMethod, urlOf } from './authorize.ts';
import { HttpError } from './http-error.ts';
import { type Answer, answer, PLAIN_TEXT, type Serving, segmentsOf, servedNode, statusOf } from './routes.ts';

/** The first segments of the paths that it serves. */
const readOnlySegments: readonly string[] = ['healthz', 'pods', 'stats', 'metrics', 'statusz'];

/** @returns its port, and a function that closes it */
export async function serveReadOnly(
  serving: Serving,
  address: string,
  port: number,
): Promise<{ readonly port: number; readonly close: () => Promise<void> }> {
  const server = createServer(async (request, response) => {
    const { status, contentType, body } = await answerReadOnly(request, serving);
    response.writeHead(status, { 'content-type': contentType });
    response.end(body);
  });
  const close = closerOf(server);
  const bound = await listenOn(server, { port, host: listenHost(address) }, `${address}:${port}`);
  serving.logger.info({ address, port: bound.port }, 'Starting to listen read-only');
  return { port: bound.port, close };
}

async function answerReadOnly(request: IncomingMessage, serving: Serving): Promise<Answer> {
  try {
    const url = urlOf(request);
    const [segment = ''] = segmentsOf(url);
    if (!readOnlySegments.includes(segment)) {
      throw new HttpError(404, '404 page not found');
    }
    checkMethod(segment, request.method ?? 'GET');
    // Only container logs, which are not served here, would use the signal.
    const node = servedNode(serving, request.socket.localAddress ?? '');
    return await answer(url, node, serving, AbortSignal.abort(), request.headers.accept);
  } catch (error) {
    const status = statusOf(error);
    if (status === 500) {
      serving.logger[levelOfFailure(error)]({ err: error }, 'a request failed');
    }
    return { status, contentType: PLAIN_TEXT, body: messageOf(error) };
  }
}
