// The files that the lessons and challenges of a course name: in their steps, in a student's commands, and in links.
import { yamlProblem } from '@wherry/client';
import { didYouMean } from '@wherry/formats';
import { type Locate, mapArguments, splitArguments } from '@wherry/lab';
import type { CourseFiles } from './course.ts';
import { type Folder, resolveFrom } from './folder.ts';
import { MISSING_SEPARATOR, manifestProblems } from './manifest-problems.ts';
import { manualLink, mistakeAt, type Names } from './read-prose.ts';

const FILES_MAX = 200;
const CHARACTERS_MAX = 4 << 20;
/** The editor holds 30, and a student needs some of them. */
const EDITOR_FILES_MAX = 20;
const MANIFEST = /\.(ya?ml|json)$/;

/** Reads each file when it is first named, and keeps it. The paths that it returns lead from the course's folder. */
export class NamedFiles {
  readonly #folder: Folder;
  readonly #parts: readonly string[] | undefined;
  readonly #texts = new Map<string, string>();
  readonly #forEditor = new Set<string>();
  #characters = 0;

  /** @param parts the files of all lessons and challenges; absent if one is read without the others */
  constructor(folder: Folder, parts?: readonly string[]) {
    this.#folder = folder;
    this.#parts = parts;
  }

  get files(): CourseFiles {
    return Object.fromEntries(this.#texts);
  }

  /** @throws Error beyond a limit */
  read(path: string): string {
    const known = this.#texts.get(path);
    if (known !== undefined) {
      return known;
    }
    const text = this.#folder.read(path);
    this.#characters += text.length;
    if (this.#texts.size >= FILES_MAX || this.#characters > CHARACTERS_MAX) {
      throw new Error(`with ${path}, the course would pass its limit of ${FILES_MAX} files and 4 MiB`);
    }
    this.#texts.set(path, text);
    return text;
  }

  /** @throws Error unless it is in the course */
  find(file: string, named: string): string {
    const path = resolveFrom(file, named);
    if (path === undefined) {
      throw new Error(`"${named}" is outside the course's folder`);
    }
    if (this.#folder.kindOf(path) !== undefined) {
      return path;
    }
    const isFromRoot = resolveFrom('', named) === named && this.#folder.kindOf(named) !== undefined;
    const advice = isFromRoot
      ? `; a path is relative to ${file}`
      : (didYouMean(path, this.#folder.filesBelow('')) ?? '');
    throw new Error(`the course has no file "${path}"${advice}`);
  }

  /** Returns the function that locates the files that the steps in `file` name. */
  locateFor(file: string): Locate {
    return (named) => {
      const path = this.find(file, named);
      for (const each of this.#filesAt(path)) {
        const text = this.read(each);
        // A folder may also hold what is no manifest.
        if (each === path && MANIFEST.test(each)) {
          checkYaml(each, text);
        }
      }
      return path || '.';
    };
  }

  /** Returns the functions that resolve the commands and links that a student reads in `file`. */
  namesFor(file: string): Names {
    return { command: (line) => this.#command(file, line), link: (href) => this.#link(file, href) };
  }

  #filesAt(path: string): readonly string[] {
    if (this.#folder.kindOf(path) === 'file') {
      return [path];
    }
    const manifests = this.#folder.filesBelow(path).filter((each) => MANIFEST.test(each));
    if (manifests.length === 0) {
      throw new Error(`the folder "${path}" has no .yaml, .yml or .json file`);
    }
    return manifests;
  }

  #giveToEditor(path: string): void {
    this.read(path);
    this.#forEditor.add(path);
    if (this.#forEditor.size > EDITOR_FILES_MAX) {
      throw new Error(`with ${path}, commands and links name more than ${EDITOR_FILES_MAX} files for the editor`);
    }
  }

  /** A word that names no file of the course stays as it is, since an earlier command may write that file. */
  #command(file: string, line: string): ReturnType<Names['command']> {
    const files: string[] = [];
    const words = splitArguments(line);
    const locate = (named: string, isManifest: boolean): string => {
      const path = isManifest || /[./]/.test(named) ? resolveFrom(file, named) : undefined;
      const kind = path === undefined || named === '' ? undefined : this.#folder.kindOf(path);
      if (path === undefined || kind === undefined || (kind === 'folder' && !isManifest)) {
        return named;
      }
      for (const each of this.#filesAt(path)) {
        this.#giveToEditor(each);
        files.push(each);
      }
      return path || '.';
    };
    const located = mapArguments(line, (word, index) => {
      const isManifest = ['-f', '--filename'].includes(words[index - 1] ?? '') || /^(-f|--filename)=/.test(word);
      return word.replace(/[^=,]+/g, (named) => locate(named, isManifest && !named.startsWith('-')));
    });
    return { line: located, files };
  }

  #link(file: string, href: string): ReturnType<Names['link']> {
    const named = decodeURIComponent(href.replace(/#.*/, ''));
    if (named === '') {
      return undefined;
    }
    const path = resolveFrom(file, named);
    if (path === undefined) {
      return manualLink(file, href, this.#folder.isInManual);
    }
    if (this.#parts?.includes(path) ?? this.#isOtherPart(path)) {
      return { tag: 'part', href: path };
    }
    if (this.#folder.kindOf(this.find(file, named)) !== 'file') {
      throw new Error(`a link cannot lead to the folder "${named}"`);
    }
    this.#giveToEditor(path);
    return { tag: 'file', href: path, files: [path] };
  }

  /** What an excerpt lacks is a lesson or a challenge, since its links were checked when it was made. */
  #isOtherPart(path: string): boolean {
    const kind = this.#folder.kindOf(path);
    return kind === undefined
      ? this.#folder.isExcerpt
      : kind === 'file' && partKindOf(path, this.#folder) !== undefined;
  }
}

/** Matches one of a lesson's own headings, or its first choice. */
const LESSON_LINE = /^ *(#+[\s*_]*(Predict|Answer)\b|[-*+] +\*\*A\.\*\*)/im;
const FENCED_CODE = /^(`{3,5}|~{3,5})[\s\S]*?^\1/gm;
const CHALLENGE_KEY = /^["']?(difficulty|complaint|setup|check|hints|solution)["']? *:/gm;

/** The kind is told by the file's contents, so that a file with a mistake is refused, and not overlooked. */
export function partKindOf(path: string, folder: Folder): 'lesson' | 'challenge' | undefined {
  if (/\.(md|markdown)$/i.test(path)) {
    return LESSON_LINE.test(folder.peek(path).replace(FENCED_CODE, '')) ? 'lesson' : undefined;
  }
  const keys = /\.ya?ml$/i.test(path) ? folder.peek(path).match(CHALLENGE_KEY) : null;
  return keys !== null && keys.length > 1 ? 'challenge' : undefined;
}

/** Any other mistake fails its step, or may be what the exercise is about. */
function checkYaml(path: string, text: string): void {
  const lost = problemsOf(path, text).find((problem) => problem.text === MISSING_SEPARATOR);
  if (lost !== undefined) {
    throw mistakeAt(path, lost.line, lost.text);
  }
}

function problemsOf(path: string, text: string): ReturnType<typeof manifestProblems> {
  try {
    return manifestProblems(text);
  } catch (cause) {
    throw new Error(`${path}: ${yamlProblem(cause)}`, { cause });
  }
}
