// gRPC probes: one call of grpc.health.v1.Health/Check over HTTP/2 without TLS. Its two messages have one field each, so
// they are written and read here instead of by a library.
import { connect, constants } from 'node:http2';
import {
  ByteReader,
  ByteWriter,
  decodeGrpcStatusText,
  formatHostPort,
  GrpcMessageReader,
  MalformedBytes,
  RefusedGrpcMessage,
  readFields,
  writeGrpcMessage,
} from '@wherry/formats';

export interface HealthAnswer {
  /** Status of the call by gRPC's numbers; 0 is success. */
  readonly code: number;
  readonly message: string;
  /** `HealthCheckResponse.ServingStatus`. */
  readonly serving: number;
}

const UNKNOWN_CODE = 2;
const ANSWER_BYTES_MAX = 64 * 1024;

/** A framed `HealthCheckRequest { service = 1 }`. */
function encodeRequest(service: string): Buffer {
  const writer = new ByteWriter();
  writeGrpcMessage(writer, () => {
    if (service === '') return;
    writer.u8(0x0a);
    writer.string(service);
  });
  return writer.finish();
}

/** The status of a framed `HealthCheckResponse { status = 1 }`; 0 (UNKNOWN) if it is absent or the body is malformed. */
function decodeServingStatus(body: Buffer): number {
  let status = 0;
  try {
    new GrpcMessageReader(ANSWER_BYTES_MAX).push(body, (message) => {
      const reader = new ByteReader(message);
      readFields(reader, (number, wire) => {
        if (number !== 1 || wire !== 0) return false;
        status = reader.varint();
        return true;
      });
    });
  } catch (error) {
    if (!(error instanceof MalformedBytes || error instanceof RefusedGrpcMessage)) throw error;
    return 0;
  }
  return status;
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
      if (size > ANSWER_BYTES_MAX) reject(new Error(`the answer is longer than ${ANSWER_BYTES_MAX} bytes`));
      else chunks.push(chunk);
    });
    stream.on('end', () => {
      signal.removeEventListener('abort', stop);
      const code = ending['grpc-status'] === undefined ? UNKNOWN_CODE : Number(ending['grpc-status']);
      const message = decodeGrpcStatusText(String(ending['grpc-message'] ?? ''));
      resolve({ code, message, serving: decodeServingStatus(Buffer.concat(chunks)) });
    });
    stream.end(encodeRequest(service));
  }).finally(() => session.destroy());
}
