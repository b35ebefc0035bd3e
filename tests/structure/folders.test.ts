import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { cyclesOf } from './cycles.ts';
import { boundaries, isTestSupport, readSources, root } from './sources.ts';

/**
 * Import cycles among the files of one folder. The core has none, and these numbers may only fall. In kubectl, most are
 * a command's definition, which loads its code when it runs, and that code, which imports the type of its flags.
 */
const FILE_CYCLES = { cel: 5, cli: 2, dns: 1, kubectl: 46, simulation: 1 };

/** The folder directly below `parent` that holds `path`; `.` for a file of `parent` itself. */
function childOf(parent, path) {
  const parts = path.slice(parent.length + 1).split('/');
  return parts.length > 1 ? parts[0] : '.';
}

describe.each(Object.keys(boundaries.packages))('folders of %s', (name) => {
  const top = `packages/${name}/src`;
  const all = readSources(top, { generated: true }).filter(({ path }) => !path.endsWith('.test.ts'));
  const sources = all.filter(({ path }) => !isTestSupport(path));
  const imports = sources.flatMap(({ path, imports }) =>
    imports
      .filter(({ specifier }) => specifier.startsWith('.'))
      .map(({ specifier }) => ({ from: path, to: join(path, '..', specifier) })),
  );
  const folders = [...new Set([top, ...sources.map(({ path }) => dirname(path))])];

  it('have no import cycle, types included', () => {
    const between = (nodeOf, among) =>
      cyclesOf(among.map(({ from, to }) => ({ from: nodeOf(from), to: nodeOf(to), why: `${from} imports ${to}` })));
    const found = folders.flatMap((parent) =>
      between(
        (path) => childOf(parent, path),
        imports.filter(({ from, to }) => from.startsWith(`${parent}/`) && to.startsWith(`${parent}/`)),
      ),
    );
    expect(found).toEqual([]);
  });

  it('have just the recorded number of import cycles among their files', () => {
    const found = cyclesOf(imports.map(({ from, to }) => ({ from, to, why: from })));
    expect(found, found.join('\n')).toHaveLength(FILE_CYCLES[name] ?? 0);
  });

  it('import only from lower layers of boundaries.json', () => {
    const layers = boundaries.layers[name].map((layer) => layer.split(' '));
    const present = new Set(sources.map(({ path }) => childOf(top, path)).filter((folder) => folder !== '.'));
    expect(layers.flat().toSorted()).toEqual([...present].toSorted());
    // The files of src/ itself are the entry points, above all folders.
    const rank = (folder) => (folder === '.' ? layers.length : layers.findIndex((layer) => layer.includes(folder)));
    const upwards = imports.filter(({ from, to }) => {
      const importer = childOf(top, from);
      const imported = childOf(top, to);
      return importer !== imported && rank(imported) >= rank(importer);
    });
    expect(upwards.map(({ from, to }) => `${from} imports ${to}`)).toEqual([]);
  });

  it('keep test support in src/testing, which only tests import', () => {
    const imported = new Set(imports.map(({ to }) => to));
    const misplaced = all.filter(({ path }) => isTestSupport(path) && childOf(top, path) !== 'testing');
    // A bundle for a browser uses these files instead of others.
    const { browser = {} } = JSON.parse(readFileSync(join(root, top, '../package.json'), 'utf8'));
    for (const file of Object.values(browser)) {
      imported.add(join(top, '..', file));
    }
    // The package's page imports some, and `#built/x` stands for x.build-time.ts.
    const page = join(root, top, '../page');
    const pageTexts = existsSync(page) ? readdirSync(page).map((file) => readFileSync(join(page, file), 'utf8')) : [];
    for (const text of [...pageTexts, ...sources.map(({ text }) => text)]) {
      for (const [, plain, built] of text.matchAll(/'\.\.\/src\/([^']+)'|'#built\/([^']+)'/g)) {
        imported.add(join(top, plain ?? `${built}.build-time.ts`));
      }
    }
    const onlyForTests = sources.filter(
      ({ path }) => !imported.has(path) && !/(\/main|\/index|\/launch|\.d)\.ts$/.test(path),
    );
    expect([...misplaced, ...onlyForTests].map(({ path }) => path)).toEqual([]);
    expect([...imported].filter(isTestSupport)).toEqual([]);
  });
});
