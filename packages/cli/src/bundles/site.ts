import { createHash } from 'node:crypto';
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { PassThrough } from 'node:stream';
import type { Context } from '@wherry/clusters/home';
import { runProgram } from '../host/run-program.ts';
import { ensureCached } from './build.ts';
import { bundleCache } from './cache-folders.ts';
import { releaseVersion } from './release-version.ts';

/** Matches the paths that are not sources: the output of builds and tests, and what docker-compose writes. */
const ignored = /\/(\.[^/]*|node_modules|deploy\/compose)$|^\/lib$|\.(tgz|log)$/;

/**
 * Runs `npm run site` for a checkout, unless its sources are those of an earlier run.
 * @param onProgress gets a line when the build begins, and one for each part that is done
 * @returns the site's folder
 */
export async function ensureSite(
  { root, node, environment }: Pick<Context, 'root' | 'node' | 'environment'>,
  onProgress?: (line: string) => void,
): Promise<string> {
  const hash = createHash('sha256').update(JSON.stringify(releaseVersion(root)));
  for (const path of sourcesIn(root, '')) {
    const { mtimeMs, size } = statSync(root + path);
    hash.update(`${path} ${mtimeMs} ${size}\n`);
  }
  return ensureCached(bundleCache(root), 'site', hash.digest('hex').slice(0, 16), async (folder) => {
    onProgress?.('Building the playground and the manual. This is needed once, and after a change to the source.');
    const output = new PassThrough();
    createInterface({ input: output }).on('line', (line) => onProgress?.(`  ✓ ${line}`));
    await runProgram(node, [join(root, 'scripts/site/main.ts'), folder, '--progress'], { environment, output });
  });
}

function sourcesIn(root: string, folder: string): string[] {
  return readdirSync(root + folder, { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    if (ignored.test(path) || entry.isSymbolicLink()) {
      return [];
    }
    return entry.isDirectory() ? sourcesIn(root, path) : [path];
  });
}
