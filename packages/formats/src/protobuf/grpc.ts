// gRPC's message framing and status text (grpc/grpc, doc/PROTOCOL-HTTP2.md).
import type { ByteWriter } from './byte-writer.ts';
import { MalformedBytes } from './wire-reader.ts';

/** Each message starts with a flag (1: compressed) and a u32 length. */
const PREFIX_BYTES = 5;

/** A well-formed message that the reader does not accept. */
export class RefusedGrpcMessage extends Error {
  override readonly name = 'RefusedGrpcMessage';
  readonly why: 'compressed' | 'tooLarge';

  constructor(why: 'compressed' | 'tooLarge', text: string) {
    super(text);
    this.why = why;
  }
}

/** Splits the bytes of a call into messages. A message that arrived in one chunk is a view, not a copy. */
export class GrpcMessageReader {
  readonly #bytesMax: number;
  #parts: Buffer[] = [];
  #length = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** Buffered bytes of an incomplete message. */
  get heldBytes(): number {
    return this.#length;
  }

  /**
   * @throws RefusedGrpcMessage
   * @throws MalformedBytes
   */
  push(chunk: Buffer, onMessage: (message: Buffer) => void): void {
    this.#parts.push(chunk);
    this.#length += chunk.length;
    if (this.#length < this.#needed()) {
      return;
    }
    let bytes = this.#parts.length === 1 ? chunk : Buffer.concat(this.#parts, this.#length);
    while (bytes.length >= PREFIX_BYTES) {
      const end = PREFIX_BYTES + this.#readPrefix(bytes);
      if (bytes.length < end) {
        break;
      }
      const message = bytes.subarray(PREFIX_BYTES, end);
      bytes = bytes.subarray(end);
      onMessage(message);
    }
    this.#parts = bytes.length === 0 ? [] : [bytes];
    this.#length = bytes.length;
  }

  /** Bytes needed before the buffered chunks are worth concatenating. */
  #needed(): number {
    const [first] = this.#parts;
    return first === undefined || first.length < PREFIX_BYTES ? PREFIX_BYTES : PREFIX_BYTES + this.#readPrefix(first);
  }

  #readPrefix(bytes: Buffer): number {
    const flag = bytes[0] ?? 0;
    if (flag === 1) {
      throw new RefusedGrpcMessage('compressed', 'compression is not supported');
    }
    if (flag !== 0) {
      throw new MalformedBytes(`message flag ${flag}`);
    }
    const length = bytes.readUInt32BE(1);
    if (length > this.#bytesMax) {
      throw new RefusedGrpcMessage(
        'tooLarge',
        `grpc: received message larger than max (${length} vs. ${this.#bytesMax})`,
      );
    }
    return length;
  }
}

/**
 * Appends one framed message, whose content `write` produces.
 * @returns the size of the content
 */
export function writeGrpcMessage(writer: ByteWriter, write: (writer: ByteWriter) => void): number {
  const start = writer.length;
  writer.u8(0);
  writer.u32(0);
  write(writer);
  const sizeBytes = writer.length - start - PREFIX_BYTES;
  writer.u32At(start + 1, sizeBytes);
  return sizeBytes;
}

/** Percent-encodes `grpc-message`: UTF-8, with "%" and everything but printable ASCII as %XX. */
export function encodeGrpcStatusText(message: string): string {
  if (/^[ -$&-~]*$/.test(message)) {
    return message;
  }
  let encoded = '';
  for (const byte of Buffer.from(message, 'utf8')) {
    const plain = byte >= 0x20 && byte <= 0x7e && byte !== 0x25;
    encoded += plain ? String.fromCharCode(byte) : `%${byte.toString(16).toUpperCase().padStart(2, '0')}`;
  }
  return encoded;
}

/** Decodes `grpc-message`. Invalid percent-encoding is returned as it is, as the protocol requires. */
export function decodeGrpcStatusText(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** gRPC status codes by number, as Go's `codes.Code` prints them. */
export const grpcCodeNames: readonly string[] =
  `OK Canceled Unknown InvalidArgument DeadlineExceeded NotFound AlreadyExists PermissionDenied
  ResourceExhausted FailedPrecondition Aborted OutOfRange Unimplemented Internal Unavailable DataLoss Unauthenticated`.split(
    /\s+/,
  );
