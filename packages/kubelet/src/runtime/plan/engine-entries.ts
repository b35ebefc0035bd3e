// Converts the file of Docker's log driver `local` to CRI's format: "<time> <stdout|stderr> <P|F> <content>", where P
// marks a part of a line. Each entry of that file is a protobuf message (moby's logdriver.LogEntry) between two copies
// of its length.
import { ByteReader, MalformedBytes, readFields } from '@wherry/formats';

const LENGTH_BYTES = 4;
/** The engine splits lines at 16 KiB. */
const ENTRY_BYTES_MAX = 64 << 10;
const fields = { source: 1, timeNanos: 2, line: 3, partial: 4, partialMetadata: 5 };
const LAST_PART_FIELD = 1;

export interface CriLine {
  /** The time has nine decimals and is in UTC, so that times compare as text. */
  readonly time: string;
  /** The whole line, with one character for each byte. */
  readonly text: string;
  /** What the container wrote, in the same encoding. */
  readonly output: string;
}

/**
 * The lines of the whole entries at the start of `bytes`, and their size there.
 * @throws MalformedBytes
 */
export function criLines(bytes: Buffer): { readonly lines: readonly CriLine[]; readonly usedBytes: number } {
  const ends = entryEnds(bytes);
  const lines = ends.map((end, i) =>
    criLine(new ByteReader(bytes, (ends[i - 1] ?? 0) + LENGTH_BYTES, end - LENGTH_BYTES)),
  );
  return { lines, usedBytes: ends.at(-1) ?? 0 };
}

/**
 * Where each of the whole entries at the start of `bytes` ends.
 * @throws MalformedBytes
 */
export function entryEnds(bytes: Buffer): readonly number[] {
  const ends: number[] = [];
  let at = 0;
  while (at + LENGTH_BYTES <= bytes.length) {
    const length = bytes.readUInt32BE(at);
    if (length === 0 || length > ENTRY_BYTES_MAX) {
      // The lines before the damage come first.
      if (at > 0) {
        break;
      }
      throw new MalformedBytes(`An entry of the engine's log has ${length} bytes`);
    }
    at += length + 2 * LENGTH_BYTES;
    if (at <= bytes.length) {
      ends.push(at);
    }
  }
  return ends;
}

function criLine(entry: ByteReader): CriLine {
  let stream = 'stdout';
  let nanos = 0n;
  let content = '';
  let isPart = false;
  let isLastPart = false;
  readFields(entry, (field) => {
    if (field === fields.source) {
      stream = entry.sizedLatin1();
    } else if (field === fields.timeNanos) {
      nanos = BigInt(entry.wide());
    } else if (field === fields.line) {
      content = entry.sizedLatin1();
    } else if (field === fields.partial) {
      isPart = entry.varint() !== 0;
    } else if (field === fields.partialMetadata) {
      isLastPart = marksLastPart(entry.part());
    } else {
      return false;
    }
    return true;
  });
  const seconds = new Date(Number(nanos / 1_000_000n)).toISOString().slice(0, 'YYYY-MM-DDTHH:MM:SS'.length);
  const time = `${seconds}.${String(nanos % 1_000_000_000n).padStart(9, '0')}Z`;
  if (isPart && !isLastPart) {
    return { time, text: `${time} ${stream} P ${content}\n`, output: content };
  }
  // As containerd does, a carriage return counts as part of the line's end.
  return { time, text: `${time} ${stream} F ${content.replace(/\r$/, '')}\n`, output: `${content}\n` };
}

function marksLastPart(metadata: ByteReader): boolean {
  let isLast = false;
  readFields(metadata, (field) => {
    if (field !== LAST_PART_FIELD) {
      return false;
    }
    isLast = metadata.varint() !== 0;
    return true;
  });
  return isLast;
}
