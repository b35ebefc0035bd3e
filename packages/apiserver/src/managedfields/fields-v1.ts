import { SizedCache } from '@wherry/formats';
import { type FieldSet, isEmpty } from './field-set.ts';

/** Each `"f:name":{}` becomes an object. */
const PARSED_BYTES_PER_CHARACTER = 6;

/** Caches parsed sets by their text, since objects of one kind usually share a few. */
const SETS_BYTES_MAX = 16 << 20;
const sets = new SizedCache<FieldSet>(SETS_BYTES_MAX);

/**
 * A fieldsV1 held as its JSON text, which is what gets stored and sent, and parsed only on demand. That keeps field
 * tracking cheap. JSON.stringify writes it as the set.
 */
export class FieldsV1 {
  /** JSON in upstream's order. An enumerable own property, so that deep equality compares it. */
  readonly text: string;
  #set: FieldSet | undefined;

  constructor(text: string, set?: FieldSet) {
    // Flattens V8's rope string, which frees the hundreds of pieces that it was concatenated from.
    text.charCodeAt(0);
    this.text = text;
    this.#set = set;
  }

  static of(set: FieldSet): FieldsV1 {
    return new FieldsV1(textOfSet(set), set);
  }

  get set(): FieldSet {
    this.#set ??= parsed(this.text);
    return this.#set;
  }

  toJSON(): FieldSet {
    return this.set;
  }
}

function parsed(text: string): FieldSet {
  let set = sets.get(text);
  if (set === undefined) {
    set = JSON.parse(text) as FieldSet;
    // Not `text`, which may be a slice that keeps a whole object's JSON alive.
    sets.set(JSON.stringify(set), set, PARSED_BYTES_PER_CHARACTER * text.length);
  }
  return set;
}

/** Caches path elements as JSON keys, with the colon. */
const QUOTED_BYTES_MAX = 2 << 20;
const quoted = new SizedCache<string>(QUOTED_BYTES_MAX);

export function quotedElement(element: string): string {
  let text = quoted.get(element);
  if (text === undefined) {
    text = `${JSON.stringify(element)}:`;
    quoted.set(element, text, text.length);
  }
  return text;
}

export function textOfSet(set: FieldSet): string {
  let text = '{';
  for (const element in set) {
    const child = set[element] as FieldSet;
    if (text.length > 1) {
      text += ',';
    }
    text += quotedElement(element);
    text += isEmpty(child) ? '{}' : textOfSet(child);
  }
  return `${text}}`;
}
