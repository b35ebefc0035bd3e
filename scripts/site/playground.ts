import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { browserBundle, root } from './browser-bundle.ts';

const sources = 'packages/playground';

/**
 * The page and its Worker. Their files are in a folder that is named by their digest, so a browser's cache cannot mix
 * two versions.
 * @returns the files by path, and the source files that they contain
 */
export async function playgroundFiles(version: string) {
  const bundles = await Promise.all([
    browserBundle('main', `${sources}/page/main.tsx`, version),
    browserBundle('worker', `${sources}/src/worker/main.ts`, version),
  ]);
  const assets = bundles.flatMap(({ files }) => [...files]);
  const hash = createHash('sha256');
  for (const [, content] of assets) {
    hash.update(content);
  }
  const folder = `assets/${hash.digest('hex').slice(0, 16)}`;
  const page = await readFile(join(root, sources, 'page/index.html'), 'utf8');
  const files = new Map<string, string | Uint8Array>(assets.map(([name, content]) => [`${folder}/${name}`, content]));
  files.set('index.html', page.replace(/(?<==")(?:\.\/)?((?:main|worker)\.(?:js|css)")/g, `${folder}/$1`));
  return { files, inputs: bundles.flatMap(({ inputs }) => inputs) };
}
