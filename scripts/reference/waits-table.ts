// The lab may import no daemon, so it gets a copy of the daemons' declarations of waits.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { declaredWaits } from '@wherry/daemon';
import { pick } from '@wherry/formats';
import type { UpstreamWait } from '../../packages/lab/src/upstream-waits/upstream-waits.ts';

export const waitsTablePath = 'packages/lab/src/upstream-waits/generated/declared-waits.ts';

/** It loads each file that declares a wait. */
export async function renderWaitsTable(root: string): Promise<string> {
  const sources = globSync('packages/*/src/**/*.ts', { cwd: root }).filter((file) => !file.endsWith('.test.ts'));
  for (const path of sources.map((file) => join(root, file))) {
    if (readFileSync(path, 'utf8').includes('declareWait({')) {
      await import(path);
    }
  }
  const waits: readonly UpstreamWait[] = declaredWaits().toSorted((a, b) => (a.id < b.id ? -1 : 1));
  const rows = waits.map((wait) => `  ${JSON.stringify(pick(wait, 'id', 'reason', 'upstream', 'standing'))},\n`);
  return `// Written by "npm run reference" from the calls of declareWait. Do not edit.
export const declaredWaits = [\n${rows.join('')}] as const;\n`;
}
