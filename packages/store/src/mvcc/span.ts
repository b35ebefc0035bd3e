import { type ByteString, toByteString } from '../schema/keys.ts';
import type { KeySelection } from '../schema/messages.ts';

/** A key selection in the form that the index takes. */
export interface Span {
  readonly start: ByteString;
  /** Exclusive; undefined means to the last key. Ignored if `single`. */
  readonly end: ByteString | undefined;
  readonly single: boolean;
}

export function toSpan(selection: KeySelection): Span {
  const start = toByteString(selection.key);
  const { rangeEnd } = selection;
  if (rangeEnd === undefined || rangeEnd.length === 0) {
    return { start, end: undefined, single: true };
  }
  const end = toByteString(rangeEnd);
  return { start, end: end === '\0' ? undefined : end, single: false };
}

export function spanHolds(span: Span, key: ByteString): boolean {
  return span.single ? key === span.start : key >= span.start && (span.end === undefined || key < span.end);
}
