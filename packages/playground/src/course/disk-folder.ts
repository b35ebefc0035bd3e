import { closeSync, existsSync, openSync, readdirSync, readSync, realpathSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { decodeText } from '@wherry/client';
import { FILE_BYTES_MAX, type Folder, tooLarge } from './folder.ts';
import { SITE_MARKER } from './site.ts';

const ENTRIES_MAX = 10_000;

/** A course's folder on this machine. */
export function diskFolder(folder: string, isInManual: Folder['isInManual']): Folder {
  const root = realpathSync(folder);
  const kindOf: Folder['kindOf'] = (path) => {
    if (!existsSync(join(root, path))) {
      return undefined;
    }
    const real = realpathSync(join(root, path));
    if (/^\.\.(\/|$)/.test(relative(root, real))) {
      throw new Error(`${path} is a symbolic link that leads out of the course's folder`);
    }
    const status = statSync(real);
    if (status.isDirectory()) {
      return 'folder';
    }
    return status.isFile() ? 'file' : undefined;
  };
  const startOf = (path: string): Buffer => {
    if (kindOf(path) !== 'file') {
      throw new Error(`${path} is no regular file`);
    }
    return readStart(join(root, path));
  };
  return {
    kindOf,
    filesBelow: (path) => filesBelow(root, path),
    read(path) {
      const bytes = startOf(path);
      if (bytes.length > FILE_BYTES_MAX) {
        throw tooLarge(path);
      }
      return decode(path, bytes);
    },
    // Without its zeros, UTF-16 that lacks a byte order mark is recognized, and then refused.
    peek: (path) => decodeText(startOf(path)).replaceAll('\0', ''),
    isInManual,
    isExcerpt: false,
  };
}

/** Leaves out hidden files, libraries, and a site that was published into the folder. */
function filesBelow(root: string, start: string): readonly string[] {
  const files: string[] = [];
  const folders = [start];
  for (const folder of folders) {
    for (const entry of readdirSync(join(root, folder), { withFileTypes: true })) {
      const path = folder === '' ? entry.name : `${folder}/${entry.name}`;
      const isLeftOut = entry.name.startsWith('.') || entry.name === 'node_modules';
      if (isLeftOut) {
        continue;
      }
      if (!entry.isDirectory()) {
        files.push(path);
      } else if (!existsSync(join(root, path, SITE_MARKER))) {
        folders.push(path);
      }
      if (files.length + folders.length > ENTRIES_MAX) {
        throw new Error('the folder has more than 10,000 files and folders, which is the limit of a course');
      }
    }
  }
  return files;
}

/** Reads at most one byte more than a file may have. */
function readStart(path: string): Buffer {
  const bytes = Buffer.alloc(FILE_BYTES_MAX + 1);
  const descriptor = openSync(path, 'r');
  try {
    return bytes.subarray(0, readSync(descriptor, bytes));
  } finally {
    closeSync(descriptor);
  }
}

function decode(path: string, bytes: Buffer): string {
  const text = decodeText(bytes);
  const badAt = text.search(/[\uFFFD\0]/);
  if (badAt === -1) {
    return text;
  }
  const line = text.slice(0, badAt).split('\n').length;
  throw new Error(`${path}: line ${line}: this is no text in UTF-8, or in UTF-16 with a byte order mark`);
}
