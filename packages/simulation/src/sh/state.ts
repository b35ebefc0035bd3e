import type { Random } from '@wherry/daemon';
import { limited, NotSimulated } from './process.ts';
import type { Script } from './syntax.ts';

const VARIABLES_MAX = 2_000;
/** `$RANDOM` is less than this number. */
const RANDOM_VALUES = 32_768;

/** A value of `$RANDOM`. */
export const drawRandomVariable = (random: Random): string => String(Math.floor(random.next() * RANDOM_VALUES));

export interface Job {
  readonly ended: Promise<number>;
  kill(): void;
}

/** What a subshell gets a copy of. */
export class ShellState {
  /** The value of `$0`. */
  name = 'sh';
  /** bash has ranges such as `{1..3}`. The `echo` of dash has no options, and always reads escapes. */
  dialect: 'ash' | 'dash' | 'bash' = 'ash';
  positional: readonly string[] = [];
  directory: string;
  /** The value of `$?`. */
  status = 0;
  /** The value of `$!`. */
  lastJob: number | undefined;
  variables: Map<string, string>;
  exported: Set<string>;
  functions = new Map<string, Script>();
  /** The letters of `set`, and `pipefail`. */
  options = new Set<string>();
  /** The values that the current function has hidden with `local`. */
  hidden = new Map<string, string | undefined>();
  /** The keys are the names of signals, without `SIG`. A subshell inherits neither traps nor jobs. */
  readonly traps = new Map<string, string>();
  readonly jobs = new Map<number, Job>();

  constructor(environment: ReadonlyMap<string, string>, directory: string) {
    this.variables = new Map(environment);
    this.exported = new Set(environment.keys());
    this.directory = directory;
  }

  get environment(): ReadonlyMap<string, string> {
    return new Map([...this.variables].filter(([name]) => this.exported.has(name)));
  }

  get(name: string): string | undefined {
    if (/^\d/.test(name)) {
      return name === '0' ? this.name : this.positional[Number(name) - 1];
    }
    if (name === '@' || name === '*') {
      return this.positional.join(' ');
    }
    if (name === '#') {
      return String(this.positional.length);
    }
    if (name === '?') {
      return String(this.status);
    }
    if (name === '!') {
      return this.lastJob?.toString();
    }
    return this.variables.get(name);
  }

  set(name: string, value: string): void {
    if (name === 'IFS' && value !== '') {
      throw new NotSimulated('the variable IFS');
    }
    if (!this.variables.has(name) && this.variables.size >= VARIABLES_MAX) {
      throw new NotSimulated(`a shell with more than ${VARIABLES_MAX} variables`);
    }
    this.variables.set(name, limited(value));
  }

  copy(): ShellState {
    const copy = new ShellState(this.variables, this.directory);
    copy.name = this.name;
    copy.dialect = this.dialect;
    copy.positional = this.positional;
    copy.status = this.status;
    copy.lastJob = this.lastJob;
    copy.exported = new Set(this.exported);
    copy.functions = new Map(this.functions);
    copy.options = new Set(this.options);
    return copy;
  }
}

/** Leaves loops, a function or the shell. */
export class Jump extends Error {
  readonly kind: 'break' | 'continue' | 'return' | 'exit';
  /** The number of loops, or the exit code. */
  readonly value: number;

  constructor(kind: Jump['kind'], value: number) {
    super(kind);
    this.kind = kind;
    this.value = value;
  }
}
