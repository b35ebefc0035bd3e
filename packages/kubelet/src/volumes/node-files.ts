// The files of a node that shares its machine. A hostPath or a local volume names a path of the node, which is looked up
// as the kernel would if the node's folder were its root: no `..` and no symbolic link leads out.

import { chmod, lstat, readlink, rm, stat, symlink } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { allSettledOrThrow, makeFolders, readBytes, renameDurably, writeAtomically } from '@wherry/daemon';
import { assert } from '@wherry/formats';
import {
  isBelow,
  type NodePlacesSettings,
  nodePlaces,
  ownFolderOf,
  type Place,
  pathIn,
} from '../plugins/node-places.ts';
import type { HostVolume, VolumePart } from './mount/host-volume.ts';
import { ensureMountPoint } from './mount/mount-points.ts';
import { unlessUnresolvable } from './mount/sub-path.ts';
import { VolumeError } from './plan/volume-payload.ts';

/** Where a path of the node is on this machine. */
export type Located = Pick<HostVolume, 'path' | 'readOnly' | 'parts'>;
export type Locate = (path: string) => Promise<Located>;

/** For a node that is its machine. */
export const locateOnMachine: Locate = (path) => Promise.resolve({ path, readOnly: false });

/** The limit of Linux. */
const LINKS_MAX = 40;

const usualFolders = ['etc', 'home', 'mnt', 'opt', 'root', 'run', 'srv', 'usr/local/bin', 'var/lib'];
const temporaryFolders = ['tmp', 'var/tmp', 'dev/shm'];
/** A node begins with copies of these, which it may change. */
const copiedFiles = [
  ...['group', 'hosts', 'ld.so.cache', 'localtime', 'machine-id', 'nsswitch.conf', 'os-release', 'passwd'],
  'resolv.conf',
];

export class NodeFiles {
  readonly #places: readonly Place[];
  readonly #own: string;

  constructor(settings: NodePlacesSettings) {
    this.#places = nodePlaces(settings);
    this.#own = ownFolderOf(settings.rootDirectory);
  }

  /** Gives a new node what manifests expect of any Linux. */
  async prepare(nodeName: string): Promise<void> {
    if (await exists(this.#own)) {
      return;
    }
    const draft = `${this.#own}.new`;
    const at = (path: string): string => join(draft, path);
    await rm(draft, { recursive: true, force: true });
    for (const folder of [...usualFolders, ...temporaryFolders]) {
      await makeFolders(at(folder), 0o755);
    }
    for (const folder of temporaryFolders) {
      await chmod(at(folder), 0o1777);
    }
    const copies = copiedFiles.map(async (name) => {
      const original = join('/etc', name);
      if (await exists(original)) await writeAtomically(at(`etc/${name}`), readBytes(original), 0o644);
    });
    await allSettledOrThrow([...copies, writeAtomically(at('etc/hostname'), `${nodeName}\n`, 0o644)]);
    await symlink('../run', at('var/run'));
    await renameDurably(draft, this.#own);
  }

  /** @throws VolumeError for a loop of symbolic links */
  async locate(asked: string): Promise<Located> {
    const { path, place } = await this.#follow(asked);
    return {
      path: pathIn(place, path),
      readOnly: place.isSystem === true,
      parts: place.path === '/' ? await this.#partsBelow(path) : [],
    };
  }

  /** The path of the node without symbolic links, and the place that has it. */
  async #follow(asked: string): Promise<{ readonly path: string; readonly place: Place }> {
    const names = asked.split('/');
    let path = '/';
    let links = 0;
    for (let name = names.shift(); name !== undefined; name = names.shift()) {
      path = join(path, name);
      const whole = join(path, ...names);
      const system = this.#places.find((place) => isBelow(whole, place.path));
      // Wherever a link of the system leads, the volume is read-only.
      if (system?.isSystem && (await exists(pathIn(system, whole)))) {
        return { path: whole, place: system };
      }
      const target = await this.#linkAt(path);
      if (target === undefined) continue;
      links += 1;
      if (links > LINKS_MAX) {
        throw new VolumeError(`stat ${asked}: too many levels of symbolic links`);
      }
      names.unshift(...target.split('/'));
      path = target.startsWith('/') ? '/' : dirname(path);
    }
    return { path, place: this.#writablePlaceOf(path) };
  }

  #writablePlaceOf(path: string): Place {
    const found = this.#places.find((place) => !place.isSystem && isBelow(path, place.path));
    assert(found !== undefined, () => `no place has ${path}`);
    return found;
  }

  async #linkAt(path: string): Promise<string | undefined> {
    const place = this.#writablePlaceOf(path);
    const onMachine = pathIn(place, path);
    // The folder of a place was chosen by its owner, who may have made it a link.
    if (path === place.path && !isBelow(onMachine, this.#own)) {
      return undefined;
    }
    const stats = await lstat(onMachine).catch(unlessUnresolvable);
    const target = stats?.isSymbolicLink() ? await readlink(onMachine) : undefined;
    // Such as /proc/1/ns/net, whose target is no path.
    return place.path === '/proc' && /^\w+:/.test(target ?? '') ? undefined : target;
  }

  /** The places that a volume of this folder shows too. Each gets its mount point, since the volume may be read-only. */
  async #partsBelow(folder: string): Promise<readonly VolumePart[]> {
    const parts: VolumePart[] = [];
    const listed = this.#places.filter(({ path, isUnlisted }) => !isUnlisted && isBelow(path, folder));
    for (const place of listed) {
      const stats = await stat(place.onMachine).catch(unlessUnresolvable);
      const isNested = listed.some(({ path }) => path !== place.path && isBelow(place.path, path));
      if (stats === undefined || isNested || (await this.#hasLink(place.path))) continue;
      await ensureMountPoint(join(this.#own, place.path), stats.isDirectory());
      parts.push({ subPath: relative(folder, place.path), path: place.onMachine, readOnly: place.isSystem === true });
    }
    return parts;
  }

  /** Whether a pod has made this path of the node's folder, or a folder above it, a symbolic link. */
  async #hasLink(path: string): Promise<boolean> {
    const stats = await lstat(join(this.#own, path)).catch(unlessUnresolvable);
    return stats?.isSymbolicLink() === true || (path !== '/' && (await this.#hasLink(dirname(path))));
  }
}

async function exists(path: string): Promise<boolean> {
  return (await stat(path).catch(unlessUnresolvable)) !== undefined;
}
