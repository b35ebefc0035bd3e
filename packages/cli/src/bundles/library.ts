import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { loadEsbuild } from './compiler.ts';

const SOURCES = 'packages/cli/src/library';
/**
 * This folder is at the same depth as the sources, so that both resolve the root with the same relative path.
 * package.json exports it.
 */
const TARGET = 'lib/library/node/cjs';

/** Builds the library and its type declarations, as CommonJS so that both `import` and `require` can load it. */
export async function libraryFiles(root: string): Promise<readonly (readonly [path: string, content: string])[]> {
  const { outputFiles } = await loadEsbuild(root).build({
    absWorkingDir: root,
    entryPoints: [`${SOURCES}/index.ts`],
    bundle: true,
    write: false,
    platform: 'node',
    format: 'cjs',
    target: 'node26',
    logLevel: 'silent',
    define: { 'import.meta.dirname': '__dirname' },
  });
  const types = await readFile(join(root, SOURCES, 'types.ts'), 'utf8');
  return [
    [`${TARGET}/index.cjs`, outputFiles.map(({ text }) => text).join('')],
    [`${TARGET}/index.d.cts`, `/// <reference lib="esnext.disposable" />\n${types}`],
  ];
}
