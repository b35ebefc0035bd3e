// Builds JSON values from the parser's events.
// Upstream: `decoder` in go-yaml v2.
import { jsonInteger } from '@wherry/formats';
import { EVENT_ID, type Event, getScalarValue, SCALAR_STYLE, type ScalarEvent } from 'js-yaml';
import { keyText, plainScalar, type Scalar, taggedScalar } from './scalars.ts';

/** Maximum nesting depth, with aliases expanded: above that of any object of the API server. */
export const YAML_DEPTH_MAX = 1_020;

/** Characters that aliases may add to a document: the size limit of a request body. Upstream counts only nodes. */
const ALIASED_CHARACTERS_MAX = 3 * 1024 * 1024;

/** Further duplicate keys are not reported. */
const REPEATED_KEYS_MAX = 100;

type Mapping = Record<string, unknown>;

export interface RepeatedKey {
  /** The key as Go's `%#v` prints it. */
  readonly key: string;
  /** Offset of its value in the text. */
  readonly position: number;
}

/** Decodes the first document in a text's events. The last of duplicate keys wins. */
export class DocumentValue {
  readonly repeatedKeys: RepeatedKey[] = [];
  readonly value: unknown;
  readonly #text: string;
  readonly #events: readonly Event[];
  /** The event index of each anchor name seen so far. */
  readonly #anchors = new Map<string, number>();
  /** The anchored event's index by its alias's index. It is recorded because an anchor name may be redefined later. */
  readonly #targets = new Map<number, number>();
  /** Indexes of the aliases that are being expanded. */
  readonly #expanding = new Set<number>();
  #next = 1;
  #nodes = 0;
  #aliasedNodes = 0;
  #aliasedCharacters = 0;

  /** @throws Error with upstream's message for a value that JSON cannot represent, and when a limit is exceeded */
  constructor(text: string, events: readonly Event[]) {
    this.#text = text;
    this.#events = events;
    this.value = events.length === 0 ? null : this.#value(0);
  }

  #value(depth: number): unknown {
    const node = this.#node(depth);
    if (typeof node === 'bigint') {
      return jsonInteger(node);
    }
    if (typeof node === 'number' && !Number.isFinite(node)) {
      throw new Error(`JSON has no value ${keyText(node)}`);
    }
    return node;
  }

  #node(depth: number): Scalar | Mapping | unknown[] {
    if (depth > YAML_DEPTH_MAX) {
      throw new Error(`exceeded max depth of ${YAML_DEPTH_MAX}`);
    }
    const at = this.#next++;
    const event = this.#events[at];
    if (event === undefined || event.type === EVENT_ID.POP || event.type === EVENT_ID.DOCUMENT) {
      throw new Error('did not find expected node content');
    }
    this.#count(event.type === EVENT_ID.SCALAR ? event.valueEnd - event.valueStart : 0);
    const anchor = this.#text.slice(event.anchorStart, event.anchorEnd);
    if (event.type === EVENT_ID.ALIAS) {
      return this.#alias(at, anchor, depth);
    }
    if (anchor !== '' && this.#expanding.size === 0) {
      this.#anchors.set(anchor, at);
    }
    if (event.type === EVENT_ID.SCALAR) {
      return this.#scalar(event);
    }
    if (event.type === EVENT_ID.MAPPING) {
      return this.#mapping(depth + 1);
    }
    const items: unknown[] = [];
    while (!this.#takeEnd()) {
      items.push(this.#value(depth + 1));
    }
    return items;
  }

  #count(characters: number): void {
    this.#nodes++;
    if (this.#expanding.size === 0) {
      return;
    }
    this.#aliasedNodes++;
    this.#aliasedCharacters += characters + 1;
    // Upstream's allowed ratio of aliased nodes falls from 99 % at 400,000 nodes to 10 % at 4,000,000.
    const ratioMax = 0.99 - 0.89 * Math.min(1, Math.max(0, (this.#nodes - 400_000) / 3_600_000));
    const tooManyNodes = this.#nodes > 1_000 && this.#aliasedNodes / this.#nodes > ratioMax;
    if (tooManyNodes || this.#aliasedCharacters > ALIASED_CHARACTERS_MAX) {
      throw new Error('document contains excessive aliasing');
    }
  }

  #alias(at: number, name: string, depth: number): Scalar | Mapping | unknown[] {
    const target = this.#targets.get(at) ?? this.#anchors.get(name);
    if (target === undefined) {
      throw new Error(`unknown anchor '${name}' referenced`);
    }
    if (this.#expanding.has(at)) {
      throw new Error(`anchor '${name}' value contains itself`);
    }
    this.#targets.set(at, target);
    this.#expanding.add(at);
    this.#next = target;
    const node = this.#node(depth);
    this.#next = at + 1;
    this.#expanding.delete(at);
    return node;
  }

  #scalar(event: ScalarEvent): Scalar {
    const text = getScalarValue(this.#text, event);
    const tag = this.#text.slice(event.tagStart, event.tagEnd).replace(/^!<tag:yaml\.org,2002:(\w+)>$/, '!!$1');
    if (tag !== '') {
      return taggedScalar(tag, text);
    }
    return event.style === SCALAR_STYLE.PLAIN ? plainScalar(text) : text;
  }

  #mapping(depth: number): Mapping {
    const entries = new Map<string, unknown>();
    const written = new Set<string>();
    while (!this.#takeEnd()) {
      const keyEvent = this.#events[this.#next];
      const key = this.#node(depth);
      if (key === '<<' && keyEvent?.type === EVENT_ID.SCALAR && keyEvent.style === SCALAR_STYLE.PLAIN) {
        this.#merge(entries, depth);
        continue;
      }
      if (typeof key === 'object') {
        throw new Error('invalid map key: it must be a string, a number or a boolean');
      }
      const name = keyText(key);
      if (written.has(name) && this.repeatedKeys.length < REPEATED_KEYS_MAX) {
        const position = Math.max(startOf(this.#events[this.#next]), startOf(keyEvent));
        this.repeatedKeys.push({ key: typeof key === 'string' ? JSON.stringify(key) : name, position });
      }
      written.add(name);
      entries.set(name, this.#value(depth));
    }
    return Object.fromEntries(entries);
  }

  /** Unlike the YAML specification, upstream lets merged keys override keys that precede `<<`. */
  #merge(entries: Map<string, unknown>, depth: number): void {
    for (const merged of [this.#node(depth)].flat().reverse()) {
      if (typeof merged !== 'object' || merged === null || Object.getPrototypeOf(merged) !== Object.prototype) {
        throw new Error('map merge requires map or sequence of maps as the value');
      }
      for (const [name, value] of Object.entries(merged)) {
        entries.set(name, value);
      }
    }
  }

  #takeEnd(): boolean {
    const isEnd = this.#events[this.#next]?.type === EVENT_ID.POP;
    if (isEnd) {
      this.#next++;
    }
    return isEnd;
  }
}

function startOf(event: Event | undefined): number {
  if (event === undefined) {
    return -1;
  }
  if ('start' in event) {
    return event.start;
  }
  return 'valueStart' in event ? event.valueStart : -1;
}
