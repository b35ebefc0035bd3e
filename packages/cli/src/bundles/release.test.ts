import { mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { desiredDaemon } from '../daemons/start.ts';
import { daemonKindAt, programFile } from './programs.ts';
import { releaseDigest, writeRelease } from './release.ts';

let folder: string;
let root: string;

function write(path: string, text: string) {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text, { mode: 0o600 });
}

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'wherry-release-'));
  root = join(folder, 'release');
  write('package.json', JSON.stringify({ files: ['wherry', 'lib', 'deploy', '!deploy/compose'] }));
  write('lib/release.json', '{ "digest": "one" }');
  for (const path of ['wherry', 'deploy/worker.sh', 'deploy/compose/kubeconfig', 'bin/node']) {
    write(path, '');
  }
});
afterEach(() => rmSync(folder, { recursive: true }));

test('a copy of a release has the listed files, readable by everyone, and the same digest', async () => {
  const out = join(folder, 'copy');
  await writeRelease(root, out);
  const modes = readdirSync(out, { recursive: true }).map((path) => [path, statSync(join(out, path)).mode & 0o777]);
  expect(Object.fromEntries(modes)).toEqual({
    'package.json': 0o644,
    wherry: 0o755,
    deploy: 0o755,
    'deploy/worker.sh': 0o755,
    lib: 0o755,
    'lib/release.json': 0o644,
  });
  expect(await releaseDigest(out)).toBe('one');
});

test('an in-place upgrade changes the digest of a daemon', async () => {
  const spec = { kind: 'store', flags: [], files: [] };
  const digest = async () =>
    (await desiredDaemon({ root, node: 'node' }, spec, await programFile(root, 'store'))).digest;
  const before = await digest();
  expect(await digest()).toBe(before);
  write('lib/release.json', '{ "digest": "two" }');
  expect(await digest()).not.toBe(before);
});

test.each([
  ['/src/.cache/bundles/hollow-nodes-0123456789abcdef/main.mjs', 'hollow-nodes'],
  ['/home/a/.cache/wherry/0123456789abcdef/bundles/dns-0123456789abcdef/main.mjs', 'dns'],
  ['/opt/wherry/lib/programs/controller-manager/main.mjs', 'controller-manager'],
  ['/opt/wherry/lib/programs/cli/main.mjs', undefined],
])('the daemon at %s', (path, kind) => expect(daemonKindAt(path)).toBe(kind));
