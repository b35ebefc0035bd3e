import { createHash } from 'node:crypto';
import { existsSync, globSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { repository } from '../../harness/repository.ts';
import { succeed } from '../../harness/run.ts';
import { debianTree, vmCache } from './debian-tree.ts';
import { addKubeadmFiles } from './kubeadm-files.ts';

export interface Disk {
  /** An ext4 file system. Machines write to overlays of it. */
  readonly image: string;
  readonly kernel: string;
  /** Logs in as `root` and as `member`. */
  readonly sshKey: string;
}

/** Where `npm install --global` puts the package in the guest. */
export const installed = '/usr/local/lib/node_modules/wherry';

const guestFiles = join(import.meta.dirname, 'guest');
const slow = { timeoutMs: 1_800_000 };

/**
 * Debian with Wherry installed from its tarball. All that is slow under emulation is done here, on the host.
 * @param given a tarball; without one, this checkout is packed
 * @param hasKubeadm whether it gets what the installer and `up --kubeadm` would download or build
 */
export async function makeDisk(given: string | undefined, hasKubeadm: boolean): Promise<Disk> {
  const debian = await debianTree();
  const tarball = given ?? (await pack());
  const recipe = createHash('sha256').update(`${debian} ${hasKubeadm}`).update(readFileSync(tarball));
  for (const file of readdirSync(guestFiles)) recipe.update(readFileSync(join(guestFiles, file)));
  const name = `disk-${recipe.digest('hex').slice(0, 12)}`;
  const folder = join(vmCache, name);
  if (!existsSync(folder)) {
    removeOldDisks();
    await build(debian, tarball, `${folder}.partial`, hasKubeadm);
    renameSync(`${folder}.partial`, folder);
  }
  return { image: join(folder, 'root.img'), kernel: join(debian, 'vmlinuz'), sshKey: join(folder, 'key') };
}

/** Each has more than a gigabyte. Two stay beside the new one: other runs may be using them. */
function removeOldDisks(): void {
  const disks = globSync('disk-*', { cwd: vmCache }).map((name) => join(vmCache, name));
  const newestFirst = disks.sort((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs);
  for (const [index, disk] of newestFirst.entries())
    if (index >= 2 || disk.endsWith('.partial')) rmSync(disk, { recursive: true });
}

async function pack(): Promise<string> {
  const folder = join(vmCache, 'package');
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  await succeed('npm', ['pack', '--pack-destination', folder], { ...slow, cwd: repository });
  return join(folder, readdirSync(folder)[0] ?? '');
}

async function build(debian: string, tarball: string, folder: string, hasKubeadm: boolean): Promise<void> {
  const tree = join(folder, 'tree');
  mkdirSync(folder, { mode: 0o700 });
  await succeed('cp', ['-a', '--reflink=auto', debian, tree], slow);
  await succeed('npm', ['install', '--global', '--prefix', join(tree, 'usr/local'), tarball], { ...slow, cwd: folder });
  await succeed('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-C', 'test', '-f', join(folder, 'key')]);
  await succeed('cp', ['-r', `${guestFiles}/.`, join(folder, 'key.pub'), join(tree, 'tmp')]);
  // Images are made anew when their files' times change, and mkfs.ext4 keeps whole seconds only.
  const touch = ['touch', '-d', `@${Math.floor(Date.now() / 1000)}`];
  await succeed('find', [join(tree, 'usr/local'), '-type', 'f', '-exec', ...touch, '{}', '+'], slow);
  // The guest's own programs run on the host's kernel, in namespaces that end with them.
  const namespaces = ['--mount', '--uts', '--pid', '--fork', '--kill-child'];
  const shellInTree = [...namespaces, 'sh', join(guestFiles, 'enter.sh'), tree, 'sh'];
  if (hasKubeadm) {
    const input = readFileSync('/etc/resolv.conf', 'utf8');
    await succeed('unshare', [...shellInTree, '/tmp/node-packages.sh'], { ...slow, input });
    await addKubeadmFiles(tree);
  }
  await succeed('unshare', ['--net', ...shellInTree, '/tmp/prepare.sh'], slow);
  await succeed('mkfs.ext4', ['-q', '-E', 'lazy_itable_init=0', '-d', tree, join(folder, 'root.img'), '16G'], slow);
  rmSync(tree, { recursive: true });
}
