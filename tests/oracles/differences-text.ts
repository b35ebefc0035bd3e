import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { repository } from '../harness/repository.ts';

/** The manual's page of differences, and an oracle's list of the rare ones. */
export const differencesText = (oracle: string): string =>
  ['docs/reference/differences.md', `tests/oracles/${oracle}/DIFFERENCES.md`]
    .map((page) => readFileSync(join(repository, page), 'utf8'))
    .join('\n');
