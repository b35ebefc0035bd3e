// Splits Docker's timestamped log stream into pieces, and joins them into the log that upstream's kubelet would return.
import { frames } from './frames.ts';

/** A line, or a part of a long one. */
export interface LogPiece {
  readonly stream: string;
  /** Includes the trailing space. Empty for a message from the engine itself. */
  readonly timestamp: string;
  readonly content: Buffer;
}

/** Whether the container's output ended with this piece, in the middle of a line; undefined if that is unknown. */
export type UnterminatedCheck = (piece: LogPiece) => Promise<boolean | undefined>;

const PIECE_BYTES_MAX = 16 << 10;
/** An engine may give its own time zone. */
const timestampBytesMax = '2006-01-02T15:04:05.000000000+01:00 '.length;
const timestampPattern = String.raw`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{9}(?:Z|[+-]\d\d:\d\d) `;
const timestampFirst = new RegExp(`^${timestampPattern}`);
const timestampAfterReturn = new RegExp(`(?<=\r)${timestampPattern}`);
const NEWLINE = 0x0a;

function pieceOf(stream: string, bytes: Buffer): LogPiece {
  const timestamp = timestampFirst.exec(bytes.toString('latin1', 0, timestampBytesMax))?.[0] ?? '';
  return { stream, timestamp, content: bytes.subarray(timestamp.length) };
}

export async function* logPieces(chunks: AsyncIterable<Buffer>, tty: boolean): AsyncGenerator<LogPiece> {
  if (tty) {
    yield* terminalPieces(chunks);
  } else {
    for await (const { stream, payload } of frames(chunks)) {
      yield pieceOf(stream, payload);
    }
  }
}

/** The log of a terminal has no frames. */
async function* terminalPieces(chunks: AsyncIterable<Buffer>): AsyncGenerator<LogPiece> {
  let pending: Buffer = Buffer.alloc(0);
  let last: Buffer | undefined;
  for await (const chunk of chunks) {
    pending = Buffer.concat([pending, chunk]);
    for (;;) {
      const piece = pieceOf('stdout', pending);
      const length = terminalPieceLength(piece.content, last);
      if (length === undefined) {
        break;
      }
      last = piece.content.subarray(0, length);
      yield { ...piece, content: last };
      pending = piece.content.subarray(length);
    }
  }
  if (pending.length > 0) {
    yield pieceOf('stdout', pending);
  }
}

/**
 * Undefined until the piece is complete.
 * @param last content of the previous piece
 */
function terminalPieceLength(content: Buffer, last: Buffer | undefined): number | undefined {
  const lineBytes = content.subarray(0, PIECE_BYTES_MAX).indexOf(NEWLINE) + 1;
  if (last?.at(-1) !== NEWLINE) {
    // The last piece of a long line may lack its newline: then the next timestamp follows the carriage return.
    const text = content.toString('latin1', 0, lineBytes || PIECE_BYTES_MAX + timestampBytesMax);
    if (last?.length === PIECE_BYTES_MAX && last.at(-1) === 0x0d && timestampFirst.test(text)) {
      return 0;
    }
    const next = text.search(timestampAfterReturn);
    if (next >= 0) {
      return next;
    }
  }
  if (lineBytes > 0) {
    return lineBytes;
  }
  return content.length >= PIECE_BYTES_MAX + timestampBytesMax ? PIECE_BYTES_MAX : undefined;
}

/** The log with one timestamp for each line, or with none. */
export async function* logText(
  pieces: AsyncIterable<LogPiece>,
  withTimestamps: boolean,
  isUnterminated: UnterminatedCheck,
): AsyncGenerator<Buffer> {
  let isLineStart = true;
  const inLongLine = new Set<string>();
  for await (const piece of pieces) {
    const { stream, timestamp, content } = piece;
    const continues = inLongLine.delete(stream);
    let bytes = content;
    if (timestamp !== '' && content.at(-1) !== NEWLINE) {
      if (content.length >= PIECE_BYTES_MAX) {
        inLongLine.add(stream);
      }
      // Docker 20.10's driver `local` gives the last piece of a long line without its newline.
      else if (!((await isUnterminated(piece)) ?? !continues)) {
        bytes = Buffer.concat([content, Buffer.of(NEWLINE)]);
      }
    }
    yield withTimestamps && isLineStart ? Buffer.concat([Buffer.from(timestamp), bytes]) : bytes;
    isLineStart = bytes.at(-1) === NEWLINE;
  }
}
