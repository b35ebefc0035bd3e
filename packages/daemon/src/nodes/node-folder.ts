// The files of a node that shares its machine, under either kubelet: a folder of its own, and the machine's system.
import { existsSync } from 'node:fs';
import { chmod, rm, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { readBytes } from '../files/read-file.ts';
import { makeFolders } from '../host/make-folders.ts';
import { renameDurably, writeAtomically } from '../host/state-files.ts';
import { allSettledOrThrow } from '../scope/all-settled.ts';

/** The machine's paths that a node may read: what agents look at, and what a shell needs after `chroot` into a volume of `/`. */
export const nodeSystemPaths: readonly string[] = [
  ...['/bin', '/sbin', '/lib', '/lib64', '/boot', '/sys/firmware/efi/efivars'],
  ...['/usr/bin', '/usr/sbin', '/usr/lib', '/usr/lib64', '/usr/src'],
  ...['/usr/share/ca-certificates', '/usr/share/zoneinfo'],
  ...['/etc/alternatives', '/etc/cdi', '/etc/ssl/certs', '/etc/pki/ca-trust', '/etc/pki/tls/certs'],
  ...['/run/udev', '/run/systemd', '/run/dbus', '/run/log/journal', '/var/log/journal'],
];

const usualFolders = ['etc', 'home', 'mnt', 'opt', 'root', 'run', 'srv', 'usr/local/bin', 'var/lib'];
const temporaryFolders = ['tmp', 'var/tmp', 'dev/shm'];
/** A node begins with copies of these, which it may change. */
const copiedFiles = [
  ...['group', 'hosts', 'ld.so.cache', 'localtime', 'machine-id', 'nsswitch.conf', 'os-release', 'passwd'],
  'resolv.conf',
];

/** The folder that stands for the node's `/`. It lies in the kubelet's root directory, whose mounts propagate. */
export const nodeFolderOf = (rootDirectory: string): string => join(rootDirectory, 'host-paths');

/** Gives a new node what manifests expect of any Linux. */
export async function prepareNodeFolder(rootDirectory: string, nodeName: string): Promise<void> {
  const folder = nodeFolderOf(rootDirectory);
  if (existsSync(folder)) {
    return;
  }
  const draft = `${folder}.new`;
  const at = (path: string): string => join(draft, path);
  await rm(draft, { recursive: true, force: true });
  for (const path of [...usualFolders, ...temporaryFolders]) {
    await makeFolders(at(path), 0o755);
  }
  for (const path of temporaryFolders) {
    await chmod(at(path), 0o1777);
  }
  const copies = copiedFiles
    .filter((name) => existsSync(join('/etc', name)))
    .map(async (name) => writeAtomically(at(`etc/${name}`), readBytes(join('/etc', name)), 0o644));
  await allSettledOrThrow([...copies, writeAtomically(at('etc/hostname'), `${nodeName}\n`, 0o644)]);
  await symlink('../run', at('var/run'));
  await renameDurably(draft, folder);
}
