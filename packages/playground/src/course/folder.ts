import { ownValue } from '@wherry/formats';
import type { CourseFiles } from './course.ts';

/** The editor has the same limit. */
export const FILE_BYTES_MAX = 256 << 10;

/** A course's folder. Paths lead from it, with `/` between their parts, and `''` is the folder itself. */
export interface Folder {
  /** @throws Error for a symbolic link that leads out of the folder */
  kindOf(path: string): 'file' | 'folder' | undefined;
  /** The files at any depth. */
  filesBelow(path: string): readonly string[];
  /** @throws Error unless the file is text within the limit */
  read(path: string): string;
  /** Enough of a file to tell what it is, even if `read` would refuse it. */
  peek(path: string): string;
  /** Whether the site's manual has a page for this path of Wherry's repository. */
  isInManual(path: string): boolean;
  /** Whether it may lack the other lessons and challenges, as the files of a link do. */
  readonly isExcerpt: boolean;
}

/** The files that a site or a link holds. Their links into the manual were checked when they were published. */
export function textFolder(files: CourseFiles): Folder {
  const filesBelow = (path: string): readonly string[] =>
    Object.keys(files).filter((each) => path === '' || each.startsWith(`${path}/`));
  const peek = (path: string): string => ownValue(files, path) ?? '';
  return {
    kindOf(path) {
      if (Object.hasOwn(files, path)) {
        return 'file';
      }
      return filesBelow(path).length > 0 ? 'folder' : undefined;
    },
    filesBelow,
    read(path) {
      if (peek(path).length > FILE_BYTES_MAX) {
        throw tooLarge(path);
      }
      return peek(path);
    },
    peek,
    isInManual: () => true,
    isExcerpt: true,
  };
}

export const tooLarge = (path: string): Error =>
  new Error(`${path} is larger than ${FILE_BYTES_MAX >> 10} KiB, the limit of a course's file`);

/**
 * Where a path that a file names leads.
 * @returns undefined if that is outside the folder from which `file` leads
 */
export function resolveFrom(file: string, path: string): string | undefined {
  if (/^([/\\]|[a-z][a-z\d+.-]*:)/i.test(path)) {
    return undefined;
  }
  const parts = file.split('/').slice(0, -1);
  for (const part of path.split('/')) {
    if (part === '..' && parts.length === 0) {
      return undefined;
    }
    if (part === '..') {
      parts.pop();
    } else if (part !== '.' && part !== '') {
      parts.push(part);
    }
  }
  return parts.join('/');
}
