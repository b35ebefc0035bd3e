// The input of the programs that read files or their standard input.
import { forEachFile } from './file-programs.ts';
import { type Input, Pipe, type Process, readAll, readLine } from './process.ts';

/** The named files one after another, or else the standard input. */
export async function inputOf(program: string, names: readonly string[], process: Process) {
  if (names.length === 0) {
    return { input: process.stdin ?? (await typed(process)), code: 0 };
  }
  const piped = names.includes('-') ? await readAll(process.stdin) : '';
  const input = new Pipe();
  const isVerbose = program === 'cat' || program === 'tail';
  const failures = [isVerbose ? `${program}: can't open '%'` : `${program}: %`, `${program}: %`] as const;
  const code = forEachFile(names, process, failures, (path, name) => {
    if (path !== '/dev/null') {
      input.write(name === '-' ? piped : process.system.files.read(path));
    }
  });
  input.close();
  return { input, code };
}

/** What the user types until Ctrl-D. */
async function typed({ keyboard }: Process): Promise<Input> {
  const input = new Pipe();
  for (let line = await keyboard?.readLine(''); line !== undefined; line = await keyboard?.readLine('')) {
    input.write(`${line}\n`);
  }
  input.close();
  return input;
}

export async function* linesOf(input: Input): AsyncGenerator<string> {
  for (let line = await readLine(input); line !== undefined; line = await readLine(input)) {
    yield line;
  }
}

export const chomp = (line: string): string => (line.endsWith('\n') ? line.slice(0, -1) : line);
