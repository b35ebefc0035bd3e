// What a moved or copied folder still has to change, because it names the place that the folder came from.
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { PersistentVolume } from '@wherry/api';
import { type ClusterLayout, readJsonFile } from '@wherry/clusters/home';
import { writeAtomically } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import type { ClusterConfig } from './config.ts';

/** former-place.json. It exists from the first `up` in a new place until all volumes name that place. */
export interface FormerPlace {
  /** Several, if the folder was moved again before that. */
  readonly folders: readonly string[];
  /** The volume that is being replaced. After its deletion this is its only record. */
  readonly volume?: PersistentVolume;
}

const fileOf = (layout: ClusterLayout): string => join(layout.folder, 'former-place.json');

/** @throws Failure if the file is damaged */
export function readFormerPlace(layout: ClusterLayout): FormerPlace {
  const found = readJsonFile<FormerPlace>(fileOf(layout), { folders: ['string'] });
  if (found === 'damaged') {
    throw new Failure(`${fileOf(layout)} is damaged. Delete it, and check the paths of the PersistentVolumes`);
  }
  return found === 'missing' ? { folders: [] } : found;
}

export async function writeFormerPlace(layout: ClusterLayout, place: FormerPlace): Promise<void> {
  if (place.folders.length === 0 && place.volume === undefined) {
    await rm(fileOf(layout), { force: true });
    return;
  }
  await writeAtomically(fileOf(layout), `${JSON.stringify(place, undefined, 2)}\n`);
}

export async function addFormerFolder(layout: ClusterLayout, folder: string): Promise<void> {
  const place = readFormerPlace(layout);
  const others = place.folders.filter((each) => each !== folder && each !== layout.folder);
  await writeFormerPlace(layout, { ...place, folders: [...others, folder] });
}

/** @returns the same path below `to`; undefined if it is not below `from` */
export function movedPath(path: string, from: string, to: string): string | undefined {
  const isBelow = path === from || path.startsWith(`${from}/`);
  return isBelow ? to + path.slice(from.length) : undefined;
}

/** Changes the user's paths that lead into the former folder: those in daemons' flags, of an etcd's files, and of programs. */
export function withMovedPaths(config: ClusterConfig, from: string, to: string): ClusterConfig {
  const escaped = RegExp.escape(from);
  // A flag may hold several paths, or a URL such as unix:///path.
  const pattern = new RegExp(`(?<=^|[,=\\n]|://)${escaped}(?=$|[/,\\n])`, 'g');
  const move = (_key: string, value: unknown) => (typeof value === 'string' ? value.replace(pattern, () => to) : value);
  const { extraFlags, etcd, official } = config;
  return { ...config, ...JSON.parse(JSON.stringify({ extraFlags, etcd, official }), move) };
}
