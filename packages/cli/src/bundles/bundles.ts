import { bundleCache } from './cache-folders.ts';

// launch.ts runs this file unbundled on every start. An import would evaluate every export of node:fs, streams too.
const { readFileSync, statSync } = process.getBuiltinModule('node:fs');
const { join } = process.getBuiltinModule('node:path');

/**
 * A bundled program. Programs always run bundled, because a bundle loads over twenty times faster than its sources. A
 * bundle is stored under its content hash, beside a manifest that lists its sources.
 */
export interface Bundle {
  readonly name: string;
  /** Absolute path of the file to run with Node. */
  readonly file: string;
  /** Folders of the npm packages that it includes, relative to the repository root. */
  readonly libraries: readonly string[];
}

/**
 * Increment when build.ts, chunks.ts or lean.ts change their output for the same sources, so that existing bundles are rebuilt.
 */
export const BUNDLER_VERSION = 9;

/** The contents of `<name>.json`. Paths are relative to the repository root. */
export interface BundleManifest {
  readonly bundler: number;
  /** Relative to the folder of the manifest. */
  readonly file: string;
  readonly libraries: readonly string[];
  /** There is one entry per source file, and one for package-lock.json, which stands in for all libraries. */
  readonly inputs: readonly (readonly [path: string, modifiedMs: number, sizeBytes: number])[];
}

/** The cached bundle, if none of its sources has changed. Costs one `stat` per source. */
export function freshBundle(root: string, name: string): Bundle | undefined {
  const cache = bundleCache(root);
  const manifest = readManifest(join(cache, `${name}.json`));
  if (manifest?.bundler !== BUNDLER_VERSION) {
    return undefined;
  }
  for (const [path, modifiedMs, sizeBytes] of manifest.inputs) {
    const found = statSync(`${root}/${path}`, { throwIfNoEntry: false });
    if (found === undefined || found.mtimeMs !== modifiedMs || found.size !== sizeBytes) {
      return undefined;
    }
  }
  const file = join(cache, manifest.file);
  return statSync(file, { throwIfNoEntry: false }) === undefined
    ? undefined
    : { name, file, libraries: manifest.libraries };
}

/** Returns the bundle, rebuilding it if a source has changed. esbuild is loaded only for a rebuild. */
export async function ensureBundle(root: string, name: string, entry: string): Promise<Bundle> {
  const fresh = freshBundle(root, name);
  if (fresh !== undefined) {
    return fresh;
  }
  const key = `${root}\0${name}`;
  const running = building.get(key) ?? import('./build.ts').then(({ buildBundle }) => buildBundle(root, name, entry));
  building.set(key, running);
  try {
    return await running;
  } finally {
    building.delete(key);
  }
}

/** Builds in progress, so that concurrent callers (one per node) share one build. */
const building = new Map<string, Promise<Bundle>>();

function readManifest(path: string): BundleManifest | undefined {
  try {
    return JSON.parse(readFileSync(path, 'utf8'));
  } catch (error) {
    // A missing or partly written manifest means that the bundle must be built.
    if (error instanceof SyntaxError || (error instanceof Error && 'code' in error && error.code === 'ENOENT')) {
      return undefined;
    }
    throw error;
  }
}
