import { text as examples } from '#built/files/examples';
import type { ForeignCourse } from '../src/course/course.ts';
import { namedFiles } from '../src/files/file-names.ts';
import type { FileChange } from '../src/protocol/calls.ts';
import type { Recording } from '../src/protocol/recording.ts';

const STORAGE_KEY = 'wherry-playground-files';
const FILES_MAX = 30;
export const FILE_CHARACTERS_MAX = 256 << 10;
const NAME_CHARACTERS_MAX = 80;
/** How long the browser has to begin a download. */
const DOWNLOAD_URL_MS = 60_000;

/** What the browser stores: the files that differ from the initial ones, and null for one of those that was deleted. */
type Stored = Map<string, string | null>;

function parseStored(json: string | null): Stored {
  const isEntry = (entry: unknown): entry is [string, string | null] =>
    Array.isArray(entry) && typeof entry[0] === 'string' && (typeof entry[1] === 'string' || entry[1] === null);
  try {
    return new Map((JSON.parse(json ?? '[]') as unknown[]).filter(isEntry));
  } catch {
    // Another program on this host has used the key, so it holds no file.
    return new Map();
  }
}

interface FilesHost {
  warn(text: string): void;
  /** Another tab has changed a file. */
  onChange(): void;
}

/** The editor's files. They stay in this browser, all of whose tabs share them, and are the only files that a command can read. */
export class Files {
  readonly texts: Map<string, string>;
  /** Counts the changes that commands and other tabs have made. */
  written = 0;
  /** The files whose texts the last command has got. */
  #given = new Set<string>();
  readonly #warn: (text: string) => void;
  readonly #storageKey: string;
  readonly #initial: Map<string, string>;
  readonly #ofCourse: ForeignCourse['files'];

  /** @param course a teacher's has files of its own, apart from the student's */
  constructor({ warn, onChange }: FilesHost, course: ForeignCourse | undefined) {
    const storageKey = course === undefined ? STORAGE_KEY : `${STORAGE_KEY}:${course.id}`;
    const ofCourse = course?.editorFiles.map((path) => [path, course.files[path] ?? ''] as const);
    this.#warn = warn;
    this.#storageKey = storageKey;
    this.#initial = new Map(ofCourse ?? Object.entries<string>(JSON.parse(examples)));
    this.#ofCourse = course?.files ?? {};
    this.texts = new Map(this.#initial);
    try {
      this.#takeStored(new Map(), parseStored(localStorage.getItem(storageKey)));
    } catch {
      // Without storage the initial files are enough. `save` tells the user as soon as there is something to lose.
    }
    addEventListener('storage', ({ key, oldValue, newValue }) => {
      if (key !== storageKey) {
        return;
      }
      this.#takeStored(parseStored(oldValue), parseStored(newValue));
      this.written++;
      onChange();
    });
  }

  /** Adds the course's files that an answer, a hint or a solution names, when that is shown. The student's own texts stay. */
  reveal(paths: readonly string[]): void {
    for (const path of paths.filter((each) => !this.#initial.has(each))) {
      const text = this.#ofCourse[path] ?? '';
      this.#initial.set(path, text);
      this.texts.set(path, this.texts.get(path) ?? text);
    }
  }

  #takeStored(before: Stored, after: Stored): void {
    for (const name of new Set([...before.keys(), ...after.keys()])) {
      if (before.get(name) === after.get(name)) {
        continue;
      }
      const text = after.has(name) ? after.get(name) : this.#initial.get(name);
      if (typeof text === 'string') {
        this.texts.set(name, text);
      } else {
        this.texts.delete(name);
      }
    }
  }

  /**
   * Adds a file. If the name is taken by another text, the new file gets a numbered name.
   * @returns the name that the file got
   * @throws Error beyond the limits
   */
  add(wanted: string, text: string): string {
    if (text.length > FILE_CHARACTERS_MAX) {
      throw new Error(`${wanted} is larger than 256 KiB, the limit of a file.`);
    }
    const safe = wanted.replace(/[^\w.-]/g, '-').replace(/^[.-]+/, '');
    const plain = safe.slice(-NAME_CHARACTERS_MAX) || 'file.yaml';
    const hasOtherText = (name: string): boolean => this.texts.has(name) && this.texts.get(name) !== text;
    let name = plain;
    for (let number = 2; hasOtherText(name); number++) {
      name = plain.replace(/(\.\w+)?$/, `-${number}$1`);
    }
    if (!this.texts.has(name) && this.texts.size >= FILES_MAX) {
      throw new Error(`The editor holds at most ${FILES_MAX} files. Delete one to add ${name}.`);
    }
    this.save(name, text);
    return name;
  }

  /** @param text undefined deletes the file */
  save(name: string, text: string | undefined): void {
    if (text === undefined) {
      this.texts.delete(name);
    } else {
      this.texts.set(name, text);
    }
    try {
      // Read again, because another tab may have changed other files.
      const stored = parseStored(localStorage.getItem(this.#storageKey));
      if (text === this.#initial.get(name)) {
        stored.delete(name);
      } else {
        stored.set(name, text ?? null);
      }
      localStorage.setItem(this.#storageKey, JSON.stringify([...stored]));
    } catch {
      this.#warn('This browser does not store the editor’s files, so they last only as long as this page.');
    }
  }

  /**
   * Takes what a command has written. It replaces or removes only a file that the command has seen, and so never one
   * that was edited after a replayed command first ran.
   */
  take({ name, text, isReplayed }: FileChange): void {
    const exists = this.texts.has(name);
    if (exists && isReplayed) {
      return;
    }
    if (!exists && text === undefined) {
      return;
    }
    try {
      if (exists && this.#given.has(name)) {
        this.save(name, text);
      } else if (text === undefined) {
        this.#warn(`${name} stays: to remove it, name it in the command.`);
      } else {
        const addedAs = this.add(name, text);
        if (addedAs !== name) {
          this.#warn(`${name} stays as it was. The new text is in a file of its own.`);
        }
      }
    } catch (error) {
      this.#warn((error as Error).message);
    }
    this.written++;
  }

  /**
   * Adds the last version of each file that a link has used, as far as there is room.
   * @returns the names that the files got, by those in the link. The one that was used last is at the end
   */
  adopt({ scene, actions }: Recording): ReadonlyMap<string, string> {
    const used = new Map<string, string>();
    for (const [, action] of actions) {
      if (action.kind !== 'command') {
        continue;
      }
      for (const [name, text] of Object.entries(action.files ?? {})) {
        if (text !== '') {
          used.delete(name);
          used.set(name, text);
        }
      }
    }
    if (scene.kind === 'experiment' && scene.text !== undefined) {
      for (const [name, text] of Object.entries(scene.files ?? {})) {
        used.set(name, text);
      }
      used.set(`${scene.name}.yaml`, scene.text);
    }
    const names = new Map<string, string>();
    try {
      for (const [name, text] of used) {
        names.set(name, this.texts.get(name) === text ? name : this.add(name, text));
      }
    } catch (error) {
      this.#warn((error as Error).message);
    }
    return names;
  }

  /**
   * Chooses the files for a command, and remembers which it has seen. A link holds only the files that its commands
   * have named. A line that may have misspelt one gets all the names.
   */
  giveTo(line: string): Readonly<Record<string, string>> {
    const wantsFile = /(^|\s)(-f|--filename|--from-file|cat|ls)\b|>/.test(line);
    // A variable may hold any name.
    const wantsAll = /(-f|--filename|--from-file|cat|<)[ =]+"?\$/.test(line);
    this.#given = new Set(wantsAll ? this.texts.keys() : namedFiles(line, this.texts));
    const files = new Map<string, string>();
    for (const [name, text] of this.texts) {
      if (this.#given.has(name)) {
        files.set(name, text);
      } else if (wantsFile) {
        files.set(name, '');
      }
    }
    return Object.fromEntries(files);
  }
}

/**
 * Like kubectl, this function takes UTF-8, and UTF-16 with a byte order mark.
 * @throws Error for anything else
 */
export async function readText(file: File): Promise<string> {
  if (file.size > 2 * FILE_CHARACTERS_MAX) {
    throw new Error(`${file.name} is larger than 256 KiB, the limit of a file.`);
  }
  const bytes = new Uint8Array(await file.arrayBuffer());
  try {
    return new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes);
  } catch (cause) {
    throw new Error(`${file.name} is not text in UTF-8 or UTF-16.`, { cause });
  }
}

/** Detects the encoding by the byte order mark. */
function encodingOf([first, second]: Uint8Array): string {
  if (first === 0xff && second === 0xfe) {
    return 'utf-16le';
  }
  if (first === 0xfe && second === 0xff) {
    return 'utf-16be';
  }
  return 'utf-8';
}

/** Lets the browser save a text. */
export function download(name: string, text: string): void {
  const href = URL.createObjectURL(new Blob([text], { type: 'application/octet-stream' }));
  const link = document.createElement('a');
  link.href = href;
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_URL_MS);
}
