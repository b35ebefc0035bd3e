// The program `sh`: with -c, with a file, on its standard input, or with a user at its prompt.
import { readShellOptions } from './builtins.ts';
import { AFTER_SIGINT, MISUSE } from './exit-codes.ts';
import { resolvePath } from './files.ts';
import { isIncomplete } from './parse.ts';
import { childOf, type Keyboard, NotSimulated, type Process, ProgramError, readAll, unlessKilled } from './process.ts';
import { deeper, Shell, type ShellHost } from './shell.ts';
import { Jump, ShellState } from './state.ts';

export interface ShellKind extends ShellHost {
  /** The name by which the shell was called. */
  readonly name: string;
  readonly dialect: ShellState['dialect'];
  readonly prompt: (directory: string) => string;
}

export async function sh(kind: ShellKind, args: readonly string[], parent: Process): Promise<number> {
  const process = deeper(parent);
  const state = new ShellState(process.environment, process.directory);
  state.name = kind.name;
  state.dialect = kind.dialect;
  state.set('PWD', process.directory);
  state.exported.add('PWD');
  const shell = new Shell(state, kind, process.handlers);
  const [first, ...rest] = readShellOptions(args, state.options);
  let text: string;
  if (state.options.has('c')) {
    if (first === undefined) {
      throw new ProgramError('-c requires an argument', MISUSE);
    }
    text = first;
    state.name = rest[0] ?? state.name;
    state.positional = rest.slice(1);
  } else if (first !== undefined) {
    const path = resolvePath(process.directory, first);
    if (process.system.files.status(path)?.kind !== 'file') {
      throw new ProgramError(`can't open '${first}': No such file or directory`, MISUSE);
    }
    text = process.system.files.read(path);
    state.name = first;
    state.positional = rest;
  } else if (process.stdin === undefined && process.keyboard !== undefined) {
    return interact(shell, kind, process, process.keyboard);
  } else {
    text = await readAll(process.stdin);
  }
  try {
    return await shell.runToExit(shell.parse(text, process), process);
  } catch (error) {
    if (error instanceof Jump) {
      return error.value;
    }
    throw error;
  }
}

async function interact(shell: Shell, kind: ShellKind, process: Process, keyboard: Keyboard): Promise<number> {
  const { state } = shell;
  state.options.add('i');
  for (;;) {
    const text = await unlessKilled(keyboard.readLine(kind.prompt(state.directory)), process.signal);
    if (text === undefined) {
      return state.status;
    }
    if (isIncomplete(text)) {
      process.stderr(`${state.name}: syntax error: unexpected end of file\n`);
      continue;
    }
    const child = childOf(process);
    const ended = new AbortController();
    keyboard.onInterrupt(child.kill, ended.signal);
    let isParsed = false;
    try {
      const script = shell.parse(text, process);
      isParsed = true;
      await shell.run(script, child.process);
    } catch (error) {
      process.signal.throwIfAborted();
      if (error instanceof Jump && error.kind === 'exit' && isParsed) {
        return error.value;
      }
      if (error instanceof NotSimulated) {
        process.stderr(`simulation: ${error.message} is not simulated\n`);
      } else if (!(error instanceof Jump || child.process.signal.aborted)) {
        throw error;
      }
      state.status = child.process.signal.aborted ? AFTER_SIGINT : MISUSE;
    } finally {
      ended.abort();
    }
  }
}
