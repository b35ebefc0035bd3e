import { mkdirSync, readdirSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { repository } from './repository.ts';
import { type RunOptions, succeed } from './run.ts';

const SLOW = { timeoutMs: 1_800_000 };

/**
 * `npm pack`.
 * @returns the tarball
 */
export async function pack(
  source: string,
  destination: string,
  environment: RunOptions['environment'] = {},
): Promise<string> {
  const args = ['pack', '--pack-destination', destination];
  const printed = await succeed('npm', args, { ...SLOW, cwd: source, environment });
  return join(destination, printed.trim().split('\n').at(-1) ?? '');
}

/** Packs a copy of the checkout, because `npm pack` rewrites package.json and lib/ while other suites may read them. */
export async function packCheckout(destination: string, environment?: RunOptions['environment']): Promise<string> {
  const copy = join(repository, '.cache', `packing.${process.pid}`);
  const sources = readdirSync(repository).filter((name) => !['.cache', 'lib', 'node_modules'].includes(name));
  await rm(copy, { recursive: true, force: true });
  mkdirSync(copy, { recursive: true });
  try {
    await succeed('cp', ['-a', ...sources, copy], { ...SLOW, cwd: repository });
    // Hard links are fast, and unlike one symbolic link they lead `@wherry/*` to the packages of the copy.
    await succeed('cp', ['-al', 'node_modules', copy], { ...SLOW, cwd: repository });
    return await pack(copy, destination, environment);
  } finally {
    await rm(copy, { recursive: true });
  }
}
