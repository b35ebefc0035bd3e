import { ownValue } from '@wherry/formats';
import { describeError, Exit, Failure } from '@wherry/kubectl/failure';
import { escapeControls } from '@wherry/kubectl/portable';
import { CommanderError } from 'commander';
import type { SimulatedCluster } from '../cluster/cluster.ts';
import type { Write } from '../commands/program.ts';
import { checkLength, INTERRUPTED, streamCommand } from '../commands/run-command.ts';
import type { Definition } from '../commands/site.ts';
import { textFiles } from '../commands/text-files.ts';
import { builtins } from './builtins.ts';
import { type Filter, filterNames, openFilter } from './filters.ts';
import { argumentsOf, type Pipeline, parseLine } from './parse-line.ts';

export interface LineOptions {
  /** All that `-f` and similar flags can read, by name. */
  readonly files: Readonly<Record<string, string>>;
  /** Gets text in which the only control characters are tab and line feed. */
  write(text: string, stream: 'stdout' | 'stderr'): void;
  /** Ctrl-C. */
  readonly signal: AbortSignal;
  /** The width of the help. */
  readonly columns?: number;
  /** More commands. `run` gets the words after the name, `--help` too, and may wait only for the timeline. */
  readonly commands?: Readonly<Record<string, CallerCommand>>;
}

interface CallerCommand {
  readonly summary: string;
  run(words: readonly string[], write: (text: string) => void, signal: AbortSignal): Promise<number>;
}

export const INSTALL_COMMAND = 'npm pack && npm install -g ./wherry-0.2.0.tgz';
const REAL_HINT = `\nFor a real cluster, run this in a clone of Wherry, with Node.js and Docker:\n  ${INSTALL_COMMAND} && wherry up`;
const EPILOGUE = `
A command may begin with kubectl, k or wherry. Join commands with && or ;
and pipe into grep, head, tail, wc -l or apply -f -.`;
const SYNTAX_ERROR = 2;

const NO_LOOPS = 'This shell has no loops and no conditions: join commands with "&&" or ";"';
const NO_EDITOR = `Use the page's editor: copy the output of "get <type> <name> -o yaml" into it, change it, and apply it`;

/** Advice for the habits of a real shell. */
const refusals: Readonly<Record<string, string>> = {
  ...Object.fromEntries(['for', 'while', 'until', 'if', 'case'].map((name) => [name, NO_LOOPS])),
  ...Object.fromEntries(
    ['edit', 'vi', 'vim', 'nano'].map((name) => [name, `No editor runs in this terminal. ${NO_EDITOR}`]),
  ),
  ...Object.fromEntries(filterNames.map((name) => [name, `Here ${name} reads only from a pipe: get pods | ${name} …`])),
  ls: "The page's editor has the files",
  watch: 'There is no "watch" here: use "get <type> -w"',
};

/**
 * Runs a line of a terminal inside the simulation. It completes only while time passes, and never rejects.
 * @returns the exit code of its last command
 */
export async function runLine(cluster: SimulatedCluster, line: string, given: LineOptions): Promise<number> {
  const options: LineOptions = { ...given, write: (text, stream) => given.write(escapeControls(text), stream) };
  try {
    const lists = parseLine(line);
    for (const pipeline of lists.flat()) checkPipeline(pipeline);
    let code = 0;
    for (const list of lists) {
      for (const pipeline of list) {
        code = await runPipeline(cluster, pipeline, options);
        if (options.signal.aborted) return INTERRUPTED;
        if (code !== 0) break;
      }
    }
    return code;
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode;
    options.write(`wherry: ${describeError(error)}\n`, 'stderr');
    return SYNTAX_ERROR;
  }
}

const isFilter = ([name = '']: readonly string[]): boolean => filterNames.includes(name);

function checkPipeline([first = [], ...rest]: Pipeline): void {
  const refusal = ownValue(refusals, argumentsOf(first)[0] ?? '');
  if (refusal !== undefined) throw new Failure(refusal);
  const other = rest.find((words) => !isFilter(words) && !words.some((word) => /^(-f=?|--filename=)?-$/.test(word)));
  if (other !== undefined)
    throw new Failure(`Cannot pipe into "${other[0]}": only into grep, head, tail, wc -l, and commands with "-f -"`);
}

/** Filters get each line at once. A command that reads standard input starts when the one before it has ended. */
async function runPipeline(
  cluster: SimulatedCluster,
  pipeline: Pipeline,
  options: LineOptions,
  stdin?: string,
): Promise<number> {
  const next = pipeline.findIndex((words, index) => index > 0 && !isFilter(words));
  const [words = [], ...filterWords] = next === -1 ? pipeline : pipeline.slice(0, next);
  let piped = '';
  const write = (text: string): void => {
    checkLength(piped);
    if (next === -1) options.write(text, 'stdout');
    else piped += text;
  };
  const closed = new AbortController();
  const filtered = filterChain(filterWords, options, write, () => closed.abort());
  const stdout = filterWords.length === 0 ? write : filtered.write;
  const more = Object.entries(options.commands ?? {}).map(([name, command]) => [
    name,
    callerCommand(name, command, words),
  ]);
  const code = await streamCommand(cluster, argumentsOf(words), {
    files: textFiles(options.files, stdin),
    signal: AbortSignal.any([options.signal, closed.signal]),
    write: (text, stream) => (stream === 'stdout' ? stdout(text) : options.write(text, stream)),
    columns: options.columns,
    more: { ...builtins, ...Object.fromEntries(more) },
    realHint: REAL_HINT,
    epilogue: EPILOGUE,
  });
  if (options.signal.aborted) return INTERRUPTED;
  const last = filtered.end() ?? code;
  return next === -1 ? last : runPipeline(cluster, pipeline.slice(next), options, piped);
}

/** @param close called when a filter wants no more lines, as SIGPIPE tells a process */
function filterChain(pipeline: Pipeline, output: { write: Write }, write: (text: string) => void, close: () => void) {
  const filters: Filter[] = [];
  const feed = (index: number, line: string): void => {
    const filter = filters[index];
    if (filter === undefined) write(`${line}\n`);
    else if (!filter.line(line)) close();
  };
  filters.push(...pipeline.flatMap((words, index) => openFilter(words, output, (line) => feed(index + 1, line)) ?? []));
  let partial = '';
  return {
    write(text: string): void {
      checkLength(partial);
      const lines = (partial + text).split('\n');
      partial = lines.pop() ?? '';
      for (const line of lines) feed(0, line);
    },
    /** @returns the exit code of the last filter */
    end(): number | undefined {
      if (partial !== '') filters[0]?.line(partial, true);
      return filters.map((filter) => filter.end()).at(-1);
    },
  };
}

function callerCommand(name: string, { summary, run }: CallerCommand, words: readonly string[]): Definition {
  return (parent, { terminal, signal }) =>
    parent
      .command(`${name} [words...]`)
      .description(summary)
      .helpOption(false)
      .allowUnknownOption()
      .action(async () => {
        const args = argumentsOf(words);
        const code = await run(args.slice(args.indexOf(name) + 1), (text) => void terminal.write(text), signal);
        if (code !== 0) throw new Exit(code);
      });
}
