import type { LogFields, Logger } from '@wherry/daemon';
import type { Timeline } from './timeline.ts';

/** The constants of the 32-bit FNV-1a hash. */
const FNV_OFFSET_BASIS = 0x811c9dc5;
const FNV_PRIME = 0x01000193;

/**
 * The events of a run: a hash for comparing runs, and optional lines of text, which are built only if they are printed.
 */
export class Trace {
  readonly #timeline: Timeline;
  readonly #print: ((line: string) => void) | undefined;
  readonly #words = new Float64Array(1);
  readonly #halves = new Uint32Array(this.#words.buffer);
  #hash = FNV_OFFSET_BASIS;
  #events = 0;

  constructor(timeline: Timeline, print: ((line: string) => void) | undefined) {
    this.#timeline = timeline;
    this.#print = print;
  }

  get hash(): string {
    return `${(this.#hash >>> 0).toString(16)}-${this.#events}`;
  }

  /** @param facts numbers that identify the event */
  note(facts: readonly number[], text: () => string): void {
    this.#events++;
    this.#mix(this.#timeline.nowMs);
    for (const fact of facts) {
      this.#mix(fact);
    }
    this.#print?.(`${(this.#timeline.nowMs / 1000).toFixed(4).padStart(9)}  ${text()}`);
  }

  /** An event that its text identifies. */
  line(text: string): void {
    let hash = 0;
    for (let at = 0; at < text.length; at++) {
      hash = (Math.imul(hash, 31) + text.charCodeAt(at)) | 0;
    }
    this.note([hash], () => text);
  }

  /** A logger that prints into the trace. */
  logger(name: string): Logger {
    const line = (fields: LogFields, message: string) => {
      const { err, ...rest } = fields;
      const error = err === undefined ? '' : ` (${err instanceof Error ? err.message : err})`;
      this.note([message.length], () => `${name}  ${message}${error} ${JSON.stringify(rest)}`);
    };
    const logger: Logger = { debug() {}, info: line, warn: line, error: line, child: () => logger };
    return logger;
  }

  #mix(value: number): void {
    this.#words[0] = value;
    this.#hash = Math.imul(this.#hash ^ (this.#halves[0] as number), FNV_PRIME);
    this.#hash = Math.imul(this.#hash ^ (this.#halves[1] as number), FNV_PRIME);
    this.#hash ^= this.#hash >>> 15;
  }
}
