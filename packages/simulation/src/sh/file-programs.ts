// The programs that act on files. Their errors are those of BusyBox 1.35 and of GNU's coreutils.
import { baseName, FileProblem, type Files, makeDirectories, NO_SUCH_FILE, resolvePath } from './files.ts';
import { readOptions } from './options.ts';
import { NotSimulated, type Process, type Program, ProgramError, type Programs } from './process.ts';

/**
 * Does something with each file, and goes on after a failure.
 * @param failures how BusyBox and how GNU begin the message; `%` is the file
 * @returns the exit code
 */
export function forEachFile(
  names: readonly string[],
  { system, directory, stderr }: Process,
  failures: readonly [busybox: string, gnu: string],
  act: (path: string, name: string) => void,
): number {
  let code = 0;
  for (const name of names) {
    try {
      act(resolvePath(directory, name), name);
    } catch (error) {
      if (!(error instanceof FileProblem)) {
        throw error;
      }
      stderr(`${failures[system.isBusybox ? 0 : 1].replace('%', () => name)}: ${error.message}\n`);
      code = 1;
    }
  }
  return code;
}

function existing(files: Files, path: string) {
  const status = files.status(path);
  if (status === undefined) {
    throw new FileProblem(NO_SUCH_FILE);
  }
  return status;
}

const ls: Program = (args, process) => {
  const { files, isBusybox } = process.system;
  const options = readOptions('ls', args, '1 a A l h');
  const names = options.operands.length === 0 ? ['.'] : options.operands;
  const print = (path: string, name: string): void =>
    process.stdout(options.has('l') ? `${longEntry(files, path)} ${name}\n` : `${name}\n`);
  const code = forEachFile(names, process, ['ls: %', "ls: cannot access '%'"], (path, name) => {
    if (existing(files, path).kind === 'file') {
      return print(path, name);
    }
    if (names.length > 1) {
      process.stdout(`${name === names[0] ? '' : '\n'}${name}:\n`);
    }
    const entries = files.list(path).filter((entry) => options.has('a') || options.has('A') || !entry.startsWith('.'));
    for (const entry of options.has('a') ? ['.', '..', ...entries] : entries) {
      print(resolvePath(path, entry), entry);
    }
  });
  // GNU's ls exits with 2 where that of BusyBox exits with 1.
  return isBusybox ? code : 2 * code;
};

/** Files have no owner, time or links here, so `ls -l` shows only the mode. */
function longEntry(files: Files, path: string): string {
  const { kind, mode } = existing(files, path);
  const bits = [...'rwxrwxrwx'].map((letter, index) => (mode & (0o400 >> index) ? letter : '-'));
  return (kind === 'file' ? '-' : 'd') + bits.join('');
}

const touch: Program = (args, process) =>
  forEachFile(readOptions('touch', args, '').operands, process, ['touch: %', "touch: cannot touch '%'"], (path) => {
    if (process.system.files.status(path)?.kind !== 'directory') {
      process.system.files.write(path, '', 'append');
    }
  });

const mkdir: Program = (args, process) => {
  const { files } = process.system;
  const options = readOptions('mkdir', args, 'p|parents');
  const failures = ["mkdir: can't create directory '%'", "mkdir: cannot create directory '%'"] as const;
  return forEachFile(options.operands, process, failures, (path) =>
    options.has('p') ? makeDirectories(files, path) : files.makeDirectory(path),
  );
};

const rm: Program = (args, process) => {
  const { files } = process.system;
  const options = readOptions('rm', args, 'f|force r|R|recursive');
  return forEachFile(options.operands, process, ["rm: can't remove '%'", "rm: cannot remove '%'"], (path) => {
    if (options.has('f') && files.status(path) === undefined) {
      return;
    }
    if (existing(files, path).kind === 'directory' && !options.has('r')) {
      throw new FileProblem('Is a directory');
    }
    files.remove(path);
  });
};

const chmod: Program = ([change = '', ...names], process) => {
  const { files } = process.system;
  if (!/^([0-7]{3,4}|[ua]?\+x)$/.test(change)) {
    throw new NotSimulated(`"chmod ${change}"`);
  }
  return forEachFile(names, process, ['chmod: %', "chmod: cannot access '%'"], (path) =>
    files.setMode(path, change.endsWith('x') ? existing(files, path).mode | 0o111 : Number.parseInt(change, 8)),
  );
};

function copy(files: Files, from: string, to: string): void {
  const { kind, mode } = existing(files, from);
  if (`${to}/`.startsWith(`${from}/`) || from === '/') {
    throw new FileProblem('Invalid argument');
  }
  if (kind === 'file') {
    const isNew = files.status(to) === undefined;
    files.write(to, files.read(from), 'replace');
    if (isNew) {
      files.setMode(to, mode);
    }
    return;
  }
  makeDirectories(files, to);
  for (const name of files.list(from)) {
    copy(files, resolvePath(from, name), resolvePath(to, name));
  }
}

const copyOrMove =
  (program: 'cp' | 'mv'): Program =>
  (args, process) => {
    const { files } = process.system;
    const options = readOptions(program, args, 'f r|R|a L p');
    const sources = options.operands.slice(0, -1);
    if (sources.length === 0) {
      throw new ProgramError('missing file operand');
    }
    const target = resolvePath(process.directory, options.operands.at(-1) ?? '');
    const verb = program === 'cp' ? 'copy' : 'rename';
    return forEachFile(
      sources,
      process,
      [`${program}: can't ${verb} '%'`, `${program}: cannot ${verb} '%'`],
      (path, name) => {
        if (program === 'cp' && !options.has('r') && existing(files, path).kind === 'directory') {
          throw new FileProblem('Is a directory');
        }
        copy(files, path, files.status(target)?.kind === 'directory' ? resolvePath(target, baseName(name)) : target);
        if (program === 'mv') {
          files.remove(path);
        }
      },
    );
  };

export const filePrograms: Programs = { ls, touch, mkdir, rm, chmod, cp: copyOrMove('cp'), mv: copyOrMove('mv') };
