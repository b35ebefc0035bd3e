import { MalformedBytes } from '@wherry/formats';

/** The bytes are not a valid protobuf message. */
export class ProtobufError extends MalformedBytes {
  override readonly name = 'ProtobufError';
  /** The kind in the envelope, if it could be read. */
  readonly named: { readonly apiVersion: string; readonly kind: string } | undefined;

  constructor(message: string, options?: ErrorOptions & { readonly named?: ProtobufError['named'] }) {
    super(message, options);
    this.named = options?.named;
  }
}

/** A value does not match its field's type, which means that the stored object is corrupt. */
export class EncodeError extends Error {
  override readonly name = 'EncodeError';
}
