import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { loadEsbuild } from './compiler.ts';

const sources = 'packages/cli/src/library';
/**
 * At the same depth as the sources, so that both resolve the root with the same relative path. Exported by
 * package.json.
 */
const target = 'lib/library/node20/cjs';

/** Builds the library and its type declarations, as CommonJS so that both `import` and `require` can load it. */
export async function libraryFiles(root: string): Promise<readonly (readonly [path: string, content: string])[]> {
  const { outputFiles } = await loadEsbuild(root).build({
    absWorkingDir: root,
    entryPoints: [`${sources}/index.ts`],
    bundle: true,
    write: false,
    platform: 'node',
    format: 'cjs',
    target: 'node20',
    logLevel: 'silent',
    define: { 'import.meta.dirname': '__dirname' },
  });
  const types = await readFile(join(root, sources, 'types.ts'), 'utf8');
  return [
    [`${target}/index.cjs`, outputFiles.map(({ text }) => text).join('')],
    [`${target}/index.d.cts`, `/// <reference lib="esnext.disposable" />\n${types}`],
  ];
}
