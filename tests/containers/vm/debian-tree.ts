import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { debianMirror } from '../../harness/debian.ts';
import { repository } from '../../harness/repository.ts';
import { succeed } from '../../harness/run.ts';

/** Everything that the suite writes is below this folder. */
export const vmCache = join(repository, '.cache', 'vm');

const release = 'trixie';

const packages = [
  ...['linux-image-cloud-amd64', 'systemd', 'systemd-sysv', 'systemd-resolved', 'udev', 'dbus', 'kmod', 'apparmor'],
  ...['docker.io', 'docker-cli', 'nftables', 'iptables', 'ipvsadm', 'conntrack', 'iproute2', 'busybox-static'],
  ...['nodejs', 'sudo', 'openssh-server', 'libpam-systemd', 'dnsmasq-base', 'curl', 'procps'],
  ...['ufw', 'firewalld', 'rootlesskit', 'slirp4netns', 'uidmap', 'dbus-user-session', 'docker-compose'],
];

/**
 * The files of a Debian 13 with Docker and Node.js, and nothing of Wherry. Made once for each list of packages.
 * @returns the folder, which callers must not change
 */
export async function debianTree(): Promise<string> {
  const recipe = createHash('sha256').update([release, ...packages].join(' '));
  const tree = join(vmCache, `debian-${recipe.digest('hex').slice(0, 12)}`);
  if (existsSync(tree)) return tree;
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
