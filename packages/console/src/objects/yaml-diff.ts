import { toYaml } from '@wherry/client';
import { structuredPatch } from 'diff';
import type { ObjectRecord } from './record.ts';

/** The search for a diff takes quadratic time in the number of changed lines. */
const EDITS_MAX = 2_000;

export const yamlOf = (record: ObjectRecord | undefined): string =>
  record === undefined ? '' : toYaml(JSON.parse(record.json));

/** The hunks of a unified diff between two versions; empty if they are equal. */
export function yamlDiff(before: ObjectRecord | undefined, after: ObjectRecord | undefined): string {
  const options = { context: 2, maxEditLength: EDITS_MAX };
  const patch = structuredPatch('', '', yamlOf(before), yamlOf(after), '', '', options);
  if (patch === undefined) {
    return `@@ more than ${EDITS_MAX} lines differ @@`;
  }
  return patch.hunks.flatMap(({ newStart, lines }) => [`@@ line ${newStart} @@`, ...lines]).join('\n');
}
