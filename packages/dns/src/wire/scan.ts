/** The offsets of a message's parts. They are enough to forward, age and truncate it without decoding record data. */
export interface Scanned {
  readonly id: number;
  readonly flags: number;
  /** The end of the question section; 12 when it is empty. */
  readonly questionEnd: number;
  readonly question: ScannedQuestion | undefined;
  readonly records: readonly ScannedRecord[];
}

export interface ScannedQuestion {
  /** The labels keep the letter case that the client sent. */
  readonly labels: readonly string[];
  readonly type: number;
  readonly class: number;
}

export interface ScannedRecord {
  readonly section: 'answer' | 'authority' | 'additional';
  readonly start: number;
  readonly type: number;
  /** In an OPT record, this field holds the sender's UDP size limit. */
  readonly class: number;
  readonly ttlOffset: number;
  readonly ttl: number;
  readonly dataStart: number;
  readonly end: number;
}

export const HEADER_BYTES = 12;
const SECTIONS = ['answer', 'authority', 'additional'] as const;
const NAME_BYTES_MAX = 255;

class Malformed extends Error {}

/** @returns undefined when the message is malformed or has more than one question */
export function scanMessage(bytes: Buffer): Scanned | undefined {
  try {
    return scan(bytes);
  } catch (error) {
    // Reading past the end of the buffer throws a RangeError, which means that the message is cut short.
    if (error instanceof Malformed || error instanceof RangeError) {
      return undefined;
    }
    throw error;
  }
}

function scan(bytes: Buffer): Scanned {
  const questions = bytes.readUInt16BE(4);
  if (questions > 1) {
    throw new Malformed();
  }
  let offset = HEADER_BYTES;
  let question: ScannedQuestion | undefined;
  if (questions === 1) {
    const { labels, end, isCompressed } = readName(bytes, offset);
    // A pointer in the question has nothing to refer to, and would be wrong when the question is copied to a response.
    if (isCompressed) {
      throw new Malformed();
    }
    question = { labels, type: bytes.readUInt16BE(end), class: bytes.readUInt16BE(end + 2) };
    offset = end + 4;
  }
  const questionEnd = offset;
  const records: ScannedRecord[] = [];
  SECTIONS.forEach((section, index) => {
    for (let left = bytes.readUInt16BE(6 + 2 * index); left > 0; left--) {
      const record = readRecord(bytes, offset, section);
      records.push(record);
      offset = record.end;
    }
  });
  return { id: bytes.readUInt16BE(0), flags: bytes.readUInt16BE(2), questionEnd, question, records };
}

function readRecord(bytes: Buffer, start: number, section: ScannedRecord['section']): ScannedRecord {
  const { end: nameEnd } = readName(bytes, start);
  const dataStart = nameEnd + 10;
  const end = dataStart + bytes.readUInt16BE(nameEnd + 8);
  if (end > bytes.length) {
    throw new Malformed();
  }
  return {
    section,
    start,
    type: bytes.readUInt16BE(nameEnd),
    class: bytes.readUInt16BE(nameEnd + 2),
    ttlOffset: nameEnd + 4,
    ttl: bytes.readUInt32BE(nameEnd + 4),
    dataStart,
    end,
  };
}

interface ScannedName {
  readonly labels: readonly string[];
  readonly end: number;
  readonly isCompressed: boolean;
}

/** Reads a name up to its end or its first compression pointer, which is not followed. */
function readName(bytes: Buffer, start: number): ScannedName {
  const labels: string[] = [];
  for (let offset = start; ;) {
    const length = bytes.readUInt8(offset);
    if (length === 0) {
      return { labels, end: offset + 1, isCompressed: false };
    }
    if (length >= 0xc0) {
      bytes.readUInt8(offset + 1);
      return { labels, end: offset + 2, isCompressed: true };
    }
    const end = offset + 1 + length;
    if (length > 63 || end > bytes.length || end - start >= NAME_BYTES_MAX) {
      throw new Malformed();
    }
    labels.push(bytes.toString('latin1', offset + 1, end));
    offset = end;
  }
}
