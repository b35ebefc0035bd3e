// The files of a node that shares its machine. A hostPath or a local volume names a path of the node, which is looked up
// as the kernel would if the node's folder were its root: no `..` and no symbolic link leads out.

import { lstat, readlink, stat } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { nodeFolderOf } from '@wherry/daemon';
import { assert } from '@wherry/formats';
import {
  isBelow,
  isOfMachine,
  type NodePlacesSettings,
  nodePlaces,
  type Place,
  pathIn,
} from '../plugins/node-places.ts';
import type { HostVolume, VolumePart } from './mount/host-volume.ts';
import { ensureMountPoint } from './mount/mount-points.ts';
import { unlessUnresolvable } from './mount/sub-path.ts';
import { VolumeError } from './plan/volume-payload.ts';

/** Where a path of the node is on this machine. */
export type Located = Pick<HostVolume, 'path' | 'readOnly' | 'isSystem' | 'parts'>;
export type Locate = (path: string) => Promise<Located>;

/** Locates paths for a node whose file system is that of the machine. */
export const locateOnMachine: Locate = (path) => Promise.resolve({ path, readOnly: false });

/** The limit of Linux. */
const LINKS_MAX = 40;

export class NodeFiles {
  readonly #places: readonly Place[];
  readonly #own: string;

  constructor(settings: NodePlacesSettings) {
    this.#places = nodePlaces(settings);
    this.#own = nodeFolderOf(settings.rootDirectory);
  }

  /** @throws VolumeError for a loop of symbolic links, or if a folder of the user is missing */
  async locate(asked: string): Promise<Located> {
    const { path, place } = await this.#follow(asked);
    await assertShared(place);
    const isSystem = place.isSystem === true;
    return { path: pathIn(place, path), readOnly: isSystem, isSystem, parts: await this.#partsBelow(path, place) };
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
      if (target === undefined) {
        continue;
      }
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

  /** The places that a volume of this folder shows too, outermost first. */
  async #partsBelow(folder: string, outermost: Place): Promise<readonly VolumePart[]> {
    const below = this.#places.filter(
      ({ path, isUnlisted }) => !isUnlisted && path !== folder && isBelow(path, folder),
    );
    const shown: Place[] = [];
    for (const place of below.toSorted((one, other) => one.path.length - other.path.length)) {
      const outer = shown.findLast(({ path }) => isBelow(place.path, path)) ?? outermost;
      // A folder of the user shows what it has, and only another folder of the user covers a part of it.
      const isHidden = outer.path === place.path || (outer.isShared && !place.isShared);
      if (!isHidden && (await this.#prepare(place, outer))) {
        shown.push(place);
      }
    }
    return shown.map(({ path, onMachine, isSystem = false }) => ({
      subPath: relative(folder, path),
      path: onMachine,
      // Devices in a read-only /dev can still be written, but a pod that empties a volume of / cannot delete them.
      readOnly: isSystem || onMachine === '/dev',
      isSystem,
    }));
  }

  /**
   * Gives a place its mount point, since the volume may be read-only.
   * @returns whether it can be shown inside the outer place
   */
  async #prepare(place: Place, outer: Place): Promise<boolean> {
    await assertShared(place);
    if (isBelow(place.onMachine, this.#own)) {
      // Without this place, the volume would show what the machine has there.
      if (await hasLink(this.#own, place.onMachine)) {
        throw new VolumeError(`${place.path} of the node is a symbolic link`);
      }
      await ensureMountPoint(place.onMachine, true);
    }
    const stats = await stat(place.onMachine).catch(unlessUnresolvable);
    const point = pathIn(outer, place.path);
    if (stats === undefined || (await hasLink(outer.onMachine, point))) {
      return false;
    }
    if (!outer.isShared && (outer.isSystem || isOfMachine(outer.path))) {
      return exists(point);
    }
    await ensureMountPoint(point, stats.isDirectory());
    return true;
  }
}

/** The kubelet or the runtime would otherwise make an empty folder in its place. */
async function assertShared({ isShared, path, onMachine }: Place): Promise<void> {
  if (isShared && !(await exists(onMachine))) {
    throw new VolumeError(`${path} of the node is the folder ${onMachine} of its machine, which does not exist`);
  }
}

/** Whether the path, or a folder between it and `top`, is a symbolic link, as a pod may have made one. */
async function hasLink(top: string, path: string): Promise<boolean> {
  if (path === top) {
    return false;
  }
  const stats = await lstat(path).catch(unlessUnresolvable);
  return stats?.isSymbolicLink() === true || hasLink(top, dirname(path));
}

async function exists(path: string): Promise<boolean> {
  return (await stat(path).catch(unlessUnresolvable)) !== undefined;
}
