import { baseName, FileProblem, type Files, NO_SUCH_FILE, parentOf, resolvePath } from '../sh/files.ts';
import { NotSimulated } from '../sh/process.ts';
import { directory, type Entry, file, isWithin, type Volume } from './volume.ts';

export interface VolumeMount {
  readonly path: string;
  readonly volume: Volume;
  /** What of the volume is mounted; `/` for all of it. */
  readonly subPath: string;
  readonly isReadOnly: boolean;
}

/** The files that a container sees. Of the permissions, only that to write is checked. */
export class ContainerFiles implements Files {
  /** The deepest first. */
  readonly #mounts: readonly VolumeMount[];
  readonly #root: VolumeMount;
  readonly #user: number;

  constructor(root: VolumeMount, mounts: readonly VolumeMount[], user: number) {
    this.#root = root;
    this.#mounts = mounts.toSorted((one, other) => other.path.length - one.path.length);
    this.#user = user;
    for (const { path } of mounts) {
      if (root.volume.get(path) === undefined) {
        root.volume.set(path, directory());
      }
    }
  }

  /** @throws NotSimulated in a directory whose contents are unknown */
  status(path: string): Entry | undefined {
    const entry = this.#entry(path);
    if (entry === undefined && this.#isInUnknown(path)) {
      throw new NotSimulated(`the file ${path}`);
    }
    return entry;
  }

  /** Whether the file is known to exist. */
  has(path: string): boolean {
    return this.#entry(path) !== undefined;
  }

  read(path: string): string {
    const entry = this.#existing(path);
    if (entry.kind === 'directory') {
      throw new FileProblem('Is a directory');
    }
    if (entry.isUnknown) {
      throw new NotSimulated(`the content of ${path}`);
    }
    return entry.text;
  }

  list(path: string): readonly string[] {
    const entry = this.#existing(path);
    if (entry.kind !== 'directory') {
      throw new FileProblem('Not a directory');
    }
    if (entry.isUnknown) {
      throw new NotSimulated(`the content of ${path}`);
    }
    const { volume, inner } = this.#locate(path);
    const own = volume.paths.filter((each) => each !== '/' && parentOf(each) === inner);
    const mounted = this.#mounts.map((mount) => mount.path).filter((each) => parentOf(each) === path);
    return [...new Set([...own, ...mounted].map(baseName))].sort();
  }

  write(path: string, text: string, how: 'replace' | 'append'): void {
    const before = this.#entry(path);
    if (before?.kind === 'directory') {
      throw new FileProblem('Is a directory');
    }
    const { volume, inner } = this.#writable(path, before ?? this.#parent(path));
    const { mode, owner } = before ?? { ...file(''), owner: this.#user };
    const after = how === 'append' && before !== undefined ? before : { ...file('', mode), owner };
    if (text !== '' || before === undefined) {
      volume.requireRoom(text.length);
    }
    volume.set(inner, { ...after, text: after.text + text });
  }

  makeDirectory(path: string): void {
    if (this.has(path)) {
      throw new FileProblem('File exists');
    }
    const { volume, inner } = this.#writable(path, this.#parent(path));
    volume.requireRoom(0);
    volume.set(inner, { ...directory(), owner: this.#user });
  }

  setMode(path: string, mode: number): void {
    const entry = this.#existing(path);
    const { volume, inner } = this.#writable(path, { ...entry, mode: 0 });
    volume.set(inner, { ...entry, mode });
  }

  remove(path: string): void {
    this.#existing(path);
    if (path === '/' || this.#mounts.some((mount) => isWithin(mount.path, path))) {
      throw new FileProblem('Device or resource busy');
    }
    const { volume, inner } = this.#writable(path, this.#parent(path));
    volume.remove(inner);
  }

  #locate(path: string) {
    const mount = this.#mounts.find((each) => isWithin(path, each.path)) ?? this.#root;
    return { ...mount, inner: resolvePath(mount.subPath, `./${path.slice(mount.path.length)}`) };
  }

  #entry(path: string): Entry | undefined {
    const { volume, inner } = this.#locate(path);
    return volume.get(inner);
  }

  #isInUnknown(path: string): boolean {
    const parent = this.#entry(parentOf(path));
    return parent === undefined ? path !== '/' && this.#isInUnknown(parentOf(path)) : parent.isUnknown === true;
  }

  #existing(path: string): Entry {
    const entry = this.status(path);
    if (entry === undefined) {
      throw new FileProblem(NO_SUCH_FILE);
    }
    return entry;
  }

  #parent(path: string): Entry {
    const parent = this.#existing(parentOf(path));
    if (parent.kind !== 'directory') {
      throw new FileProblem('Not a directory');
    }
    return parent;
  }

  /** @param guard the entry whose permissions decide */
  #writable(path: string, guard: Entry) {
    const place = this.#locate(path);
    if (place.isReadOnly) {
      throw new FileProblem('Read-only file system');
    }
    if (this.#user !== 0 && this.#user !== guard.owner && (guard.mode & 0o002) === 0) {
      throw new FileProblem('Permission denied');
    }
    return place;
  }
}
