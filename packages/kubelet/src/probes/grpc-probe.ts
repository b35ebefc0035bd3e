// gRPC probes: one call of grpc.health.v1.Health/Check over HTTP/2 without TLS. Its two messages have one field each, so
// they are written and read here instead of by a library.
import { connect, constants } from 'node:http2';
import { formatHostPort } from '@wherry/formats';

export interface HealthAnswer {
  /** Status of the call by gRPC's numbers; 0 is success. */
  readonly code: number;
  readonly message: string;
  /** `HealthCheckResponse.ServingStatus`. */
  readonly serving: number;
}

/** Names of `ServingStatus`. */
export const servingNames: readonly string[] = ['UNKNOWN', 'SERVING', 'NOT_SERVING', 'SERVICE_UNKNOWN'];
const unknownCode = 2;
const answerBytesMax = 64 * 1024;
/** Bytes before each message: whether it is compressed, and its length. */
const prefixBytes = 5;

/** `HealthCheckRequest { service = 1 }`, framed. */
function requestOf(service: string): Buffer {
  const name = Buffer.from(service, 'utf8');
  const length: number[] = [];
  for (let left = name.length; ; left >>>= 7) {
    length.push(left > 0x7f ? (left & 0x7f) | 0x80 : left);
    if (left <= 0x7f) break;
  }
  const message = name.length === 0 ? name : Buffer.concat([Buffer.from([0x0a, ...length]), name]);
  const prefix = Buffer.alloc(prefixBytes);
  prefix.writeUInt32BE(message.length, 1);
  return Buffer.concat([prefix, message]);
}

/** `HealthCheckResponse { status = 1 }`: a number below 128 is one byte; absent it is 0. */
function servingOf(answer: Buffer): number {
  const message = answer.subarray(prefixBytes);
  return message[0] === 0x08 ? (message[1] ?? 0) : 0;
}

/** Percent-encoded, if its server keeps to the rules; what a pod says must never be the kubelet's end. */
function wordsOf(message: string): string {
  try {
    return decodeURIComponent(message);
  } catch {
    return message;
  }
}

/** @throws Error when there is no connection, or the signal aborts */
export function checkHealth(host: string, port: number, service: string, signal: AbortSignal): Promise<HealthAnswer> {
  const session = connect(`http://${formatHostPort(host, port)}`);
  return new Promise<HealthAnswer>((resolve, reject) => {
    const stop = () => reject(signal.reason);
    signal.addEventListener('abort', stop, { once: true });
    session.on('error', reject);
    const stream = session.request({
      [constants.HTTP2_HEADER_METHOD]: 'POST',
      [constants.HTTP2_HEADER_PATH]: '/grpc.health.v1.Health/Check',
      'content-type': 'application/grpc',
      te: 'trailers',
      'user-agent': 'kube-probe/1.35',
    });
    const chunks: Buffer[] = [];
    let size = 0;
    let ending: Record<string, unknown> = {};
    const note = (headers: Record<string, unknown>) => {
      ending = { ...ending, ...headers };
    };
    stream.on('response', note);
    stream.on('trailers', note);
    // A stream without a connection only says that it was given up; its cause says why.
    stream.on('error', (error) => reject(error.cause ?? error));
    stream.on('data', (chunk: Buffer) => {
      size += chunk.length;
      if (size > answerBytesMax) reject(new Error(`the answer is longer than ${answerBytesMax} bytes`));
      else chunks.push(chunk);
    });
    stream.on('end', () => {
      signal.removeEventListener('abort', stop);
      const code = ending['grpc-status'] === undefined ? unknownCode : Number(ending['grpc-status']);
      const message = wordsOf(String(ending['grpc-message'] ?? ''));
      resolve({ code, message, serving: servingOf(Buffer.concat(chunks)) });
    });
    stream.end(requestOf(service));
  }).finally(() => session.destroy());
}
