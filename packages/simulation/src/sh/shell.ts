// Runs a script: POSIX's Shell Command Language, 2.9 Shell Commands.
//
// The methods follow the grammar. A script is a sequence of lists, a list joins pipelines by `&&` and `||`, and a pipeline
// joins simple and compound commands by `|`. Each method returns the exit code of its part.
//
// `break`, `continue`, `return` and `exit` leave several of those levels at once, so they throw a `Jump`, as `set -e` does.
// Three methods catch it: `#loop` the first two, `#function` a return, and `#untilExit` whatever ends the shell.
import { ownValue } from '@wherry/formats';
import { builtins, type ShellOfBuiltin } from './builtins.ts';
import { AFTER_SIGPIPE, AFTER_SIGTERM, MISUSE, NOT_FOUND } from './exit-codes.ts';
import { expandFields, expandPattern, expandText, type Scope } from './expand.ts';
import { parse } from './parse.ts';
import { childOf, JOBS_MAX, limited, NotSimulated, Pipe, type Process, ProgramError, runProgram } from './process.ts';
import { redirected } from './redirect.ts';
import { Jump, type ShellState } from './state.ts';
import {
  type Command,
  type CompoundCommand,
  type List,
  type Pipeline,
  type Script,
  type SimpleCommand,
  SyntaxProblem,
  textOf,
} from './syntax.ts';

const DEPTH_MAX = 100;
/** The process ID of a shell's first job in the background. */
const FIRST_JOB = 7;

/** What a command's position in its script means for it. */
interface Position {
  /** The command's status is tested, so `set -e` does not apply. */
  readonly isTested: boolean;
  /** Nothing follows it, so it takes the place of the shell's process, and gets its signals. */
  readonly isLast: boolean;
}

const TESTED: Position = { isTested: true, isLast: false };

/** What a shell needs besides a process. */
export interface ShellHost {
  /** The value of a variable that is not the script's, such as `$RANDOM`. */
  special(name: string): string | undefined;
  /** The builtins whose names belong to programs. */
  readonly notBuiltIn?: readonly string[];
  /** Gets what a job in the background throws. Without it there are no such jobs. */
  readonly onJobError?: (error: unknown) => void;
}

export class Shell implements ShellOfBuiltin {
  readonly state: ShellState;
  readonly #host: ShellHost;
  readonly #handlers: Process['handlers'];
  /** The signals whose traps run when the current command has ended. */
  readonly #pending = new Set<string>();
  #onSignal: (() => void) | undefined;
  #line = 1;

  constructor(state: ShellState, host: ShellHost, handlers?: Process['handlers']) {
    this.state = state;
    this.#host = host;
    this.#handlers = handlers;
  }

  /** Runs a script to the end of this shell. */
  async runToExit(script: Script, process: Process): Promise<number> {
    const code = await this.#untilExit(() => this.#script(script, process, { isTested: false, isLast: true }));
    const trap = this.state.traps.get('EXIT');
    if (trap === undefined) {
      return code;
    }
    this.state.status = code;
    return this.#untilExit(() => this.source(trap, process).then(() => code));
  }

  /**
   * Runs a script, after which the shell goes on.
   * @throws Jump if it exits
   */
  run(script: Script, process: Process): Promise<number> {
    return this.#script(script, process, { isTested: false, isLast: false });
  }

  source(text: string, process: Process): Promise<number> {
    return this.run(this.parse(text, process), deeper(process));
  }

  /** @throws Jump after it has printed a syntax error */
  parse(text: string, { stderr }: Process): Script {
    try {
      return parse(text);
    } catch (error) {
      if (!(error instanceof SyntaxProblem)) {
        throw error;
      }
      if (error.kind === 'unsupported') {
        throw new NotSimulated(error.message);
      }
      stderr(`${this.state.name}: syntax error: ${error.message}\n`);
      throw new Jump('exit', MISUSE);
    }
  }

  catchSignal(name: string): void {
    if (!this.state.traps.get(name)) {
      this.#handlers?.delete(name);
    } else {
      this.#handlers?.set(name, () => {
        this.#pending.add(name);
        this.#onSignal?.();
      });
    }
  }

  nextSignal(): Promise<void> {
    return new Promise((resolve) => {
      this.#onSignal = resolve;
    });
  }

  async #untilExit(work: () => Promise<number>): Promise<number> {
    try {
      return await work();
    } catch (error) {
      if (!(error instanceof Jump)) {
        throw error;
      }
      return error.kind === 'exit' || error.kind === 'return' ? error.value : 0;
    }
  }

  #subshell(): Shell {
    return new Shell(this.state.copy(), this.#host);
  }

  #complain({ stderr }: Process, message: string): void {
    const { name, dialect } = this.state;
    const where = { ash: '', dash: `${this.#line}: `, bash: `line ${this.#line}: ` }[dialect];
    stderr(`${name}: ${this.state.options.has('i') ? '' : where}${message}\n`);
  }

  async #script(script: Script, process: Process, position: Position): Promise<number> {
    let code = 0;
    for (const list of script) {
      const isLast = position.isLast && list === script.at(-1);
      code = list.isBackground
        ? this.#startJob(list, process)
        : await this.#list(list, process, { ...position, isLast });
      this.state.status = code;
    }
    return code;
  }

  #startJob(list: List, process: Process): number {
    const { state } = this;
    const { onJobError } = this.#host;
    if (onJobError === undefined) {
      throw new NotSimulated('a job in the background');
    }
    const child = childOf({ ...deeper(process), stdin: undefined, keyboard: undefined });
    const ended = process.pace
      .inBackground(() => this.#subshell().runToExit([{ ...list, isBackground: false }], child.process))
      .catch((error: unknown) => {
        if (!child.process.signal.aborted) {
          onJobError(error);
        }
        return AFTER_SIGTERM;
      })
      .finally(child.end);
    const pid = state.lastJob === undefined ? FIRST_JOB : state.lastJob + 1;
    state.lastJob = pid;
    state.jobs.set(pid, { ended, kill: child.kill });
    state.jobs.delete(pid - JOBS_MAX);
    return 0;
  }

  async #list({ pipelines }: List, process: Process, position: Position): Promise<number> {
    const { state } = this;
    let code = 0;
    for (const pipeline of pipelines) {
      if ((pipeline.operator === '&&' && code !== 0) || (pipeline.operator === '||' && code === 0)) {
        continue;
      }
      // `!`, `&&` and `||` test the exit code of the pipeline.
      const isTestedHere = pipeline.isNegated || pipeline !== pipelines.at(-1);
      const pipelinePosition = isTestedHere ? TESTED : position;
      code = await this.#pipeline(pipeline, process, pipelinePosition);
      if (pipeline.isNegated) {
        code = code === 0 ? 1 : 0;
      }
      await this.#runTraps(process);
      state.status = code;
      if (code !== 0 && state.options.has('e') && !pipelinePosition.isTested && !hasAppliedErrexit(pipeline)) {
        throw new Jump('exit', code);
      }
    }
    return code;
  }

  async #runTraps(process: Process): Promise<void> {
    for (const name of this.#pending) {
      this.#pending.delete(name);
      await this.source(this.state.traps.get(name) ?? '', process);
    }
  }

  async #pipeline({ commands }: Pipeline, process: Process, position: Position): Promise<number> {
    const [only] = commands;
    if (only !== undefined && commands.length === 1) {
      return this.#command(only, process, position);
    }
    const stages = commands.map((command) => ({ command, child: childOf(process), output: new Pipe() }));
    const running = stages.map(async ({ command, child, output }, index) => {
      const before = stages[index - 1];
      const stdin = before?.output ?? process.stdin;
      const stdout = index === stages.length - 1 ? process.stdout : output.write;
      output.onBroken = child.kill;
      const shell = this.#subshell();
      try {
        return await shell.#untilExit(() => shell.#command(command, { ...child.process, stdin, stdout }, position));
      } catch (error) {
        if (child.process.signal.aborted && !process.signal.aborted) {
          return AFTER_SIGPIPE;
        }
        for (const other of stages) {
          other.child.kill();
        }
        throw error;
      } finally {
        child.end();
        output.close();
        before?.output.stopReading();
      }
    });
    const codes = await Promise.all(running);
    return (this.state.options.has('pipefail') ? codes.findLast((code) => code !== 0) : codes.at(-1)) ?? 0;
  }

  async #command(command: Command, process: Process, position: Position): Promise<number> {
    await process.pace.take(process.signal);
    const here = { ...process, directory: this.state.directory };
    try {
      if (command.kind === 'simple') {
        return await this.#simple(command, here, position);
      }
      const withRedirections = await this.#redirected(command, here);
      return withRedirections === undefined
        ? 1
        : await this.#compound(command, withRedirections, { ...position, isLast: false });
    } catch (error) {
      // An expansion has failed.
      if (!(error instanceof ProgramError)) {
        throw error;
      }
      this.#complain(process, error.message);
      if (this.state.options.has('i')) {
        return error.code;
      }
      throw new Jump('exit', error.code);
    }
  }

  /** @returns undefined after it has printed why a file cannot be opened */
  async #redirected({ redirections }: Command, process: Process): Promise<Process | undefined> {
    try {
      return await redirected(process, redirections, this.#scope(process));
    } catch (error) {
      if (!(error instanceof ProgramError)) {
        throw error;
      }
      this.#complain(process, error.message);
      return undefined;
    }
  }

  #scope(process: Process, onStatus?: (code: number) => void): Scope {
    const { state } = this;
    return {
      get: (name) => state.get(name) ?? this.#host.special(name),
      set: (name, value) => state.set(name, value),
      positional: state.positional,
      refusesUnset: state.options.has('u'),
      expandsBraces: state.dialect === 'bash',
      globbing: state.options.has('f') ? undefined : { files: process.system.files, directory: state.directory },
      substitute: async (script) => {
        let output = '';
        const stdout = (text: string): void => {
          output = limited(output + text);
        };
        const code = await this.#subshell().runToExit(script, { ...deeper(process), stdout, handlers: undefined });
        onStatus?.(code);
        return output;
      },
    };
  }

  async #compound(command: CompoundCommand, process: Process, position: Position): Promise<number> {
    switch (command.kind) {
      case 'group':
        return this.#script(command.body, process, position);
      case 'subshell':
        return this.#subshell().runToExit(command.body, { ...process, handlers: undefined });
      case 'function':
        this.state.functions.set(command.name, command.body);
        return 0;
      case 'if': {
        const holds = (await this.#script(command.condition, process, TESTED)) === 0;
        return this.#script(holds ? command.body : command.otherwise, process, position);
      }
      case 'while':
      case 'until': {
        const goesOn = async (): Promise<boolean> => {
          const code = await this.#script(command.condition, process, TESTED);
          return command.kind === 'while' ? code === 0 : code !== 0;
        };
        return this.#loop(goesOn, command.body, process, position);
      }
      case 'for': {
        const values = (await expandFields(command.words, this.#scope(process))).toReversed();
        const goesOn = async (): Promise<boolean> => {
          const value = values.pop();
          if (value !== undefined) {
            this.state.set(command.name, value);
          }
          return value !== undefined;
        };
        return this.#loop(goesOn, command.body, process, position);
      }
      case 'case': {
        const scope = this.#scope(process);
        const text = await expandText(command.word, scope);
        for (const { patterns, body } of command.branches) {
          for (const word of patterns) {
            if ((await expandPattern(word, scope)).matches(text)) {
              return this.#script(body, process, position);
            }
          }
        }
        return 0;
      }
    }
  }

  async #loop(goesOn: () => Promise<boolean>, body: Script, process: Process, position: Position): Promise<number> {
    let code = 0;
    while (await goesOn()) {
      try {
        code = await this.#script(body, process, position);
      } catch (error) {
        if (!(error instanceof Jump) || error.kind === 'exit' || error.kind === 'return') {
          throw error;
        }
        if (error.value > 1) {
          throw new Jump(error.kind, error.value - 1);
        }
        code = 0;
        if (error.kind === 'break') {
          break;
        }
      }
    }
    return code;
  }

  async #simple(command: SimpleCommand & Command, process: Process, position: Position): Promise<number> {
    const { state } = this;
    this.#line = command.line;
    let substituted = 0;
    const scope = this.#scope(process, (code) => {
      substituted = code;
    });
    const words = await this.#words(command, scope);
    const assigned = new Map<string, string>();
    for (const { name, value } of command.assignments) {
      const text = await expandText(value, scope);
      if (words.length === 0) {
        state.set(name, text);
      }
      assigned.set(name, text);
    }
    if (state.options.has('x')) {
      process.stderr(traceLine(assigned, words));
    }
    const withRedirections = await this.#redirected(command, process);
    if (withRedirections === undefined) {
      return 1;
    }
    if (words.length === 0) {
      return substituted;
    }
    const environment = new Map([...state.environment, ...assigned]);
    if (words[0] !== 'exec' || this.#host.notBuiltIn?.includes('exec')) {
      return this.#call(words, { ...withRedirections, environment }, position);
    }
    if (words.length === 1) {
      throw new NotSimulated('"exec" without a command');
    }
    for (const name of state.traps.keys()) {
      this.#handlers?.delete(name);
    }
    state.traps.clear();
    throw new Jump(
      'exit',
      await this.#call(words.slice(1), { ...withRedirections, environment }, { ...position, isLast: true }),
    );
  }

  /** The assignments after `export` are not split into fields. */
  async #words({ words }: SimpleCommand, scope: Scope): Promise<readonly string[]> {
    if (!['export', 'local'].includes(textOf(words[0] ?? []))) {
      return expandFields(words, scope);
    }
    const isAssignment = (word: SimpleCommand['words'][number]) => /^\w+=/.test(textOf(word));
    const quoted = words.map((word) => (isAssignment(word) ? word.map((part) => ({ ...part, isQuoted: true })) : word));
    return expandFields(quoted, scope);
  }

  async #call(words: readonly string[], process: Process, position: Position): Promise<number> {
    const { state } = this;
    const [name = '', ...args] = words;
    const body = state.functions.get(name);
    if (body !== undefined) {
      return this.#function(body, args, process, position);
    }
    const builtin = this.#host.notBuiltIn?.includes(name) ? undefined : ownValue(builtins, name);
    if (builtin !== undefined) {
      return runProgram(() => builtin(args, process, this), words, process);
    }
    const job = name === 'kill' && !args.includes('-0') ? state.jobs.get(Number(args.at(-1))) : undefined;
    if (job !== undefined) {
      job.kill();
      return 0;
    }
    const program = process.system.find(name, process);
    if (program === undefined || (name === '[[' && state.dialect === 'dash')) {
      this.#complain(process, `${name}: ${state.dialect === 'bash' ? 'command not found' : 'not found'}`);
      return NOT_FOUND;
    }
    const takesOver = position.isLast && state.traps.size === 0;
    return runProgram(program, words, takesOver ? process : { ...process, handlers: undefined });
  }

  async #function(body: Script, args: readonly string[], process: Process, position: Position): Promise<number> {
    const { state } = this;
    const { positional } = state;
    const outerLocals = state.hidden;
    state.positional = args;
    state.hidden = new Map();
    try {
      return await this.#script(body, deeper(process), { ...position, isLast: false });
    } catch (error) {
      if (error instanceof Jump && error.kind === 'return') {
        return error.value;
      }
      throw error;
    } finally {
      for (const [name, value] of state.hidden) {
        if (value === undefined) {
          state.variables.delete(name);
        } else {
          state.set(name, value);
        }
      }
      state.positional = positional;
      state.hidden = outerLocals;
    }
  }
}

export function deeper(process: Process): Process {
  if (process.depth >= DEPTH_MAX) {
    throw new NotSimulated(`a recursion of more than ${DEPTH_MAX} levels`);
  }
  return { ...process, depth: process.depth + 1 };
}

/** Returns the line that `set -x` prints. */
function traceLine(assigned: ReadonlyMap<string, string>, words: readonly string[]): string {
  const quoted = (word: string): string => (/^[\w./:,+-]+$/.test(word) ? word : `'${word}'`);
  const assignments = [...assigned].map(([name, value]) => `${name}=${quoted(value)}`);
  return `+ ${[...assignments, ...words.map(quoted)].join(' ')}\n`;
}

/** A compound command that runs in this shell has applied `set -e` to the commands inside it. */
function hasAppliedErrexit({ commands: [first, second] }: Pipeline): boolean {
  return second === undefined && first?.kind !== 'simple' && first?.kind !== 'subshell';
}
