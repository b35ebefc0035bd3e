import { existsSync, lstatSync, readFileSync, realpathSync, rmdirSync, statSync } from 'node:fs';
import { realpath, rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { type ClusterLayout, type Context, LOCATION_FILE_NAME, namesIn, unlessCode } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import { runProgram } from '../host/run-program.ts';

/**
 * These entries show that a folder is a cluster's, and whose. They are removed last, so that an interrupted removal can
 * be repeated.
 */
const REMOVED_LAST = [
  /^data$/,
  /^pki$/,
  /^(cluster|container|joined|machines)\.json/,
  new RegExp(`^${LOCATION_FILE_NAME}$`),
  /^lock$/,
];

/** Keys or data that removing the cluster's folder would leave behind. */
export interface StorageElsewhere {
  readonly kind: 'link' | 'mount';
  /** The path in the cluster's folder. */
  readonly path: string;
  readonly target: string;
}

/**
 * Removes the folder of a cluster or joined node. If the folder is a symbolic link, its target goes too.
 * @param isCopy whether links in it lead to the files of an original, which are meant to stay
 * @throws Failure if keys or data would remain, or do
 */
export async function removeClusterFolder(context: Context, layout: ClusterLayout, isCopy: boolean): Promise<void> {
  if (!existsSync(layout.folder)) {
    return;
  }
  const [kept] = findStorageElsewhere(layout).filter(({ kind }) => !(isCopy && kind === 'link'));
  if (kept !== undefined) {
    throw wouldRemain(layout, kept);
  }
  const folder = await realpath(layout.folder);
  await unmountBelow(context, folder);
  const rank = (name: string): number => REMOVED_LAST.findIndex((pattern) => pattern.test(name));
  for (const name of namesIn(folder).toSorted((a, b) => rank(a) - rank(b))) {
    await rm(join(folder, name), { recursive: true, force: true }).catch((cause: unknown) => {
      throw new Failure(`Cannot delete ${join(layout.folder, name)}, so a part of the cluster remains`, { cause });
    });
  }
  // A mount point stays, empty. Another command may have taken the lock, and then the folder is that command's.
  unlessCode(['EBUSY', 'ENOTEMPTY', 'ENOENT'], () => rmdirSync(folder));
  if (lstatSync(layout.folder, { throwIfNoEntry: false })?.isSymbolicLink()) {
    await rm(layout.folder);
  }
}

function wouldRemain({ name }: ClusterLayout, { kind, path, target }: StorageElsewhere): Failure {
  const problem =
    kind === 'link'
      ? `${path} is a link to ${target}. Delete that, or only the link to keep it`
      : `${path} is a mount point. Empty it, or unmount it to keep its files`;
  return new Failure(`Cannot delete the keys and data of "${name}": ${problem}, and run this command again`);
}

/** The links and mount points that hold keys or data of the cluster. Pods' volumes are mounted further down. */
export function findStorageElsewhere(layout: ClusterLayout): readonly StorageElsewhere[] {
  const folder = realpathSync(layout.folder);
  const mounts = mountPoints();
  const inside = (parent: string): readonly string[] => namesIn(parent).map((name) => join(parent, name));
  const paths = [layout.data, layout.pki, layout.kubeconfigs, ...inside(layout.data), ...inside(layout.pki)];
  return paths.filter(hasContents).flatMap((path): StorageElsewhere[] => {
    const target = realpathSync(path);
    if (!target.startsWith(`${folder}/`)) {
      return [{ kind: 'link', path, target }];
    }
    return mounts.includes(target) && !isNodeFolder(layout, path) ? [{ kind: 'mount', path, target }] : [];
  });
}

/** A kubelet mounts its own folder onto itself, and that mount goes with the cluster. */
const isNodeFolder = ({ data }: ClusterLayout, path: string): boolean =>
  dirname(path) === data && !/^(store-\d+.*|local-path)$/.test(basename(path));

function hasContents(path: string): boolean {
  if (!existsSync(path) || path.endsWith('/lost+found')) {
    return false;
  }
  return !statSync(path).isDirectory() || namesIn(path).some((name) => name !== 'lost+found' && name !== '.DS_Store');
}

/** Removes a folder, first unmounting the pod volumes that kubelets mounted in it. */
export async function removeFolder(context: Context, folder: string): Promise<void> {
  await unmountBelow(context, folder);
  await rm(folder, { recursive: true, force: true });
}

/** Does nothing if the folder is missing. */
export async function unmountBelow(context: Context, given: string): Promise<void> {
  if (!existsSync(given)) {
    return;
  }
  // The kernel lists mounts by their real paths.
  const folder = await realpath(given);
  const mounts = mountPoints().filter((path) => path.startsWith(`${folder}/`));
  // Newest first, because a nested mount keeps its parent busy and a stacked mount hides the one below.
  for (const path of mounts.toReversed()) {
    await runProgram('umount', ['-l', path], context).catch((error: unknown) => {
      // Below a shared mount a volume is listed once for each peer, and the first unmount removes them all.
      if (mountPoints().includes(path)) {
        throw error;
      }
    });
  }
}

/** Oldest first; none on other systems than Linux. */
function mountPoints(): readonly string[] {
  if (process.platform !== 'linux') {
    return [];
  }
  return readFileSync('/proc/self/mounts', 'utf8')
    .split('\n')
    .map((line) =>
      (line.split(' ')[1] ?? '').replace(/\\([0-7]{3})/g, (_, octal: string) =>
        String.fromCharCode(Number.parseInt(octal, 8)),
      ),
    );
}
