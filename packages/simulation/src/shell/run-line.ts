import { ownValue } from '@wherry/formats';
import { describeError, Exit } from '@wherry/kubectl/failure';
import { escapeControls, normalizeArguments } from '@wherry/kubectl/portable';
import type { SimulatedCluster } from '../cluster/cluster.ts';
import type { Context, Definition } from '../commands/definition.ts';
import type { Editor } from '../commands/interaction.ts';
import { streamCommand } from '../commands/run-command.ts';
import { textFiles } from '../commands/text-files.ts';
import { AFTER_SIGINT, MISUSE } from '../sh/exit-codes.ts';
import { resolvePath } from '../sh/files.ts';
import { parse } from '../sh/parse.ts';
import {
  type Keyboard,
  NotSimulated,
  Pace,
  type Process,
  type Program,
  ProgramError,
  readAll,
  type System,
  unlessKilled,
} from '../sh/process.ts';
import { openForWriting } from '../sh/redirect.ts';
import { Shell } from '../sh/shell.ts';
import { drawRandomVariable, Jump, ShellState } from '../sh/state.ts';
import { SyntaxProblem } from '../sh/syntax.ts';
import { type ChangingCommand, noteWrite, notingReads } from './changing-command.ts';
import { argumentsOf, commandTree } from './command-tree.ts';
import { EditorFiles } from './editor-files.ts';
import { notesOn } from './notes.ts';
import { isReading } from './only-reads.ts';
import { EDITORS, terminalPrograms } from './programs.ts';

export interface LineOptions extends Pick<Context, 'status'> {
  /** All that `-f` and similar flags can read, by name. */
  readonly files: Readonly<Record<string, string>>;
  /** Gets text in which the only control characters are tab and line feed. */
  write(text: string, stream: 'stdout' | 'stderr'): void;
  /** Ctrl-C aborts this signal. */
  readonly signal: AbortSignal;
  /** The width of the help. */
  readonly columns?: number;
  /** More commands. `run` gets the words after the name, `--help` too, and may wait only for the timeline. */
  readonly commands?: Readonly<Record<string, CallerCommand>>;
  readonly keyboard?: Keyboard;
  /** Shows a text in an editor, and resolves to what the user makes of it. */
  readonly edit?: Editor['edit'];
  /** Called at the end for each file that the line has written; without a text if it has removed it. */
  readonly onFile?: (name: string, text: string | undefined) => void;
  /** Called before each command that may change the cluster. */
  readonly onChange?: (command: ChangingCommand) => void;
}

interface CallerCommand {
  readonly summary: string;
  run(words: readonly string[], write: (text: string) => void, signal: AbortSignal): Promise<number>;
}

export const INSTALL_COMMAND = 'npm pack && npm install -g ./wherry-0.8.0.tgz';
const REAL_HINT = `\nFor a real cluster, run this in a clone of Wherry, with Node.js and Docker:\n  ${INSTALL_COMMAND} && wherry up`;
const EPILOGUE = `
A command may begin with kubectl, k or wherry. The shell has pipes, variables,
loops, $(…), > file and <<EOF, and these programs: curl, sleep, echo, cat, ls,
rm, vi, grep, head, tail, wc, sort, uniq, cut, tr, base64, seq and a few more.`;

const USE_JSONPATH = 'This shell lacks it. Use -o jsonpath, -o custom-columns, grep or cut';

/** Advice for the habits of a real shell. */
const refusals: Readonly<Record<string, string>> = {
  watch: 'Use "get <type> -w", or a loop: while sleep 2; do kubectl get pods; done',
  alias: 'This shell has no aliases, but "k" is kubectl already',
  nslookup: 'Run it in a pod: kubectl run -it --rm test --image busybox --restart Never -- nslookup <name>',
  wget: 'Use curl',
  jq: USE_JSONPATH,
  yq: USE_JSONPATH,
  awk: USE_JSONPATH,
  sed: USE_JSONPATH,
  xargs: USE_JSONPATH,
};

/** A cluster has one terminal, whose variables outlast a line. */
const states = new WeakMap<SimulatedCluster, ShellState>();

function stateOf(cluster: SimulatedCluster): ShellState {
  let state = states.get(cluster);
  if (state === undefined) {
    state = new ShellState(new Map(), '/');
    state.dialect = 'bash';
    // The shell is interactive. A link holds only the files that its lines name, so no pattern may match others.
    state.options = new Set(['i', 'f']);
    states.set(cluster, state);
  }
  return state;
}

/**
 * Runs a line of a terminal inside the simulation. It completes only while time passes, and never rejects.
 * @returns the exit code of its last command
 */
export async function runLine(cluster: SimulatedCluster, line: string, options: LineOptions): Promise<number> {
  const { clock, timeline, random } = cluster.world;
  const { signal, keyboard } = options;
  const writer = (stream: 'stdout' | 'stderr') => (text: string) => {
    if (!signal.aborted && text !== '') {
      options.write(escapeControls(text.replaceAll('\r\n', '\n')), stream);
    }
  };
  const stderr = writer('stderr');
  const files = new EditorFiles(options.files);
  const system: System = {
    clock,
    files,
    isBusybox: false,
    find: (name) => programOf(name, { cluster, options, files }),
  };
  const process: Process = {
    stdin: undefined,
    stdout: writer('stdout'),
    stderr,
    keyboard,
    signal,
    system,
    environment: new Map(),
    directory: '/',
    pace: new Pace(clock),
    depth: 0,
  };
  const special = (name: string) => (name === 'RANDOM' ? drawRandomVariable(random) : undefined);
  // In an event of its own, it does not matter how many microtasks an engine takes for an `import()`.
  await new Promise<void>((resolve) => timeline.after(0, resolve));
  try {
    const shell = new Shell(stateOf(cluster), { special, notBuiltIn: ['set', 'wait', 'exec'] });
    const code = await shell.run(parse(line), process);
    return signal.aborted ? AFTER_SIGINT : code;
  } catch (error) {
    if (signal.aborted) {
      return AFTER_SIGINT;
    }
    if (error instanceof Jump) {
      return error.value;
    }
    const isLacking = error instanceof NotSimulated || (error instanceof SyntaxProblem && error.kind === 'unsupported');
    stderr(isLacking ? `simulation: ${error.message} is not simulated\n` : `sh: ${describeError(error)}\n`);
    return MISUSE;
  } finally {
    for (const name of files.changed) {
      options.onFile?.(name, files.texts.get(name));
    }
  }
}

interface Terminal {
  readonly cluster: SimulatedCluster;
  readonly options: LineOptions;
  readonly files: EditorFiles;
}

/** Any other name is taken for a command of `wherry`. */
function programOf(name: string, terminal: Terminal): Program {
  const programs = terminalPrograms(terminal.cluster);
  const refusal = ownValue(refusals, name);
  if (EDITORS.includes(name)) {
    return (args, process) => editFile(args, process, terminal);
  }
  const program = ownValue(programs, name);
  if (program !== undefined) {
    return program;
  }
  return (args, process) => {
    if (refusal !== undefined) {
      throw new ProgramError(refusal, MISUSE);
    }
    const [first = '', ...rest] = argumentsOf([name, ...args]);
    // `help` or the name of `wherry` may come before these.
    const own = ['curl', 'sleep', 'echo', 'cat'].includes(first) ? programs[first] : undefined;
    return own === undefined ? runWherry([first, ...rest], process, terminal) : own(rest, process);
  };
}

async function editFile([name]: readonly string[], process: Process, { options, files }: Terminal): Promise<number> {
  if (name === undefined || options.edit === undefined) {
    throw new ProgramError("name a file, to open it in the playground's editor");
  }
  const before = files.texts.get(resolvePath('/', name).slice(1)) ?? '';
  // A name that cannot be written is refused before anything is typed.
  openForWriting(process, name, true);
  const after = await unlessKilled(options.edit(name, before), process.signal);
  openForWriting(process, name, false)(after);
  return 0;
}

async function runWherry(
  args: readonly string[],
  process: Process,
  { cluster, options, files }: Terminal,
): Promise<number> {
  const { stdout, stderr, keyboard, signal } = process;
  // A command holds virtual time while it reads, so its input must be complete before it starts.
  const readsAll = process.stdin !== undefined && args.some((word) => /^(-f=?|--filename=)?-$/.test(word));
  const stdin = readsAll ? await readAll(process.stdin) : undefined;
  const texts = Object.fromEntries(files.texts);
  const { clock } = cluster.world;
  const change: ChangingCommand = { args: withNameFirst(args), manifests: [], files: new Map(), writes: [] };
  if (!isReading(args)) {
    options.onChange?.(change);
  }
  const notes = new Set<string>();
  const { edit, commands = {} } = options;
  const keep = (name: string, text: string): void => options.onFile?.(name, text);
  const code = await streamCommand(cluster, args, {
    files: notingReads(textFiles(texts, stdin), change),
    user: { stdin: process.stdin, keyboard, editor: edit && { edit, keep } },
    signal,
    write: (text, stream) => (stream === 'stdout' ? stdout(text) : stderr(text)),
    onResponse(request, response) {
      noteWrite(change, request, response, clock.now());
      for (const note of notesOn(request, response, cluster.settings.nodes > 0)) {
        notes.add(note);
      }
    },
    columns: options.columns,
    status: options.status,
    more: Object.fromEntries(
      Object.entries(commands).map(([name, command]) => [name, callerCommand(name, command, args)]),
    ),
    realHint: REAL_HINT,
    epilogue: EPILOGUE,
  });
  const outcome = code === 0 ? 'succeeded' : 'failed';
  change.end = { atMs: clock.now(), outcome: signal.aborted ? 'interrupted' : outcome };
  signal.throwIfAborted();
  for (const note of notes) {
    stderr(`${note}\n`);
  }
  return code;
}

/** Flags such as `-n` may come before the command's name. */
function withNameFirst(args: readonly string[]): readonly string[] {
  const [name = ''] = normalizeArguments(args, commandTree());
  const index = args.indexOf(name);
  return index > 0 ? [name, ...args.toSpliced(index, 1)] : args;
}

function callerCommand(name: string, { summary, run }: CallerCommand, args: readonly string[]): Definition {
  return (parent, { terminal, signal }) =>
    parent
      .command(`${name} [words...]`)
      .description(summary)
      .helpOption(false)
      .allowUnknownOption()
      .action(async () => {
        const words = args.slice(args.indexOf(name) + 1);
        const write = (text: string): void => {
          void terminal.write(text);
        };
        const code = await run(words, write, signal);
        if (code !== 0) {
          throw new Exit(code);
        }
      });
}
