import { isBuiltin } from 'node:module';
import { dirname, join, relative } from 'node:path';
import { type BuildOptions, build, type Metafile, type Plugin } from 'esbuild';
import { buildTimeModules } from '../../packages/cli/src/bundles/build-time.ts';
import { commanderForBrowsers } from './commander.ts';
import { prometheusForBrowsers } from './prometheus.ts';

export const root = dirname(dirname(import.meta.dirname));

export interface BrowserBundle {
  /** By name. */
  readonly files: ReadonlyMap<string, Uint8Array>;
  /** The source files of which something is left, relative to the root. */
  readonly inputs: readonly string[];
}

/** Files that tree shaking drops may import them. `buffer` is the npm package, the only polyfill. */
const nodeModules: Plugin = {
  name: 'node-modules',
  setup(build) {
    build.onResolve({ filter: /^[\w:/]+$|^buffer/ }, ({ path }) => {
      if (/^buffer(\/|$)/.test(path)) {
        return { path: join(root, 'node_modules/buffer/index.js'), sideEffects: false };
      }
      return isBuiltin(path) ? { external: true, sideEffects: false } : undefined;
    });
  },
};

/**
 * Safari lacks these symbols, as does Firefox before 141. esbuild's `using` then looks for the registered ones, so the
 * classes must get them too. Any chunk may be the first to run, so each begins with this.
 */
const DISPOSE_SYMBOLS = ['dispose', 'asyncDispose']
  .map((name) => `Symbol.${name}??=Symbol.for("Symbol.${name}");`)
  .join('');

/** @param version the value of the global `WHERRY_VERSION` */
export const browserOptions = (version: string) =>
  ({
    absWorkingDir: root,
    bundle: true,
    minify: true,
    write: false,
    metafile: true,
    platform: 'browser',
    target: 'es2023',
    legalComments: 'none',
    banner: { js: DISPOSE_SYMBOLS },
    plugins: [commanderForBrowsers, prometheusForBrowsers, nodeModules, buildTimeModules],
    inject: [join(import.meta.dirname, 'buffer-global.ts')],
    define: { WHERRY_VERSION: JSON.stringify(version) },
    logLevel: 'silent',
  }) satisfies BuildOptions;

/**
 * Bundles a page or a module Worker as `<name>.js`, `<name>.css` if it has styles, and a chunk for each `import()`.
 * @throws if the result needs a module of Node.js
 */
export async function browserBundle(name: string, entry: string, version: string): Promise<BrowserBundle> {
  const { outputFiles, metafile } = await build({
    ...browserOptions(version),
    entryPoints: { [name]: entry },
    outdir: '.',
    chunkNames: `${name}-[hash]`,
    splitting: true,
    format: 'esm',
  });
  const used = usedOutputs(metafile, `${name}.js`);
  const problems = [...used.values()].flatMap((output) => nodeImports(metafile, output));
  if (problems.length > 0) {
    throw new Error(`Cannot bundle ${entry} for a browser:\n${problems.join('\n')}`);
  }
  const files = outputFiles.map(({ path, contents }) => [relative(root, path), contents] as const);
  return {
    files: new Map(files.filter(([path]) => used.has(path))),
    inputs: [
      ...[...used.values()].flatMap(({ inputs }) => Object.keys(inputs)),
      // The `library` of a build-time module.
      ...Object.keys(metafile.inputs).filter((path) => path.endsWith('/package.json')),
    ],
  };
}

type Output = Metafile['outputs'][string];

/** esbuild also makes a chunk for an `import()` in code that it has dropped. */
function usedOutputs({ outputs }: Metafile, entry: string): ReadonlyMap<string, Output> {
  const used = new Map<string, Output>();
  const visit = (path: string | undefined): void => {
    const output = outputs[path ?? ''];
    if (path === undefined || output === undefined || used.has(path)) {
      return;
    }
    used.set(path, output);
    for (const imported of output.imports) {
      visit(imported.path);
    }
  };
  visit(entry);
  visit(outputs[entry]?.cssBundle);
  return used;
}

function nodeImports({ inputs }: Metafile, output: Output): string[] {
  const modules = new Set(output.imports.map(({ path }) => path).filter(isBuiltin));
  return [...modules].map((module) => {
    const importers = Object.keys(output.inputs).filter((file) =>
      inputs[file]?.imports.some(({ path }) => path === module),
    );
    return `${module} is imported by ${importers.join(', ')}`;
  });
}
