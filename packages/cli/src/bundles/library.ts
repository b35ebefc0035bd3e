import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { compilerOf } from './compiler.ts';

const sources = 'packages/cli/src/library';
/** As deep as the sources, so that both find the root the same way. package.json exports these files. */
const target = 'lib/library/node20/cjs';

/** The library and its declarations, by path in a release. CommonJS, which both `import` and `require` can load. */
export async function libraryFiles(root: string): Promise<readonly (readonly [path: string, content: string])[]> {
  const { outputFiles } = await compilerOf(root).build({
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
