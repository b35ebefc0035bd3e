import { connect } from 'node:net';
import { shortSocketPath } from '@wherry/daemon';

const ANSWER_MS_MAX = 10_000;

/**
 * Whether an endpoint is a CRI runtime. A Docker engine answers HTTP/1, and a gRPC server begins with an HTTP/2 frame.
 * CRI-O answers HTTP/1 too, but does not know Docker's path.
 * @throws when nothing listens there
 */
export async function speaksCri(endpoint: string): Promise<boolean> {
  if (!endpoint.startsWith('unix://') && !endpoint.startsWith('/')) {
    return false;
  }
  using short = shortSocketPath(endpoint.replace(/^unix:\/\//, ''));
  const socket = connect({ path: short.path, signal: AbortSignal.timeout(ANSWER_MS_MAX) });
  socket.write('GET /_ping HTTP/1.0\r\n\r\n');
  for await (const chunk of socket as AsyncIterable<Buffer>) {
    const [protocol = '', status] = chunk.toString('latin1').split(' ');
    return !protocol.startsWith('HTTP/') || status === '404';
  }
  throw new Error(`${endpoint} closed the connection without an answer`);
}
