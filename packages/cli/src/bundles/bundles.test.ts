import { execFileSync } from 'node:child_process';
import { globSync, statSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, readFile, rm, stat, symlink, truncate, utimes, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { type BundleManifest, ensureBundle, freshBundle } from './bundles.ts';
import { bundleFolder } from './cache-folders.ts';

const repository = resolve(import.meta.dirname, '../../../..');
let root: string;

beforeEach(async () => {
  root = await mkdtemp(join(tmpdir(), 'wherry-bundles-'));
  for (const folder of ['node_modules', 'packages']) {
    await symlink(join(repository, folder), join(root, folder));
  }
  await mkdir(join(root, 'src'));
  await writeFile(join(root, 'package-lock.json'), '{}');
  await writeFile(
    join(root, 'src/main.ts'),
    "import { word } from './word.ts';\nconsole.log(word, __dirname !== undefined);\n",
  );
  await writeFile(join(root, 'src/word.ts'), "export const word: string = 'one';\n");
});
afterEach(() => rm(root, { recursive: true, force: true }));

const output = (file: string): string => execFileSync(process.execPath, [file], { encoding: 'utf8' }).trim();

test('a bundle is built once, and rebuilt only when a source changes', async () => {
  expect(freshBundle(root, 'x')).toBeUndefined();
  const first = await ensureBundle(root, 'x', 'src/main.ts');
  expect(output(first.file)).toBe('one true');
  expect(freshBundle(root, 'x')).toEqual(first);
  await writeFile(join(root, 'src/word.ts'), "export const word: string = 'three';\n");
  expect(freshBundle(root, 'x')).toBeUndefined();
  const second = await ensureBundle(root, 'x', 'src/main.ts');
  expect(output(second.file)).toBe('three true');
  expect(second.file).not.toBe(first.file);
});

test('touching a source changes nothing about the bundle', async () => {
  const first = await ensureBundle(root, 'x', 'src/main.ts');
  await utimes(join(root, 'src/word.ts'), 1, 1);
  expect(freshBundle(root, 'x')).toBeUndefined();
  expect(await ensureBundle(root, 'x', 'src/main.ts')).toEqual(first);
  expect(freshBundle(root, 'x')).toEqual(first);
});

test('a bundle from another bundler version is rebuilt', async () => {
  await ensureBundle(root, 'x', 'src/main.ts');
  const path = join(root, bundleFolder, 'x.json');
  const manifest: BundleManifest = JSON.parse(await readFile(path, 'utf8'));
  await writeFile(path, JSON.stringify({ ...manifest, bundler: manifest.bundler - 1 }));
  expect(freshBundle(root, 'x')).toBeUndefined();
});

test('importing a Node.js built-in does not load its lazy exports', async () => {
  const program = [
    "import http, { request } from 'node:http';",
    "import { constants } from 'node:http2';",
    "import { readFileSync } from 'fs';",
    "import * as path from 'node:path';",
    "import { EventEmitter } from 'node:events';",
    'class Mine extends EventEmitter {}',
    "const lazy = await import('node:os');",
    'const known = [http.request === request, typeof readFileSync, path.sep, new Mine().on !== undefined, lazy.EOL];',
    "const fetching = process.moduleLoadList.some((name) => name.includes('deps/undici/undici'));",
    'console.log(JSON.stringify([...known, fetching]));',
  ];
  await writeFile(join(root, 'src/main.ts'), program.join('\n'));
  const { file } = await ensureBundle(root, 'x', 'src/main.ts');
  expect(JSON.parse(output(file))).toEqual([true, 'function', '/', true, '\n', false]);
});

test('a bundle holds only the part of undici that the client uses', async () => {
  await writeFile(
    join(root, 'src/main.ts'),
    "const { Agent } = (await import('undici')).default;\nconsole.log(typeof new Agent().request);\n",
  );
  const { file } = await ensureBundle(root, 'x', 'src/main.ts');
  expect(output(file)).toBe('function');
  const sizes = globSync(join(file, '../*')).map((path) => statSync(path).size);
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(450_000);
});

test("a bundle holds none of the libraries that Prometheus' client loads for unused features", async () => {
  const program = "import { Registry } from '@prometheus-io/client';\nconsole.log(new Registry().contentType);\n";
  await writeFile(join(root, 'src/main.ts'), program);
  const { file, libraries } = await ensureBundle(root, 'x', 'src/main.ts');
  expect(output(file)).toBe('text/plain; version=0.0.4; charset=utf-8');
  expect(libraries).toEqual([expect.stringMatching(/@prometheus-io\/client$/)]);
});

test('compiled code is saved by the first runs, and is replaced if it is cut off or of another bundle', async () => {
  const folder = join(root, 'compiled');
  const env = { NODE_COMPILE_CACHE: folder };
  const run = async () => {
    const { file } = await ensureBundle(root, 'x', 'src/main.ts');
    const printed = execFileSync(process.execPath, [file, 'get'], { env, encoding: 'utf8' }).trim();
    const [path] = globSync(join(folder, '*/x.get.code'));
    return { printed, path, runs: /"runs":(\d+)/.exec(await readFile(path, 'latin1'))[1] };
  };
  const main = "import { leaveWebAssemblyUnoptimized } from '../packages/daemon/src/host/v8-flags.ts';";
  const rest = "leaveWebAssemblyUnoptimized();\nconsole.log((await import('./word.ts')).word);";
  await writeFile(join(root, 'src/main.ts'), `${main}\n${rest}`);
  // A fourth would be counted if V8 rejected the code, as it does after a change of flags.
  for (const runs of '1233') {
    expect(await run()).toMatchObject({ printed: 'one', runs });
  }
  await writeFile(join(root, 'src/word.ts'), "export const word: string = 'two'; \n");
  const { path, ...changed } = await run();
  expect(changed).toEqual({ printed: 'two', runs: '1' });
  await truncate(path, (await stat(path)).size - 1);
  expect(await run()).toMatchObject({ printed: 'two', runs: '1' });
});

test('a variable that one chunk assigns and another reads is refused, since the other would have a copy', async () => {
  await writeFile(join(root, 'src/word.ts'), 'export let word = 1;\nexport function next() {\n  word += 1;\n}\n');
  await writeFile(join(root, 'src/main.ts'), "console.log(await import('./word.ts'));\n");
  await expect(ensureBundle(root, 'x', 'src/main.ts')).rejects.toThrow('exports the variable word');
});

test('concurrent builds give the same bundle and leave no temporary files', async () => {
  const both = await Promise.all([1, 2].map(() => ensureBundle(root, 'x', 'src/main.ts')));
  expect(both[0]).toEqual(both[1]);
  expect((await readdir(join(root, bundleFolder))).filter((name) => name.startsWith('draft-'))).toEqual([]);
});

test('a compile error is reported with the compiler’s message', async () => {
  await writeFile(join(root, 'src/word.ts'), 'export const = 1;\n');
  await expect(ensureBundle(root, 'x', 'src/main.ts')).rejects.toThrow(/word\.ts.*Expected identifier/s);
});
