import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { cachedFolder } from './cached-folder.ts';
import { leaveOut } from './left-out.ts';
import { pathOf, succeed } from './run.ts';

/**
 * Programs of conda-forge, kept below `.cache`.
 * @param packages each with its version, `name=1.2.3`
 * @returns the folder that they are in
 * @throws where there is no micromamba, or it cannot get them
 */
export async function fetchFromConda(packages: readonly string[]): Promise<string> {
  const folder = await cachedFolder(packages.join('+'), async (tree, scratch) => {
    if ((await pathOf('micromamba')) === undefined) throw new Error('micromamba is not installed');
    // micromamba would write its downloads, locks and list of environments to the user's home. The user's settings
    // still apply.
    const settings = ['.mambarc', '.condarc'].map((name) => join(homedir(), name)).find(existsSync);
    const environment = {
      HOME: scratch,
      XDG_CACHE_HOME: scratch,
      MAMBA_ROOT_PREFIX: scratch,
      CONDA_PKGS_DIRS: join(scratch, 'pkgs'),
      CONDARC: process.env['CONDARC'] ?? settings,
    };
    const args = ['create', '-y', '-q', '-p', tree, '--override-channels', '-c', 'conda-forge', ...packages];
    await succeed('micromamba', args, { environment, timeoutMs: 600_000 });
  });
  return join(folder, 'bin');
}

/** As `fetchFromConda`, for tests that are skipped without the programs: see `leaveOut`. */
export function condaPrograms(packages: readonly string[]): Promise<string | undefined> {
  return fetchFromConda(packages).catch((error: Error) =>
    leaveOut(`cannot fetch ${packages.join(', ')} from conda-forge: ${error.message.trim()}`),
  );
}
