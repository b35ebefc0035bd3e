import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { debianMirror } from '../../harness/debian.ts';
import { repository } from '../../harness/repository.ts';
import { succeed } from '../../harness/run.ts';

/** Everything that the suite writes is below this folder. */
export const vmCache = join(repository, '.cache', 'vm');

/** What every guest needs to boot, to take logins and to resolve names. */
export const guestPackages: readonly string[] = [
  ...['linux-image-cloud-amd64', 'systemd', 'systemd-sysv', 'systemd-resolved', 'udev', 'dbus', 'kmod', 'apparmor'],
  ...['iproute2', 'nodejs', 'sudo', 'openssh-server', 'libpam-systemd', 'dnsmasq-base', 'curl', 'procps'],
];

/**
 * The files of a Debian, with nothing of Wherry. Made once for each list of packages.
 * @returns the folder, which callers must not change
 */
export async function debianTree(release: 'bookworm' | 'trixie', packages: readonly string[]): Promise<string> {
  const recipe = createHash('sha256').update([release, ...packages].join(' '));
  const tree = join(vmCache, `debian-${recipe.digest('hex').slice(0, 12)}`);
  if (existsSync(tree)) {
    return tree;
  }
  const partial = `${tree}.partial`;
  rmSync(partial, { recursive: true, force: true });
  mkdirSync(partial, { recursive: true });
  // In a mount namespace, so that a killed debootstrap leaves no /proc mounted below the cache.
  const debootstrap = ['debootstrap', '--variant=minbase', `--include=${packages.join(',')}`];
  await succeed('unshare', ['--mount', ...debootstrap, release, partial, debianMirror()], { timeoutMs: 3_600_000 });
  rmSync(join(partial, 'var/cache/apt/archives'), { recursive: true });
  renameSync(partial, tree);
  return tree;
}
