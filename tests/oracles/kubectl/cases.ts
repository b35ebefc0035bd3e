import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export interface Case {
  /** The file in `cases`, without its extension. */
  readonly group: string;
  /** A line of bash. */
  readonly line: string;
  /** The manifests in `files` whose objects exist before the line runs. */
  readonly given: readonly string[];
  /** For a difference that stays: the words with which docs/reference/differences.md lists it. */
  readonly differs: string | undefined;
}

export function readCases(): readonly Case[] {
  const folder = join(import.meta.dirname, 'cases');
  return readdirSync(folder).flatMap((file) => {
    let given: readonly string[] = [];
    return readFileSync(join(folder, file), 'utf8')
      .split('\n')
      .flatMap((text) => {
        const heading = /^\[(.*)\]$/.exec(text)?.[1];
        if (heading !== undefined) {
          given = heading.match(/\S+/g) ?? [];
        }
        if (heading !== undefined || text === '' || text.startsWith('#')) {
          return [];
        }
        const [line, differs] = text.split(' # differs: ');
        return [{ group: file.replace('.txt', ''), line, given, differs }];
      });
  });
}
