import { createHash, randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, readdir, rename, rm, stat, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import type { BuildOptions } from 'esbuild';
import { buildTimeModules } from './build-time.ts';
import { BUNDLER_VERSION, type Bundle, type BundleManifest } from './bundles.ts';
import { bundleCache } from './cache-folders.ts';
import { chunkAsFunction } from './chunks.ts';
import { loadEsbuild } from './compiler.ts';
import { inAscii, leanPlugin } from './lean.ts';
import { bundledLibraries } from './license-notices.ts';

/** Older bundles are kept, because a running daemon may still load one of their chunks. */
const BUNDLES_KEPT_MAX = 5;

/**
 * Bundles one program. Each `import()` target becomes a separate chunk, so a command loads only what it uses. The code
 * is not minified, so stack traces are readable without source maps, which would slow every start.
 * @throws the compiler's errors when the sources do not compile
 */
export async function buildBundle(root: string, name: string, entry: string): Promise<Bundle> {
  const { files, inputs } = await (entry.endsWith('.tsx') ? forBrowsers(root, entry) : forNode(root, name, entry));
  const cache = bundleCache(root);
  const folder = await ensureCached(cache, name, digestOf(files), async (draft) => {
    await Promise.all(files.map((file) => writeFile(join(draft, file.path), file.text)));
  });
  const manifest: BundleManifest = {
    bundler: BUNDLER_VERSION,
    file: join(basename(folder), 'main.mjs'),
    libraries: bundledLibraries(Object.keys(inputs)),
    inputs: await statInputs(root, inputs),
  };
  await writeAtomically(join(cache, `${name}.json`), JSON.stringify(manifest));
  return { name, file: join(cache, manifest.file), libraries: manifest.libraries };
}

interface BundleFile {
  readonly path: string;
  /** The text has only ASCII characters. */
  readonly text: string;
}

interface Compiled {
  readonly files: readonly BundleFile[];
  readonly inputs: Readonly<Record<string, unknown>>;
}

function digestOf(files: readonly BundleFile[]): string {
  const hash = createHash('sha256');
  for (const { path, text } of files.toSorted((a, b) => (a.path < b.path ? -1 : 1))) {
    hash.update(path).update(text);
  }
  return hash.digest('hex').slice(0, 16);
}

async function compile(root: string, options: BuildOptions): Promise<Compiled> {
  const { outputFiles, metafile } = await loadEsbuild(root).build({
    ...options,
    absWorkingDir: root,
    outdir: 'out',
    bundle: true,
    splitting: true,
    write: false,
    metafile: true,
    format: 'esm',
    keepNames: false,
    legalComments: 'none',
    logLevel: 'silent',
  });
  const files = outputFiles.map(({ path, text }) => ({ path: basename(path), text: inAscii(text) }));
  return { files, inputs: metafile.inputs };
}

const asMain = (entry: string): BuildOptions => ({ entryPoints: { main: entry }, outExtension: { '.js': '.mjs' } });

function forBrowsers(root: string, entry: string): Promise<Compiled> {
  return compile(root, { ...asMain(entry), platform: 'browser', target: 'es2022' });
}

async function forNode(root: string, name: string, entry: string): Promise<Compiled> {
  const node = { platform: 'node', target: 'node26' } as const;
  const program = await compile(root, {
    ...node,
    entryPoints: { program: entry },
    plugins: [leanPlugin(root), buildTimeModules],
    define: { 'import.meta.filename': '__filename', 'import.meta.dirname': '__dirname' },
  });
  const chunks = program.files.map(({ path, text }) => ({ path, text: chunkAsFunction(path, text) }));
  const define = { PROGRAM: JSON.stringify({ name, digest: digestOf(chunks) }) };
  const loader = await compile(root, { ...node, ...asMain('packages/cli/src/bundles/loader/main.ts'), define });
  return { files: [...loader.files, ...chunks], inputs: { ...program.inputs, ...loader.inputs } };
}

/**
 * Makes the folder `<name>-<digest>` of the cache, whole or not at all, unless it exists.
 * @returns its path
 */
export async function ensureCached(
  cache: string,
  name: string,
  digest: string,
  fill: (draft: string) => Promise<void>,
): Promise<string> {
  const folder = join(cache, `${name}-${digest}`);
  if (existsSync(folder)) {
    return folder;
  }
  const draft = join(cache, `draft-${randomUUID()}`);
  await mkdir(draft, { recursive: true });
  try {
    await fill(draft);
    await rename(draft, folder);
  } catch (error) {
    await rm(draft, { recursive: true });
    // It is no failure if another process has made the same folder meanwhile.
    if (!existsSync(folder)) {
      throw error;
    }
  }
  await pruneOldBundles(cache, name, basename(folder));
  return folder;
}

async function statInputs(root: string, inputs: Readonly<Record<string, unknown>>): Promise<BundleManifest['inputs']> {
  const paths = Object.keys(inputs).filter((path) => !/node_modules\/|^(<|unused:|lean:)/.test(path));
  return Promise.all(
    [...paths, 'package-lock.json'].map(async (path) => {
      const found = await stat(join(root, path));
      return [path, found.mtimeMs, found.size] as const;
    }),
  );
}

async function writeAtomically(path: string, text: string): Promise<void> {
  const temporary = join(dirname(path), `draft-${randomUUID()}`);
  await writeFile(temporary, text);
  await rename(temporary, path);
}

async function pruneOldBundles(folder: string, name: string, current: string): Promise<void> {
  const versions = (await readdir(folder)).filter((entry) => new RegExp(`^${name}-[0-9a-f]{16}$`).test(entry));
  const dated = await Promise.all(
    versions.map(async (entry) => ({ entry, modifiedMs: (await stat(join(folder, entry))).mtimeMs })),
  );
  const old = dated.filter(({ entry }) => entry !== current).sort((a, b) => b.modifiedMs - a.modifiedMs);
  await Promise.all(
    old.slice(BUNDLES_KEPT_MAX - 1).map(({ entry }) => rm(join(folder, entry), { recursive: true, force: true })),
  );
}
