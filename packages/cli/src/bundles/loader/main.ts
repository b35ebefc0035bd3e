// The `main.mjs` of every program. It runs the bundle's chunks (chunks.ts) with the code that V8 compiled in earlier
// runs. Node's own compile cache is made before a module runs, so it lacks nearly all functions, and it is written
// only on exit, which a killed daemon never reaches.

/** build.ts defines this constant. */
declare const PROGRAM: { readonly name: string; readonly digest: string };

// An import would evaluate every export of node:fs, streams too.
const fs = process.getBuiltinModule('node:fs');
const { createRequire, getCompileCacheDir } = process.getBuiltinModule('node:module');
const { Script } = process.getBuiltinModule('node:vm');
const { crc32 } = process.getBuiltinModule('node:zlib');

/** This many runs add the functions that they called to the cache. Later runs only add chunks that it lacks. */
const RUNS_RECORDED = 3;
/** A program that keeps running saves early, in case it is killed, and again when it has surely started. */
const SAVE_AFTER_MS = [700, 4000];

interface Cache {
  readonly runs: number;
  /** The keys are the file names of the chunks. */
  readonly code: Map<string, Buffer>;
}

/** A cache file is a line with this as JSON, and then the code of each chunk. */
interface Header {
  readonly digest: string;
  readonly runs: number;
  /**
   * The checksum covers all cached code. V8 does not verify the code, and would crash on a file that a power failure
   * has damaged.
   */
  readonly checksum: number;
  readonly chunks: readonly (readonly [name: string, bytes: number])[];
}

const file = cacheFile();
const cache = readCache();
const loaded = new Map<string, { readonly script: InstanceType<typeof Script>; readonly exports: unknown }>();
const require = createRequire(import.meta.url);
let isIncomplete = cache.runs < RUNS_RECORDED;

if (file !== undefined && !process.argv.some((word) => word === '--help' || word === '--check-flags')) {
  for (const ms of SAVE_AFTER_MS) {
    setTimeout(saveCache, ms, file).unref();
  }
  process.on('exit', (code) => code === 0 && saveCache(file));
}
// A script cannot use `import()`, so it gets this module's (../simulation.ts).
Reflect.set(globalThis, Symbol.for('wherry.import'), (url: string) => import(url));
/** The exports of the program's entry. */
export default await load('program.js');

function load(name: string): unknown {
  const known = loaded.get(name);
  if (known !== undefined) {
    return known.exports;
  }
  const path = `${import.meta.dirname}/${name}`;
  const cachedData = cache.code.get(name);
  const options = { filename: import.meta.url.replace(/[^/]+$/, name), ...(cachedData && { cachedData }) };
  const script = withDefaultFlags(() => new Script(fs.readFileSync(path, 'utf8'), options));
  if (script.cachedDataRejected !== false) {
    isIncomplete = true;
  }
  // Frees the bytes, which V8 has copied.
  cache.code.delete(name);
  const exports = script.runInThisContext()(load, require, import.meta.dirname, path);
  loaded.set(name, { script, exports });
  return exports;
}

/** V8 accepts compiled code only under the flags that it was saved with, and daemons change some (v8-flags.ts). */
function withDefaultFlags<T>(work: () => T): T {
  const around: typeof withDefaultFlags | undefined = Reflect.get(globalThis, Symbol.for('wherry.withDefaultV8Flags'));
  return around === undefined ? work() : around(work);
}

/**
 * A file in the folder of NODE_COMPILE_CACHE for this user and this Node.js; undefined if there is none. Each command
 * has its own, so that it does not load the code of the others.
 */
function cacheFile(): string | undefined {
  const folder = getCompileCacheDir();
  const command = /^[a-z][a-z-]{0,30}$/.exec(process.argv[2] ?? '')?.[0] ?? '';
  return folder === undefined ? undefined : `${folder}/${PROGRAM.name}.${command}.code`;
}

/** A cache that is missing, damaged or of another bundle is empty. */
function readCache(): Cache {
  const empty: Cache = { runs: 0, code: new Map() };
  if (file === undefined) {
    return empty;
  }
  try {
    const bytes = fs.readFileSync(file);
    let end = bytes.indexOf('\n') + 1;
    const { digest, runs, checksum, chunks }: Header = JSON.parse(bytes.toString('utf8', 0, end));
    if (digest !== PROGRAM.digest || checksum !== crc32(bytes.subarray(end))) {
      return empty;
    }
    const code = new Map<string, Buffer>();
    for (const [name, length] of chunks) {
      code.set(name, Buffer.from(bytes.subarray(end, end + length)));
      end += length;
    }
    return { runs, code };
  } catch {
    return empty;
  }
}

function saveCache(path: string): void {
  if (!isIncomplete) {
    return;
  }
  isIncomplete = cache.runs < RUNS_RECORDED;
  const code = new Map(cache.code);
  for (const [name, { script }] of loaded) {
    code.set(
      name,
      withDefaultFlags(() => script.createCachedData()),
    );
  }
  const chunks = [...code].map(([name, { length }]) => [name, length] as const);
  const bytes = Buffer.concat([...code.values()]);
  const header: Header = { digest: PROGRAM.digest, runs: cache.runs + 1, checksum: crc32(bytes), chunks };
  const draft = `${path}.${process.pid}`;
  try {
    fs.writeFileSync(draft, Buffer.concat([Buffer.from(`${JSON.stringify(header)}\n`), bytes]), { flag: 'wx' });
    fs.renameSync(draft, path);
  } catch {
    // The folder is full, read-only or gone. That only makes the next start slower.
    fs.rmSync(draft, { force: true });
  }
}
