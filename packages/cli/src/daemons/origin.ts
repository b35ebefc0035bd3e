// A copied or moved folder still names the processes, ports and containers of the place that it came from.

import { accessSync } from 'node:fs';
import { dirname, join } from 'node:path';
import {
  type ClusterLayout,
  folderId,
  hasAnyRecord,
  hasRecord,
  isSameFolder,
  layoutAt,
  readJsonFile,
  readLocation,
  unlessCode,
  unlessDamaged,
} from '@wherry/clusters/home';
import { Failure, hasCode } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import { nodeNetwork } from '../state/config.ts';
import { configShape, readConfig } from '../state/stored-config.ts';
import { foreignDaemons, recordedFolder } from './records.ts';

export interface Origin {
  /**
   * `moved`: this is the folder itself. `copied`: the original exists or runs. `restored`: a copy whose original is not
   * at its place, so it was deleted or moved too.
   */
  readonly kind: 'moved' | 'copied' | 'restored';
  /** The place where the cluster last started. */
  readonly layout: ClusterLayout;
}

/** @returns undefined if the folder is where its cluster last started, or holds none */
export function findOrigin(layout: ClusterLayout): Origin | undefined {
  const location = readLocation(layout.folder);
  const folder = location?.folder ?? unlessCode(['EACCES'], () => inferFolder(layout));
  if (folder === undefined || isSameFolder(folder, layout.folder)) {
    return undefined;
  }
  const former = layoutAt(folder);
  const isRunning = (unlessCode(['EACCES'], () => foreignDaemons(layout)) ?? []).length > 0;
  if (isRunning || mayHoldCluster(former)) {
    return { kind: 'copied', layout: former };
  }
  // Without location.json a move cannot be told from a copy. A new name suggests a copy beside its original.
  const isMoved = location === undefined ? former.name === layout.name : location.id === folderId(layout.folder);
  return { kind: isMoved ? 'moved' : 'restored', layout: former };
}

/** @throws Failure for a copy that `up` has not yet made a cluster of its own: its files lead to the original */
export function rejectCopy(layout: ClusterLayout): void {
  const origin = findOrigin(layout);
  if (origin === undefined || origin.kind === 'moved') {
    return;
  }
  const way = hasRecord(layout, 'joined')
    ? `${hintFor(layout, 'reset --force')} removes the copy`
    : `${hintFor(layout, 'up')} starts it as a cluster of its own`;
  throw new Failure(
    `${layout.folder} is a copy of ${origin.layout.folder}, and this would act on the original: ${way}`,
  );
}

/** @throws Failure for a copy, and for a moved folder whose containers still have the former path in their labels */
export function rejectDisplaced(layout: ClusterLayout): void {
  rejectCopy(layout);
  const origin = findOrigin(layout);
  const config = origin && unlessDamaged(() => readConfig(layout));
  if (origin === undefined || config === undefined || nodeNetwork(config) === undefined) {
    return;
  }
  throw new Failure(
    `${layout.folder} was moved here from ${origin.layout.folder}: ${hintFor(layout, 'up')} restarts its nodes here`,
  );
}

/** Infers the original path of a cluster's folder that has no location.json. */
function inferFolder(layout: ClusterLayout): string | undefined {
  const containerFile = join(layout.folder, 'container.json');
  const container = readJsonFile<{ home: string; prefix: string }>(containerFile, { home: 'string', prefix: 'string' });
  if (typeof container !== 'string') {
    const name = /^wherry-(.+)-[0-9a-f]{8}$/.exec(container.prefix)?.[1];
    return name === undefined ? undefined : join(container.home, name);
  }
  const config = readJsonFile<{ name: string }>(layout.config, configShape);
  const namesake = typeof config === 'string' ? undefined : join(dirname(layout.folder), config.name);
  return recordedFolder(layout) ?? namesake;
}

function mayHoldCluster(layout: ClusterLayout): boolean {
  try {
    accessSync(layout.config);
    return true;
  } catch (error) {
    if (hasCode(error, 'EACCES')) {
      return true;
    }
    if (!hasCode(error, 'ENOENT', 'ENOTDIR', 'ELOOP')) {
      throw error;
    }
    return hasAnyRecord(layout) || readLocation(layout.folder) !== undefined;
  }
}
