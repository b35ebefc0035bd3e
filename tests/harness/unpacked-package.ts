import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cachedFolder } from './cached-folder.ts';
import { debianMirror } from './debian.ts';
import { succeed } from './run.ts';

type Release = 'bookworm' | 'trixie' | 'testing';

/** From the package debian-archive-keyring, which has the keys of the next release too. */
export const KEYRING = '/usr/share/keyrings/debian-archive-keyring.gpg';

/**
 * A package of any Debian release from `debianMirror()`, unpacked below `.cache` and not installed: others on
 * this machine may use another version, or none.
 * @returns the folder that holds its files
 */
export function unpackedPackage(name: string, release: Release, withDependencies = false): Promise<string> {
  return cachedFolder(`${name}-${release}`, async (tree, scratch) => {
    if (!existsSync(KEYRING)) {
      throw new Error(`Cannot verify Debian's ${name}: install debian-archive-keyring`);
    }
    mkdirSync(join(scratch, 'lists', 'partial'), { recursive: true });
    writeFileSync(join(scratch, 'sources.list'), `deb [signed-by=${KEYRING}] ${debianMirror()} ${release} main\n`);
    // An empty dpkg status: apt would take an installed version for the newest.
    writeFileSync(join(scratch, 'status'), '');
    const options = [
      `Dir::State::status=${scratch}/status`,
      `Dir::Etc::sourcelist=${scratch}/sources.list`,
      'Dir::Etc::sourceparts=/nonexistent',
      `Dir::State::lists=${scratch}/lists`,
      `Dir::Cache=${scratch}`,
      'Acquire::Languages=none',
      'APT::Sandbox::User=root',
    ].flatMap((option) => ['-o', option]);
    await succeed('apt-get', [...options, '-q', 'update'], { timeoutMs: 300_000 });
    const install = [
      '-o',
      `Dir::Cache::archives=${scratch}`,
      '-y',
      '--download-only',
      '--no-install-recommends',
      'install',
    ];
    const verb = withDependencies ? install : ['download'];
    await succeed('apt-get', [...options, '-q', ...verb, name], { timeoutMs: 900_000, cwd: scratch });
    const archives = readdirSync(scratch).filter((file) => file.endsWith('.deb'));
    if (archives.length === 0) {
      throw new Error(`apt-get downloaded no package ${name}`);
    }
    for (const archive of archives) {
      await succeed('dpkg', ['-x', join(scratch, archive), tree]);
    }
  });
}
