// Upstream's kubelet and containerd take a hostPath as it is. So both run in a mount namespace whose root is the node's
// folder, as they do on kind. Each builds its own at every start, so no folder of the computer is ever mounted into the
// cluster's folder, where an `rm -rf` would reach it.

import { dirname, join, relative } from 'node:path';
import { type ClusterLayout, containerdFiles, quoted } from '@wherry/clusters/home';
import { nodeFolderOf, nodeSystemPaths } from '@wherry/daemon';
import type { ClusterConfig } from '../state/config.ts';
import { sharesAllFiles } from './mounts.ts';

/** What the runtime reads besides the system, and whose copies would go out of date. */
const runtimePaths = ['/etc/apparmor.d', '/etc/hosts', '/etc/resolv.conf', '/usr/libexec'];

/** Each kind is a function of the script. */
interface Bind {
  readonly kind: 'view' | 'follow' | 'share';
  readonly source: string;
  readonly path: string;
}

export const hasNodeRoots = ({ official, mounts }: Pick<ClusterConfig, 'official' | 'mounts'>): boolean =>
  official?.kubelet !== undefined && !sharesAllFiles(mounts);

export const containerdScriptPath = (layout: ClusterLayout, node: string): string =>
  join(containerdFiles(layout, node).folder, 'bin', 'containerd');

/** @param readable the programs that containerd runs */
export function containerdScript(
  config: Pick<ClusterConfig, 'mounts'>,
  layout: ClusterLayout,
  node: string,
  readable: readonly string[],
): string {
  return `#!/bin/sh -e
# Written by "wherry up".
if [ "$1" != --isolated ]; then
${shareAndUnshare(layout, node)}
fi
shift
${enterNodeRoot(config, layout, node, [...readable, containerdFiles(layout, node).registries])}
exec containerd "$@"
`;
}

/** The lines that run the script again, with `--isolated` and in a mount namespace of its own. */
export const shareAndUnshare = (layout: ClusterLayout, node: string): string =>
  `  # containerd must see the volumes that the kubelet mounts, and after a restart its own mounts.
  for folder in ${sharedFolders(layout, node).map(quoted).join(' ')}; do
    mountpoint -q "$folder" || mount --rbind "$folder" "$folder"
    mount --make-shared "$folder"
  done
  exec unshare --mount --propagation unchanged "$0" --isolated "$@"`;

const sharedFolders = (layout: ClusterLayout, node: string): readonly string[] => [
  join(layout.data, node),
  containerdFiles(layout, node).folder,
];

/**
 * The lines that make the node's folder the root of that namespace.
 * @param readable further files and folders of the computer that the daemon reads, if they exist
 */
export function enterNodeRoot(
  { mounts = [] }: Pick<ClusterConfig, 'mounts'>,
  layout: ClusterLayout,
  node: string,
  readable: readonly string[],
): string {
  const root = join(layout.data, node);
  const own = nodeFolderOf(root);
  const { folder, socket } = containerdFiles(layout, node);
  const localPath = join(layout.data, 'local-path');
  const same = (kind: Bind['kind']) => (path: string) => ({ kind, source: path, path });
  const system = [...nodeSystemPaths, ...runtimePaths];
  const covered = [...system, ...sharedFolders(layout, node), ...mounts.map(({ path }) => path)];
  const isCovered = (path: string) => covered.some((other) => `${path}/`.startsWith(`${other}/`));
  // If two binds have the same path, the later one covers the earlier.
  const binds: readonly Bind[] = [
    ...['/proc', '/sys', '/dev', localPath].map(same('follow')),
    { kind: 'follow', source: join(own, 'dev/shm'), path: '/dev/shm' },
    { kind: 'follow', source: join(root, 'log'), path: '/var/log' },
    ...[...system, ...new Set(readable.filter((path) => !isCovered(path)))].map(same('view')),
    ...mounts.map((mount): Bind => ({ kind: 'follow', source: mount.folder, path: mount.path })),
    ...sharedFolders(layout, node).map(same('share')),
  ];
  const outermostFirst = binds.toSorted((one, other) => one.path.length - other.path.length);
  // A second mount of the root directory would make the kubelet take each of its volumes for still in use.
  const links = { '/var/lib/kubelet': root, '/run/containerd/containerd.sock': socket };
  const linkLines = Object.entries(links).map(
    ([path, target]) => `link ${quoted(relative(dirname(path), target))} ${quoted(path)}`,
  );
  return `PATH=$PATH:/usr/sbin:/sbin
new=$(realpath -m ${quoted(join(folder, '..', 'root'))})
mkdir -p "$new" ${[localPath, join(root, 'log'), join(own, 'dev/shm')].map(quoted).join(' ')}
# Nothing that is mounted from here on reaches the computer, except below the folders of "share".
mount --make-private /
mount --make-private "$(findmnt -n -o TARGET -T "$new" | tail -n 1)"
mount --bind --make-private ${quoted(own)} "$new"
${FUNCTIONS}
${linkLines.join('\n')}
${outermostFirst.map(({ kind, source, path }) => `${kind} ${quoted(source)} ${quoted(path)}`).join('\n')}
# The former root goes to a folder that every Linux has. Unless it is private, unmounting it would reach the computer.
cd "$new"
pivot_root . proc/fs
cd /
hash -r
mount --make-rprivate /proc/fs
umount --lazy /proc/fs
mount --make-rshared /`;
}

const FUNCTIONS = `# locate PATH: sets $at. A pod may have made a link that leads to the computer as long as the root is not changed.
locate() {
  at=$(realpath -m "$new$1")
  case $at/ in "$new"/*) ;; *) echo "$1 of the node is behind a symbolic link: remove that" >&2; exit 1 ;; esac
}
# point SOURCE PATH: makes the mount point $at.
point() {
  locate "$2"
  if [ -d "$1" ]; then folder=$at; else folder=\${at%/*}; fi
  (umask 022; mkdir -p "$folder"; [ -e "$at" ] || : >"$at")
}
# link TARGET PATH
link() {
  point / "\${2%/*}"
  [ "$(readlink "$at/\${2##*/}")" = "$1" ] || ln -sfT "$1" "$at/\${2##*/}"
}
# Read-only, and without the mounts below it, which would stay writable.
view() {
  [ -e "$1" ] || return 0
  point "$1" "$2"
  mount --bind --make-private "$1" "$at"
  mount -o remount,bind,ro "$at"
}
follow() {
  point "$1" "$2"
  mount --rbind --make-rslave "$1" "$at"
}
share() {
  point "$1" "$2"
  mount --rbind "$1" "$at"
}`;
