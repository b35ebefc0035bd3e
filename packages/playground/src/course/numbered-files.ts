import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export interface NumberedFile {
  /** The file name without its number and extension. */
  readonly name: string;
  readonly path: string;
  readonly text: string;
}

/**
 * Returns the numbered files of a folder, in order. It serves the `*.build-time.ts` modules.
 * @param folder from the repository's root
 */
export function numberedFiles(folder: string): readonly NumberedFile[] {
  const absolute = join(import.meta.dirname, '../../../..', folder);
  return readdirSync(absolute)
    .filter((file) => /^\d+-/.test(file))
    .sort((one, other) => Number.parseInt(one, 10) - Number.parseInt(other, 10))
    .map((file) => {
      const path = join(absolute, file);
      return { name: file.replace(/^\d+-|\.\w+$/g, ''), path, text: readFileSync(path, 'utf8') };
    });
}
