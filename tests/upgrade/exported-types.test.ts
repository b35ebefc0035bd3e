import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { LATEST_RELEASE } from '../../scripts/release/readiness.ts';
import { cachedFolder } from '../harness/cached-folder.ts';
import { repository } from '../harness/repository.ts';
import { succeed } from '../harness/run.ts';
import { breakingChanges } from './exported-types.ts';

async function packagesOf(commit) {
  return cachedFolder(`packages-${commit}`, async (tree, scratch) => {
    await succeed('git', ['archive', '-o', join(scratch, 'source.tar'), commit, 'packages'], { cwd: repository });
    mkdirSync(join(tree, 'node_modules/@wherry'), { recursive: true });
    await succeed('tar', ['-xf', join(scratch, 'source.tar')], { cwd: tree });
    for (const name of readdirSync(join(tree, 'packages'))) {
      symlinkSync(`../../packages/${name}`, join(tree, 'node_modules/@wherry', name));
    }
  });
}

it('what the latest release exported has lost no member, and requires no new one', async () => {
  expect(breakingChanges(await packagesOf(LATEST_RELEASE), repository)).toEqual([]);
});

function checkoutWith(source) {
  const root = mkdtempSync(join(tmpdir(), 'wherry-exports-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  mkdirSync(join(root, 'packages/a'), { recursive: true });
  writeFileSync(join(root, 'packages/a/package.json'), '{ "name": "a", "exports": { ".": "./index.ts" } }');
  writeFileSync(join(root, 'packages/a/index.ts'), source);
  return root;
}

it.each([
  ['interface T { x?: 1 }', 'interface T { y?: 1 }', ['a T has lost x']],
  ['interface T { x?: 1 }', 'interface T { x: 1 }', ['a T now requires x']],
  ['function f(x: string) {}', 'function f(x: number) {}', ['a f(x) was string, and is number']],
  ['function f() {}', 'function f(x: 1) {}', ['a f now requires the argument x']],
  ['const f = () => [{ x: 1 }]', 'const f = () => [{ y: 1 }]', ['a f()<> has lost x']],
  ['const f = () => ({ x: 1 })', 'const f = (y = 2) => ({ x: 1, y })', []],
  ['class C { #x = 1 }', 'class C { y = 1 }', []],
])('from "%s" to "%s", the breaking changes are %j', (before, after, changes) => {
  expect(breakingChanges(checkoutWith(`export ${before}`), checkoutWith(`export ${after}`))).toEqual(changes);
});
