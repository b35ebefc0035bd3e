// Docker multiplexes standard output and error of a container without a terminal: 8 bytes of header (stream number,
// three zeros, length), then the payload.

export type FrameStream = 'stdout' | 'stderr';

export interface Frame {
  readonly stream: FrameStream;
  readonly payload: Buffer;
}

const HEADER_BYTES = 8;
/** Docker's frames have at most 16 KiB for logs and 32 KiB for attach, so a far larger one means a corrupt stream. */
const FRAME_BYTES_MAX = 16 << 20;

/** @throws RangeError on an invalid header */
export async function* frames(chunks: AsyncIterable<Buffer>): AsyncGenerator<Frame> {
  let pending: Buffer = Buffer.alloc(0);
  for await (const chunk of chunks) {
    pending = pending.length === 0 ? chunk : Buffer.concat([pending, chunk]);
    let offset = 0;
    while (pending.length - offset >= HEADER_BYTES) {
      const length = pending.readUInt32BE(offset + 4);
      const kind = pending[offset] ?? 0;
      if (kind > 3 || length > FRAME_BYTES_MAX) {
        throw new RangeError(`Not a Docker stream header: ${kind}, ${length} bytes`);
      }
      const end = offset + HEADER_BYTES + length;
      if (end > pending.length) {
        break;
      }
      yield { stream: kind === 2 ? 'stderr' : 'stdout', payload: pending.subarray(offset + HEADER_BYTES, end) };
      offset = end;
    }
    pending = pending.subarray(offset);
  }
}
