// POSIX's Shell Command Language: 2.7 Redirection.
import { expandText, type Scope } from './expand.ts';
import { FileProblem, NO_SUCH_FILE, resolvePath } from './files.ts';
import { NotSimulated, Pipe, type Process, ProgramError, type Write } from './process.ts';
import type { Redirection } from './syntax.ts';

/** @throws ProgramError if a file cannot be opened */
export async function redirected(
  process: Process,
  redirections: readonly Redirection[],
  scope: Scope,
): Promise<Process> {
  let result = process;
  for (const { descriptor, operator, word } of redirections) {
    const text = await expandText(word, scope);
    if (operator === '<<') {
      result = { ...result, stdin: Pipe.of(text) };
    } else if (operator === '<') {
      result = { ...result, stdin: Pipe.of(read(process, text)) };
    } else {
      const write = operator === '>&' ? duplicate(result, text) : openForWriting(result, text, operator === '>>');
      result = descriptor === 2 ? { ...result, stderr: write } : { ...result, stdout: write };
    }
  }
  return result;
}

function duplicate({ stdout, stderr }: Process, descriptor: string): Write {
  if (descriptor === '1') {
    return stdout;
  }
  if (descriptor === '2') {
    return stderr;
  }
  throw new NotSimulated(`the redirection >&${descriptor}`);
}

function read({ system, directory }: Process, name: string): string {
  try {
    return name === '/dev/null' ? '' : system.files.read(resolvePath(directory, name));
  } catch (error) {
    if (!(error instanceof FileProblem)) {
      throw error;
    }
    throw new ProgramError(`can't open ${name}: ${error.message === NO_SUCH_FILE ? 'no such file' : error.message}`);
  }
}

/** @throws ProgramError, as the function does that it returns */
export function openForWriting(process: Process, name: string, appends: boolean): Write {
  const { files, isBusybox } = process.system;
  const path = resolvePath(process.directory, name);
  if (path === '/dev/null') {
    return () => undefined;
  }
  if (path === '/dev/stdout') {
    return process.stdout;
  }
  if (path === '/dev/stderr') {
    return process.stderr;
  }
  const write = (text: string, how: 'replace' | 'append', describe: (reason: string) => string): void => {
    try {
      files.write(path, text, how);
    } catch (error) {
      throw error instanceof FileProblem ? new ProgramError(describe(error.message)) : error;
    }
  };
  write('', appends ? 'append' : 'replace', (reason) => {
    if (!isBusybox) {
      return `cannot create ${name}: ${reason}`;
    }
    return `can't create ${name}: ${reason === NO_SUCH_FILE ? 'nonexistent directory' : reason}`;
  });
  return (text) => write(text, 'append', (reason) => `write error: ${reason}`);
}
