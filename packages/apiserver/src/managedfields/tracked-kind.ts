import { sentEmptyFields } from '@wherry/api';
import type { StructShape } from './shape.ts';
import { type Fields, isFields } from './values.ts';

/** A kind in one of its versions, as field tracking sees it. */
export interface TrackedKind {
  readonly apiVersion: string;
  readonly shape: StructShape;
  /** The Go zero value: the fields that every object of the kind has. */
  readonly blank: Fields;
  /** The same kind in another version; undefined where that version is not served. */
  inVersion(apiVersion: string): OtherVersion | undefined;
}

export interface OtherVersion {
  readonly kind: TrackedKind;
  /** Converts an object to this version. */
  convert(object: Fields): Fields;
  /** Converts an object from this version. */
  convertBack(object: Fields): Fields;
}

/** Adds the fields of `blank` that the object lacks, since stored objects may omit empty ones. */
export function withBlanks({ blank }: TrackedKind, object: Fields): Fields {
  for (const name in blank) {
    if (object[name] === undefined) {
      return { ...blank, ...object };
    }
  }
  return object;
}

/** The lists of Go's zero value are null, so the field manager that creates an object with an empty one owns it. */
export function blankFor(blank: Fields, object: Fields): Fields {
  let result = blank;
  for (const name in blank) {
    const zero = blank[name];
    const sent = object[name];
    if (isFields(zero) && isFields(sent)) {
      const inner = blankFor(zero, sent);
      if (inner !== zero) {
        result = { ...result, [name]: inner };
      }
    } else if (Array.isArray(zero) && sentEmptyFields(object).includes(name)) {
      result = { ...result, [name]: null };
    }
  }
  return result;
}
