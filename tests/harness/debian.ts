import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LEFT_OUT_FILE } from './left-out.ts';
import { pathOf, run, succeed } from './run.ts';

const DEBIAN_ARCHIVE = 'http://deb.debian.org/debian';

/** $WHERRY_TEST_DEBIAN_MIRROR, or the mirror that this machine's own packages come from, if it runs Debian. */
export function debianMirror(): string {
  const read = (file: string): string => (existsSync(file) ? readFileSync(file, 'utf8') : '');
  const sources = ['/etc/apt/sources.list', ...sourceParts()].map(read).join('\n');
  return process.env['WHERRY_TEST_DEBIAN_MIRROR'] || mirrorIn(read('/etc/os-release'), sources);
}

/** @param sources the text of apt's sources, in either format */
export function mirrorIn(osRelease: string, sources: string): string {
  // Ubuntu's mirrors have none of Debian's releases.
  if (!/^ID="?debian"?$/m.test(osRelease)) {
    return DEBIAN_ARCHIVE;
  }
  const uris = sources
    .split('\n')
    .map((line) => (/^URIs:\s*(\S+)/.exec(line) ?? /^deb\s+(?:\[[^\]]*\]\s+)?(\S+)/.exec(line))?.[1])
    .filter((uri) => uri !== undefined);
  // The other URIs may be mirrors of security updates or of third-party software.
  return uris.find((candidate) => /\/debian\/?$/.test(candidate)) ?? uris[0] ?? DEBIAN_ARCHIVE;
}

/** The program by which a package counts as present, however it was installed. For the others dpkg is asked. */
const programOf: Readonly<Record<string, string>> = {
  'busybox-static': 'busybox',
  chromium: 'chromium',
  conntrack: 'conntrack',
  containerd: 'containerd',
  dbus: 'dbus-daemon',
  debootstrap: 'debootstrap',
  'docker.io': 'dockerd',
  'etcd-client': 'etcdctl',
  'etcd-server': 'etcd',
  iproute2: 'ip',
  iptables: 'iptables',
  nftables: 'nft',
  procps: 'ps',
  systemd: 'busctl',
};

export async function missingPackages(names: readonly string[]): Promise<readonly string[]> {
  const isPresent = async (name: string): Promise<boolean> => {
    const program = programOf[name];
    if (program !== undefined) {
      return (await pathOf(program)) !== undefined;
    }
    const { stdout } = await run('sh', ['-c', 'dpkg-query --status "$0"', name]);
    return /^Status: .* installed$/m.test(stdout);
  };
  const present = await Promise.all(names.map(isPresent));
  return names.filter((_, index) => !present[index]);
}

export const canInstall = async (): Promise<boolean> =>
  process.getuid?.() === 0 && (await pathOf('apt-get')) !== undefined;

/** The only place where tests install system packages. Announces the installation, and never removes a package. */
export async function install(names: readonly string[]): Promise<void> {
  const say = (what: string) => process.stdout.write(`Installing with apt-get, with their dependencies: ${what}\n`);
  const options = { environment: { DEBIAN_FRONTEND: 'noninteractive' }, timeoutMs: 900_000 };
  // `apt-get update` does not wait for its lock, and two tests may install at once.
  const apt = (...args: readonly string[]) =>
    succeed(
      'flock',
      ['/var/lock/wherry-tests-apt', 'apt-get', '-q', '-o', 'DPkg::Lock::Timeout=300', ...args],
      options,
    );
  const add = (packages: readonly string[]) =>
    apt('-y', '--no-remove', '--no-install-recommends', 'install', ...packages);
  say(names.join(', '));
  await apt('update');
  await add(names);
  // From Debian 13 on, the engine's command line is a package of its own.
  if (names.includes('docker.io') && (await pathOf('docker')) === undefined) {
    say('docker-cli');
    await add(['docker-cli']);
  }
}

/** As `ensurePackages`, unless the program is there. */
export async function ensureProgram(program: string, packageName: string): Promise<void> {
  if ((await pathOf(program)) === undefined) {
    await ensurePackages([packageName]);
  }
}

/**
 * Installs the packages that are missing: for benchmarks and other runs that are started by hand.
 * @throws in a suite, for which the runner has installed all that it announced
 */
export async function ensurePackages(names: readonly string[]): Promise<void> {
  const missing = await missingPackages(names);
  if (missing.length === 0) {
    return;
  }
  const lack = `This needs Debian's ${missing.join(', ')}`;
  if (process.env[LEFT_OUT_FILE] !== undefined) {
    throw new Error(`${lack}: add that to scripts/runner/suites.ts`);
  }
  if (!(await canInstall())) {
    throw new Error(`${lack}, which only root can install, with apt-get`);
  }
  await install(missing);
}

function sourceParts(): string[] {
  const parts = '/etc/apt/sources.list.d';
  return existsSync(parts) ? readdirSync(parts).map((name) => join(parts, name)) : [];
}

/**
 * Provides a shell for containers: the sample images include busybox if the machine has it, and other test images
 * consist of it.
 */
export const ensureBusybox = (): Promise<void> => ensureProgram('busybox', 'busybox-static');
