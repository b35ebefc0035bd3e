import { ReverseWriter, varintLength } from '@wherry/formats';
import type { Fields } from '../../managedfields/values.ts';
import { clearPlans, planOf } from './encode-plan.ts';
import { type Message, messageOf } from './messages.ts';
import { writeMessage } from './write-message.ts';

/** The prefix of every Kubernetes protobuf body; a runtime.Unknown message follows it. */
export const MAGIC = Buffer.from([0x6b, 0x38, 0x73, 0x00]);

/** One writer is shared, because encoding is synchronous and leaves it empty. */
const writer = new ReverseWriter();

/**
 * An object's message without the envelope, as it appears in a list.
 * @throws EncodeError when a value does not match its field's type
 */
export function encodeMessage(message: Message, value: object): Buffer {
  return encodeWith(() => writeMessage(writer, planOf(message.line), value as Fields));
}

/**
 * An object with its envelope.
 * @throws NotEncodable for a kind without a protobuf encoding, EncodeError
 */
export function encodeObject(value: object): Buffer {
  const { apiVersion = '', kind = '' } = value as { apiVersion?: string; kind?: string };
  return encodeBody(encodableMessage(apiVersion, kind), apiVersion, kind, value);
}

/**
 * A value with the envelope of the given kind.
 * @throws EncodeError
 */
export function encodeBody(message: Message, apiVersion: string, kind: string, value: object): Buffer {
  return encodeWith(() => {
    writer.raw(ENVELOPE_END);
    const before = writer.size;
    writeMessage(writer, planOf(message.line), value as Fields);
    writeEnvelopeStart(writer, apiVersion, kind, writer.size - before);
  });
}

/** The kind has no protobuf encoding. The message is upstream's, which names a Go type such as `v1.Table`. */
export class NotEncodable extends Error {
  override readonly name = 'NotEncodable';
}

/** @throws NotEncodable */
export function encodableMessage(apiVersion: string, kind: string): Message {
  const message = messageOf(apiVersion, kind);
  if (message === undefined) {
    const version = apiVersion.slice(apiVersion.indexOf('/') + 1);
    throw new NotEncodable(
      `object *${version}.${kind} does not implement the protobuf marshalling interface and cannot be encoded to a protobuf message`,
    );
  }
  return message;
}

/** The part of the envelope before a message of `length` bytes. */
export function envelopeStart(apiVersion: string, kind: string, length: number): Buffer {
  return encodeWith(() => writeEnvelopeStart(writer, apiVersion, kind, length));
}

/** The part of the envelope after the message: empty contentEncoding and contentType. */
export const ENVELOPE_END = Buffer.from([0x1a, 0, 0x22, 0]);

/** Tag and length of a list's next item. */
export function itemStart(length: number): Buffer {
  return encodeWith(() => {
    writer.unsigned(length);
    writer.byte(0x12);
  });
}

/** Length of what `itemStart` returns. */
export function itemStartSize(length: number): number {
  return 1 + varintLength(length);
}

/** The ListMeta field with which a list's message begins. */
export function listMetadata(metadata: object): Buffer {
  const message = encodableMessage('meta.k8s.io/v1', 'ListMeta');
  return encodeWith(() => {
    writeMessage(writer, planOf(message.line), metadata as Fields);
    writer.unsigned(writer.size);
    writer.byte(0x0a);
  });
}

/** One watch frame: a four-byte length, then a WatchEvent around an object with its envelope. */
export function watchFrame(type: string, body: readonly Uint8Array[]): Buffer {
  return encodeWith(() => {
    for (const part of body.toReversed()) {
      writer.raw(part);
    }
    const raw = writer.size;
    writer.unsigned(raw);
    writer.byte(0x0a);
    writer.unsigned(writer.size);
    writer.byte(0x12);
    writer.string(type);
    writer.byte(0x0a);
    const length = writer.size;
    writer.raw(Uint8Array.of(length >>> 24, length >>> 16, length >>> 8, length));
  });
}

function encodeWith(write: () => void): Buffer {
  try {
    write();
    return writer.take();
  } catch (error) {
    writer.reset();
    clearPlans();
    throw error;
  }
}

function writeEnvelopeStart(to: ReverseWriter, apiVersion: string, kind: string, length: number): void {
  to.unsigned(length);
  to.byte(0x12);
  const before = to.size;
  to.string(kind);
  to.byte(0x12);
  to.string(apiVersion);
  to.byte(0x0a);
  to.unsigned(to.size - before);
  to.byte(0x0a);
  to.raw(MAGIC);
}
