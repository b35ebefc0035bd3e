import { FileProblem, type FileStatus, type Files, NO_SUCH_FILE } from '../sh/files.ts';

const FILES_MAX = 30;
const FILE_CHARACTERS_MAX = 256 << 10;
const NO_FOLDERS = 'the editor has no folders';

/** The editor's files as a shell sees them: one directory. */
export class EditorFiles implements Files {
  readonly texts: Map<string, string>;
  /** The names of those that were written or removed. */
  readonly changed = new Set<string>();

  constructor(texts: Readonly<Record<string, string>>) {
    this.texts = new Map(Object.entries(texts));
  }

  status(path: string): FileStatus | undefined {
    if (path === '/') {
      return { kind: 'directory', mode: 0o755 };
    }
    return this.texts.has(path.slice(1)) ? { kind: 'file', mode: 0o644 } : undefined;
  }

  read(path: string): string {
    const text = this.texts.get(path.slice(1));
    if (text === undefined) {
      throw new FileProblem(NO_SUCH_FILE);
    }
    return text;
  }

  list(): readonly string[] {
    return [...this.texts.keys()].sort();
  }

  write(path: string, text: string, how: 'replace' | 'append'): void {
    const name = path.slice(1);
    const before = this.texts.get(name);
    if (name.includes('/')) {
      throw new FileProblem(NO_FOLDERS);
    }
    if (before === undefined && !/^\w[\w.-]{0,79}$/.test(name)) {
      throw new FileProblem('a name has at most 80 letters, digits, dots and dashes');
    }
    if (before === undefined && this.texts.size >= FILES_MAX) {
      throw new FileProblem(`the editor holds at most ${FILES_MAX} files`);
    }
    const after = how === 'append' ? (before ?? '') + text : text;
    if (after.length > FILE_CHARACTERS_MAX) {
      throw new FileProblem('a file has at most 256 KiB');
    }
    this.texts.set(name, after);
    this.changed.add(name);
  }

  makeDirectory(): void {
    throw new FileProblem(NO_FOLDERS);
  }

  /** A file of the editor has no mode. */
  setMode(): void {}

  remove(path: string): void {
    if (!this.texts.delete(path.slice(1))) {
      throw new FileProblem(NO_FOLDERS);
    }
    this.changed.add(path.slice(1));
  }
}
