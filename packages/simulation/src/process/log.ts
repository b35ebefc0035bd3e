import { type Clock, type LogFields, type Logger, RepeatLimit } from '@wherry/daemon';
import { describeError } from '@wherry/formats';

/** A log keeps this many characters at least, and twice as many at most. */
const CHARACTERS_KEPT = 8 << 20;
/** These numbers are pino's log levels. */
export const levels = { info: 30, warn: 40, error: 50 } as const;

/** The lines that a daemon has written in all its lifetimes. The oldest are dropped. */
export class Log {
  #older: string[] = [];
  #newer: string[] = [];
  #newerCharacters = 0;
  /** The number of lines ever written. */
  count = 0;

  write(line: string): void {
    this.count++;
    this.#newer.push(line);
    this.#newerCharacters += line.length;
    if (this.#newerCharacters < CHARACTERS_KEPT) {
      return;
    }
    this.#older = this.#newer;
    this.#newer = [];
    this.#newerCharacters = 0;
  }

  /**
   * The lines that it still has, and whether it has dropped earlier ones.
   * @param from an earlier `count`
   */
  kept(from = 0): { readonly lines: readonly string[]; readonly isCut: boolean } {
    const lines = this.lines(from);
    return { lines, isCut: lines.length < this.count - from };
  }

  /** @param from an earlier `count` */
  lines(from = 0): readonly string[] {
    const wanted = this.count - from;
    if (wanted <= 0) {
      return [];
    }
    return wanted <= this.#newer.length ? this.#newer.slice(-wanted) : this.#older.concat(this.#newer).slice(-wanted);
  }
}

/** A logger with the JSON lines of a real daemon, but without stack traces, which differ between installations. */
export function jsonLogger(component: string, clock: Clock, write: (line: string) => void): Logger {
  const limit = new RepeatLimit();
  const withFields = (bound: LogFields): Logger => {
    const at = (level: number) => (given: LogFields, msg: string) => {
      const fields = limit.admitLine(level >= levels.warn, given, msg, clock.monotonicMs());
      if (fields === undefined) {
        return;
      }
      const time = new Date(clock.now()).toISOString();
      const monotonicUs = Math.floor(clock.monotonicMs() * 1000);
      write(JSON.stringify({ level, time, monotonicUs, component, ...bound, ...fields, msg }, plain));
    };
    const child = (more: LogFields): Logger => withFields({ ...bound, ...more });
    return { debug() {}, info: at(levels.info), warn: at(levels.warn), error: at(levels.error), child };
  };
  return withFields({});
}

function plain(_name: string, value: unknown): unknown {
  if (typeof value === 'bigint') {
    return Number(value);
  }
  return value instanceof Error ? { type: value.name, message: describeError(value) } : value;
}
