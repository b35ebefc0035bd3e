// The gRPC server on which device plugins register. Every kubelet runs it and few have plugins, so its one method is
// served with node:http2: the gRPC library would add to every start.

import { createServer, type ServerHttp2Stream } from 'node:http2';
import { closerOf, listenOn, readAtMost } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';

/** The gRPC message prefix: compression flag and length. */
const HEADER_BYTES = 5;
const REQUEST_BYTES_MAX = 1 << 20;
const GRPC_STATUS_UNKNOWN = 2;

/**
 * @param register handles a RegisterRequest
 * @returns a function that closes the server
 */
export async function serveRegistration(
  socketPath: string,
  register: (message: Buffer) => Promise<void>,
): Promise<() => Promise<void>> {
  const server = createServer();
  server.on('stream', (stream: ServerHttp2Stream, headers) => {
    const answered = headers[':path'] === '/v1beta1.Registration/Register' ? read(stream).then(register) : refuse();
    answered.then(
      () => respond(stream),
      (error: unknown) => respond(stream, messageOf(error)),
    );
  });
  // A plugin that is killed resets its connection.
  server.on('session', (session) => session.on('error', () => session.destroy()));
  const close = closerOf(server);
  await listenOn(server, { path: socketPath });
  return close;
}

async function refuse(): Promise<never> {
  throw new Error('unknown method');
}

async function read(stream: ServerHttp2Stream): Promise<Buffer> {
  return (await readAtMost(stream, REQUEST_BYTES_MAX, 'the request is too large')).subarray(HEADER_BYTES);
}

function respond(stream: ServerHttp2Stream, problem?: string): void {
  if (stream.destroyed) {
    return;
  }
  const status =
    problem === undefined
      ? { 'grpc-status': '0' }
      : { 'grpc-status': String(GRPC_STATUS_UNKNOWN), 'grpc-message': encodeURIComponent(problem) };
  stream.respond({ ':status': 200, 'content-type': 'application/grpc' }, { waitForTrailers: true });
  stream.on('wantTrailers', () => stream.sendTrailers(status));
  stream.end(problem === undefined ? Buffer.alloc(HEADER_BYTES) : undefined);
}
