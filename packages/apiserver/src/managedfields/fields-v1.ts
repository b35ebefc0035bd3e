import { type FieldSet, isEmpty } from './field-set.ts';

/** Caches parsed sets by their text, since objects of one kind usually share a few. */
const SETS_MAX = 2_000;
const sets = new Map<string, FieldSet>();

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
    if (sets.size >= SETS_MAX) sets.clear();
    // Not `text`, which may be a slice that keeps a whole object's JSON alive.
    sets.set(JSON.stringify(set), set);
  }
  return set;
}

/** Caches path elements as JSON keys, with the colon. */
const QUOTED_MAX = 20_000;
const quoted = new Map<string, string>();

export function quotedElement(element: string): string {
  let text = quoted.get(element);
  if (text === undefined) {
    text = `${JSON.stringify(element)}:`;
    if (quoted.size >= QUOTED_MAX) quoted.clear();
    quoted.set(element, text);
  }
  return text;
}

export function textOfSet(set: FieldSet): string {
  let text = '{';
  for (const element in set) {
    const child = set[element] as FieldSet;
    if (text.length > 1) text += ',';
    text += quotedElement(element);
    text += isEmpty(child) ? '{}' : textOfSet(child);
  }
  return `${text}}`;
}
