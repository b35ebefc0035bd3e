// Upstream: k8s.io/apimachinery/pkg/runtime/serializer/protobuf/protobuf.go.
import { quote } from '@wherry/api';
import type { Json } from '@wherry/formats';
import { MalformedBytes, WireReader } from '@wherry/formats';
import { MAGIC } from './encode.ts';
import { ProtobufError } from './errors.ts';
import { type Message, messageAt, messageOf } from './messages.ts';
import { readMessage } from './read-message.ts';

/** The kind to assume when a body names none. */
export interface KindName {
  readonly apiVersion: string;
  readonly kind: string;
}

/** A runtime.Unknown: the kind, and the offsets of the object's message. */
interface Envelope extends KindName {
  readonly start: number;
  readonly end: number;
}

/**
 * Decodes an `application/vnd.kubernetes.protobuf` body to its JSON value.
 * @throws ProtobufError
 */
export function decodeProtobuf(body: Buffer, fallback: KindName = { apiVersion: '', kind: '' }): Json {
  const envelope = asProtobufError(() => readEnvelope(body));
  const kind = envelope.kind === '' ? fallback.kind : envelope.kind;
  const apiVersion = envelope.apiVersion === '' ? fallback.apiVersion : envelope.apiVersion;
  const message = messageOf(apiVersion, kind);
  if (message === undefined) {
    const text = `no kind ${quote(kind)} is registered for version ${quote(apiVersion)} in scheme "pkg/api/legacyscheme/scheme.go:30"`;
    throw new ProtobufError(text, { named: { apiVersion, kind } });
  }
  const into: Record<string, Json> = kind === '' ? {} : { kind, apiVersion };
  return asProtobufError(() => decodeMessage(message, body, envelope.start, envelope.end, into), { apiVersion, kind });
}

/** Reports the wire reader's errors as ProtobufError, with the body's kind if that is known. */
function asProtobufError<T>(decode: () => T, named?: KindName): T {
  try {
    return decode();
  } catch (cause) {
    throw cause instanceof MalformedBytes ? new ProtobufError(cause.message, { cause, named }) : cause;
  }
}

/**
 * A message without the envelope.
 * @throws MalformedBytes
 */
export function decodeMessage(
  message: Message,
  bytes: Buffer,
  start = 0,
  end = bytes.length,
  into: Record<string, Json> = {},
): Json {
  return readMessage(new WireReader(bytes, start), messageAt(message.line), end, into, 0);
}

function readEnvelope(body: Buffer): Envelope {
  if (body.length === 0) {
    throw new ProtobufError('empty data');
  }
  if (body.length < MAGIC.length || body.compare(MAGIC, 0, MAGIC.length, 0, MAGIC.length) !== 0) {
    throw new ProtobufError('provided data does not appear to be a protobuf message, expected prefix [107 56 115 0]');
  }
  if (body.length === MAGIC.length) {
    throw new ProtobufError('empty body');
  }
  let named: KindName = { apiVersion: '', kind: '' };
  let start = 0;
  let end = 0;
  const reader = new WireReader(body, MAGIC.length);
  while (reader.at < body.length) {
    reader.next(body.length);
    if (reader.field === 1 && reader.wire === 2) {
      named = readKindName(reader, reader.open(body.length));
    } else if (reader.field === 2 && reader.wire === 2) {
      end = reader.open(body.length);
      start = reader.at;
      reader.at = end;
    } else {
      reader.skip(body.length);
    }
  }
  return { ...named, start, end };
}

function readKindName(reader: WireReader, end: number): KindName {
  let apiVersion = '';
  let kind = '';
  while (reader.at < end) {
    reader.next(end);
    if (reader.wire === 2 && reader.field === 1) {
      apiVersion = reader.string(end);
    } else if (reader.wire === 2 && reader.field === 2) {
      kind = reader.string(end);
    } else {
      reader.skip(end);
    }
  }
  return { apiVersion, kind };
}
