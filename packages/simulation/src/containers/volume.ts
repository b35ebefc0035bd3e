import { FileProblem, type FileStatus, parentOf } from '../sh/files.ts';

export interface Entry extends FileStatus {
  readonly text: string;
  /** A user's ID. */
  readonly owner: number;
  /** The real one has contents that the simulation lacks. */
  readonly isUnknown?: boolean;
}

const ENTRIES_MAX = 2_000;
const CHARACTERS_MAX = 4 << 20;

export const directory = (mode = 0o755): Entry => ({ kind: 'directory', mode, text: '', owner: 0 });

export const file = (text: string, mode = 0o644): Entry => ({ kind: 'file', mode, text, owner: 0 });

/** A tree of files in memory: a volume, or a container's own layer. Paths begin with `/`. */
export class Volume {
  readonly #entries = new Map<string, Entry>([['/', directory(0o777)]]);
  #characters = 0;

  get(path: string): Entry | undefined {
    return this.#entries.get(path);
  }

  get paths(): readonly string[] {
    return [...this.#entries.keys()];
  }

  /** Sets an entry, and makes the missing directories above it. */
  set(path: string, entry: Entry): void {
    if (path !== '/' && !this.#entries.has(parentOf(path))) {
      this.set(parentOf(path), directory());
    }
    this.#characters += entry.text.length - (this.#entries.get(path)?.text.length ?? 0);
    this.#entries.set(path, entry);
  }

  copy(): Volume {
    const copy = new Volume();
    for (const [path, entry] of this.#entries) {
      copy.set(path, entry);
    }
    return copy;
  }

  /** @throws FileProblem if a container may not add that much */
  requireRoom(characters: number): void {
    if (this.#entries.size > ENTRIES_MAX || this.#characters + characters > CHARACTERS_MAX) {
      throw new FileProblem('No space left on device (a simulated volume holds 4 MiB and 2,000 files)');
    }
  }

  /** Removes an entry and everything below it. The root itself stays. */
  remove(path: string): void {
    for (const [each, { text }] of this.#entries) {
      if (each === '/' || !isWithin(each, path)) {
        continue;
      }
      this.#entries.delete(each);
      this.#characters -= text.length;
    }
  }
}

export const isWithin = (path: string, top: string): boolean => top === '/' || `${path}/`.startsWith(`${top}/`);
