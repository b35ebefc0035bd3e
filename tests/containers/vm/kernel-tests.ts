// Test files of the checkout that need a kernel feature which the host may lack, run by vitest inside the guest.
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { repository } from '../../harness/repository.ts';
import { succeed } from '../../harness/run.ts';
import { vmCache } from './debian-tree.ts';
import type { Machine } from './machine.ts';

const CHECKOUT = ['package.json', 'node_modules', 'packages', 'scripts', 'tests'];

/** @returns an ext4 image of the checkout; copying it by ssh would take the guest minutes */
export async function checkoutImage(): Promise<string> {
  const tree = join(vmCache, 'checkout');
  const image = join(vmCache, 'checkout.img');
  for (const path of [tree, image]) {
    rmSync(path, { recursive: true, force: true });
  }
  mkdirSync(tree);
  const slow = { timeoutMs: 1_800_000, cwd: repository };
  await succeed('cp', ['-al', ...CHECKOUT, tree], slow);
  await succeed('mkfs.ext4', ['-q', '-L', 'checkout', '-d', tree, image, '2G'], slow);
  rmSync(tree, { recursive: true });
  return image;
}

/** Needs a machine that was started with `checkoutImage`. */
export async function runInGuest(machine: Machine, config: string): Promise<void> {
  await machine.ok('mount LABEL=checkout /mnt');
  const vitest = `node scripts/node.mjs node_modules/vitest/vitest.mjs run --config ${config}`;
  const output = await machine.ok(`cd /mnt && NODE_COMPILE_CACHE=/tmp/compile NO_COLOR=1 ${vitest}`);
  console.log(/^ +Tests .*/m.exec(output)?.[0]);
}
