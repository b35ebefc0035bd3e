export interface FileStatus {
  readonly kind: 'file' | 'directory';
  readonly mode: number;
}

/** Paths are absolute and have no `.` or `..`. Each method but `status` throws a FileProblem. */
export interface Files {
  status(path: string): FileStatus | undefined;
  read(path: string): string;
  /** The names in a directory, sorted. */
  list(path: string): readonly string[];
  write(path: string, text: string, how: 'replace' | 'append'): void;
  makeDirectory(path: string): void;
  setMode(path: string, mode: number): void;
  /** Removes a file, or a directory with its contents. */
  remove(path: string): void;
}

/** The message of this error is that of `strerror`. */
export class FileProblem extends Error {}

export const NO_SUCH_FILE = 'No such file or directory';

export function resolvePath(directory: string, path: string): string {
  const names: string[] = [];
  for (const name of (path.startsWith('/') ? path : `${directory}/${path}`).split('/')) {
    if (name === '..') {
      names.pop();
    } else if (name !== '' && name !== '.') {
      names.push(name);
    }
  }
  return `/${names.join('/')}`;
}

export const parentOf = (path: string): string => resolvePath(path, '..');

export const baseName = (path: string): string => path.replace(/\/+$/, '').replace(/.*\//s, '');

/** Works like `mkdir -p`. */
export function makeDirectories(files: Files, path: string): void {
  if (files.status(path)?.kind === 'directory') {
    return;
  }
  makeDirectories(files, parentOf(path));
  files.makeDirectory(path);
}
