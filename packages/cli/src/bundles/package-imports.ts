import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import type { Plugin } from 'esbuild';

const reExport = /^export \{([^}]*)\} from '[^']+';$/gm;

/**
 * Gives each importer of one of our packages a copy of its index with only the lines that it needs. esbuild would make
 * it load every file of the package that any part of the program uses, such as the informers for `wherry get`.
 */
export const narrowedIndexes: Plugin = {
  name: 'narrowed-indexes',
  setup(build) {
    const indexes = new Map<string, string>();
    build.onResolve({ filter: /^@wherry\/(api|client|daemon|pki)$/ }, ({ path, importer, kind }) => {
      const source = readFileSync(importer, 'utf8');
      const imports = [...source.matchAll(new RegExp(`^(?:im|ex)port ([^;']*) from '${path}';`, 'gm'))];
      const clauses = imports.map(([, clause]) => clause).join();
      if (kind !== 'import-statement' || clauses === '' || clauses.includes('*')) return undefined;
      const index = indexes.get(path) ?? createRequire(importer).resolve(path);
      indexes.set(path, index);
      return { path: index, suffix: `?${wordsOf(clauses).sort().join()}`, sideEffects: false };
    });
    build.onLoad({ filter: /\/index\.ts$/ }, ({ path, suffix }) => {
      if (suffix === '') return undefined;
      const wanted = new Set(wordsOf(suffix));
      const contents = readFileSync(path, 'utf8').replace(reExport, (line, names: string) =>
        wordsOf(names).some((name) => wanted.has(name)) ? line : '',
      );
      return { contents, loader: 'ts', resolveDir: dirname(path) };
    });
  },
};

/** The names in the braces of an import or export, without those of types. */
const wordsOf = (text: string): string[] => text.replace(/\btype \w+/g, '').match(/\w+/g) ?? [];
