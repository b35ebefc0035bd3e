// The commands that act on the shell itself.
import { AFTER_SIGTERM, MISUSE, NOT_FOUND } from './exit-codes.ts';
import { resolvePath } from './files.ts';
import { countOf, readOptions } from './options.ts';
import { NotSimulated, type Process, ProgramError, readLine, unlessKilled } from './process.ts';
import { Jump, type ShellState } from './state.ts';
import { dashEcho, echo } from './text.ts';

/** What a builtin needs of its shell. */
export interface ShellOfBuiltin {
  readonly state: ShellState;
  /** Runs a text in this shell. */
  source(text: string, process: Process): Promise<number>;
  /** Has the signal run the trap that is set for it. */
  catchSignal(name: string): void;
  /** Resolves when the next signal with a trap arrives. */
  nextSignal(): Promise<void>;
}

type Builtin = (args: readonly string[], process: Process, shell: ShellOfBuiltin) => number | Promise<number>;

const signalNumbers: Readonly<Record<string, string>> = {
  0: 'EXIT',
  1: 'HUP',
  2: 'INT',
  3: 'QUIT',
  9: 'KILL',
  15: 'TERM',
};
/** An exit code is one byte. */
const EXIT_CODES = 256;

export function signalName(text: string): string {
  const numbered = /^\d+$/.test(text) ? signalNumbers[text] : undefined;
  return numbered ?? text.toUpperCase().replace(/^SIG/, '');
}

const jump =
  (kind: Jump['kind']): Builtin =>
  ([number], _, { state }) => {
    const isLoop = kind === 'break' || kind === 'continue';
    if (number === undefined) {
      throw new Jump(kind, isLoop ? 1 : state.status);
    }
    if (!/^\d+$/.test(number)) {
      throw new Jump('exit', MISUSE);
    }
    throw new Jump(kind, Number(number) % EXIT_CODES);
  };

const declare =
  (exports: boolean): Builtin =>
  (args, { stdout }, { state }) => {
    if (args.length === 0) {
      for (const [name, value] of state.environment) {
        stdout(`export ${name}='${value}'\n`);
      }
    }
    for (const arg of readOptions('export', args, '').operands) {
      const [, name, value] = /^([A-Za-z_]\w*)(?:=(.*))?$/s.exec(arg) ?? [];
      if (name === undefined) {
        throw new ProgramError(`${arg}: bad variable name`, MISUSE);
      }
      if (!exports && !state.hidden.has(name)) {
        state.hidden.set(name, state.variables.get(name));
      }
      if (value !== undefined) {
        state.set(name, value);
      }
      if (exports) {
        state.exported.add(name);
      }
    }
    return 0;
  };

const source: Builtin = ([name = ''], process, shell) => {
  const path = resolvePath(process.directory, name);
  if (process.system.files.status(path)?.kind !== 'file') {
    throw new ProgramError(`can't open '${name}'`, MISUSE);
  }
  return shell.source(process.system.files.read(path), process);
};

export const builtins: Readonly<Record<string, Builtin>> = {
  ':': () => 0,
  '.': source,
  source,
  break: jump('break'),
  continue: jump('continue'),
  return: jump('return'),
  exit: jump('exit'),
  export: declare(true),
  local: declare(false),
  eval: (args, process, shell) => shell.source(args.join(' '), process),
  echo: (args, process, { state }) => (state.dialect === 'dash' ? dashEcho : echo)(args, process),
  unset(args, _, { state }) {
    for (const name of readOptions('unset', args, 'v').operands) {
      state.variables.delete(name);
    }
    return 0;
  },
  shift([count = '1'], _, { state }) {
    state.positional = state.positional.slice(countOf(count));
    return 0;
  },
  set(args, _, { state }) {
    if (args.length === 0) {
      throw new NotSimulated('"set" without arguments');
    }
    const rest = readShellOptions(args, state.options);
    if (rest.length > 0 || args.includes('--')) {
      state.positional = rest;
    }
    return 0;
  },
  cd([name], { system }, { state }) {
    const path = resolvePath(state.directory, name ?? state.get('HOME') ?? '/');
    if (system.files.status(path)?.kind !== 'directory') {
      throw new ProgramError(`can't cd to ${name ?? path}`, MISUSE);
    }
    state.directory = path;
    state.set('PWD', path);
    return 0;
  },
  async read(args, { stdin, keyboard }, { state }) {
    const names = readOptions('read', args, 'r').operands;
    const typed = stdin === undefined ? await keyboard?.readLine('') : undefined;
    const line = typed === undefined ? await readLine(stdin) : `${typed}\n`;
    let rest = line?.trim() ?? '';
    for (const name of names.slice(0, -1)) {
      const [word = ''] = rest.split(/\s/, 1);
      state.set(name, word);
      rest = rest.slice(word.length).trimStart();
    }
    state.set(names.at(-1) ?? 'REPLY', rest);
    return line?.endsWith('\n') ? 0 : 1;
  },
  trap([action = '', ...signals], _, shell) {
    for (const name of signals.map(signalName)) {
      if (name === 'ERR' || name === 'DEBUG') {
        throw new NotSimulated(`a trap for ${name}`);
      }
      if (action === '-') {
        shell.state.traps.delete(name);
      } else {
        shell.state.traps.set(name, action);
      }
      shell.catchSignal(name);
    }
    return 0;
  },
  wait(args, { signal }, shell) {
    const { jobs } = shell.state;
    const wanted = args.length === 0 ? [...jobs.values()] : args.map((pid) => jobs.get(Number(pid)));
    const ended = Promise.all(wanted.map((job) => job?.ended ?? NOT_FOUND));
    const code = ended.then((codes) => (args.length === 0 ? 0 : (codes.at(-1) ?? 0)));
    return unlessKilled(Promise.race([code, shell.nextSignal().then(() => AFTER_SIGTERM)]), signal);
  },
};

/**
 * Reads the options that `set` and `sh` have in common, and `c` and `i` of the latter.
 * @returns the other arguments
 */
export function readShellOptions(args: readonly string[], options: Set<string>): readonly string[] {
  const rest = [...args];
  while (/^[-+]./.test(rest[0] ?? '')) {
    const [sign, ...letters] = rest.shift() ?? '';
    if (letters.join('') === '-') {
      break;
    }
    for (const letter of letters) {
      const name = letter === 'o' ? (rest.shift() ?? '') : letter;
      const option = name.replace('errexit', 'e').replace('nounset', 'u').replace('xtrace', 'x');
      if (!/^([euxfcil]|pipefail)$/.test(option)) {
        throw new NotSimulated(`the shell's option "${name}"`);
      }
      if (sign === '-') {
        options.add(option);
      } else {
        options.delete(option);
      }
    }
  }
  return rest;
}
