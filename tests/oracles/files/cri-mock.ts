import { once } from 'node:events';
import { chmodSync } from 'node:fs';
import { createServer } from 'node:http2';
import { join } from 'node:path';

/** The fields of a VersionResponse: the version of the API, and the runtime's name, version and API. */
const VERSION_FIELDS = '\x0a\x050.1.0\x12\x01a\x1a\x051.0.0\x22\x051.0.0';

const grpcMessage = (fields: string): Buffer => Buffer.from([0, 0, 0, 0, fields.length, ...Buffer.from(fields)]);

/** A CRI runtime that never becomes ready, so that the kubelet starts no pod and makes no cgroup. */
export async function startRuntime(folder: string): Promise<AsyncDisposable> {
  const server = createServer().on('stream', (stream, { ':path': path = '' }) => {
    stream.on('error', () => stream.destroy());
    const headers = { ':status': 200, 'content-type': 'application/grpc' };
    if (!/\/(Version|ImageFsInfo)$/.test(path)) {
      stream.respond({ ...headers, 'grpc-status': 12 }, { endStream: true });
      return;
    }
    stream.respond(headers, { waitForTrailers: true });
    stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': 0 }));
    stream.end(grpcMessage(path.endsWith('Version') ? VERSION_FIELDS : ''));
  });
  await once(server.listen(join(folder, 'cri.sock')), 'listening');
  chmodSync(join(folder, 'cri.sock'), 0o666);
  return server;
}
