// Where device plugins register: one method over gRPC. Every kubelet has this door from its start, and few have plugins, so
// it does without the library for gRPC, which costs 10 MB and half a second.
import { createServer, type ServerHttp2Stream } from 'node:http2';

/** Flag of compression and length of the message. */
const headerBytes = 5;
const requestBytesMax = 1 << 20;
const unknown = 2;

/** @param register answers a message @returns what closes the door */
export async function openRegistration(
  socketPath: string,
  register: (message: Buffer) => Promise<void>,
): Promise<() => Promise<void>> {
  const server = createServer();
  server.on('stream', (stream, headers) => {
    const answered = headers[':path'] === '/v1beta1.Registration/Register' ? read(stream).then(register) : refuse();
    answered.then(
      () => answer(stream),
      (error: unknown) => answer(stream, error instanceof Error ? error.message : String(error)),
    );
  });
  const sessions = new Set<{ destroy(): void }>();
  server.on('session', (session) => {
    sessions.add(session);
    session.on('close', () => sessions.delete(session));
    // A plugin that is killed breaks its connection off.
    session.on('error', () => session.destroy());
  });
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen(socketPath, resolve);
  });
  return () =>
    new Promise((resolve) => {
      server.close(() => resolve());
      for (const session of sessions) session.destroy();
    });
}

async function refuse(): Promise<never> {
  throw new Error('unknown method');
}

async function read(stream: ServerHttp2Stream): Promise<Buffer> {
  const pieces: Buffer[] = [];
  let bytes = 0;
  for await (const piece of stream as AsyncIterable<Buffer>) {
    bytes += piece.length;
    if (bytes > requestBytesMax) throw new Error('the request is too large');
    pieces.push(piece);
  }
  return Buffer.concat(pieces).subarray(headerBytes);
}

function answer(stream: ServerHttp2Stream, problem?: string): void {
  if (stream.destroyed) return;
  const status =
    problem === undefined
      ? { 'grpc-status': '0' }
      : { 'grpc-status': String(unknown), 'grpc-message': encodeURIComponent(problem) };
  stream.respond({ ':status': 200, 'content-type': 'application/grpc' }, { waitForTrailers: true });
  stream.on('wantTrailers', () => stream.sendTrailers(status));
  stream.end(problem === undefined ? Buffer.alloc(headerBytes) : undefined);
}
