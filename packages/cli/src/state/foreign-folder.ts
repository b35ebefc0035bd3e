// What `down` and `reset` must not take for a cluster's folder.

import { existsSync, lstatSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import {
  type ClusterLayout,
  hasAnyRecord,
  holdsCluster,
  isSameFolder,
  membersWithData,
  namesIn,
  readJsonFile,
  readLocation,
  shellWord,
  unlessCode,
  withCopy,
} from '@wherry/clusters/home';
import type { Shape } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { commandFor } from '@wherry/presets';
import { configShape } from './stored-config.ts';

/** What a command may leave that is killed before it has written anything of the cluster, and what macOS leaves. */
const TRACE =
  /^((drill\.|lab-run\.|lab-tidy\.)?lock(\.stale)*|\..+\.tmp|made-by-lab-run|challenge\.json(\.copy)?|removal-error\.log|\.DS_Store|\._.*)$/;
/** The names of a cluster's parts. Any other program could use them too. */
const PART =
  /^(pki|data|logs|runs?|faults|fault-copies|cni|containerd|kubeconfigs?|audit-policy\.yaml|tunnel\.log|(cluster|compose|container|joined|machines|location)\.json.*)$/;

const recordShapes: Readonly<Record<string, Shape>> = {
  'cluster.json': configShape,
  'container.json': { engine: { host: 'string' }, container: 'string', prefix: 'string' },
  'machines.json': { engine: { host: 'string' }, controlPlanes: 'float', prefix: 'string' },
  'compose.json': { engine: { host: 'string' }, image: 'string' },
  'joined.json': { address: 'string', kubeletArgs: ['string'] },
};

/** Whether something is at the cluster's path that Wherry did not make. A damaged or half-made folder is Wherry's. */
export function isForeignFolder(layout: ClusterLayout): boolean {
  // The lock reports a folder of another user.
  return unlessCode(['EACCES'], () => isForeign(layout)) ?? false;
}

function isForeign(layout: ClusterLayout): boolean {
  const { folder } = layout;
  if (lstatSync(folder, { throwIfNoEntry: false }) === undefined) {
    return false;
  }
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) {
    return true;
  }
  if (readLocation(folder) !== undefined || hasWholeRecord(layout)) {
    return false;
  }
  if (membersWithData(layout).length > 0 && existsSync(join(layout.pki, 'ca.crt'))) {
    return false;
  }
  const names = namesIn(folder).filter((name) => !TRACE.test(name));
  if (names.length === 0) {
    return false;
  }
  const isJoining = existsSync(join(layout.pki, 'ca.crt')) || existsSync(layout.kubeconfigs);
  const hasSigns = holdsCluster(layout) || hasAnyRecord(layout) || isJoining;
  return !hasSigns || !names.every((name) => PART.test(name));
}

function hasWholeRecord({ folder }: ClusterLayout): boolean {
  return Object.entries(recordShapes).some(([name, shape]) =>
    withCopy(join(folder, name)).some((file) => typeof readJsonFile(file, shape) !== 'string'),
  );
}

/**
 * `cp -a` of a folder that is a link makes a second link, which looks like a copy.
 * @param path the folder as the user named it
 * @param removal the command that is refused
 * @throws Failure if it is a link to a cluster that was started under another path
 */
export function rejectSecondLink(path: string, layout: ClusterLayout, removal: string): void {
  if (!lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink()) {
    return;
  }
  const home = dirname(layout.folder);
  if (basename(path) === layout.name && isSameFolder(dirname(path), home)) {
    return;
  }
  throw new Failure(
    `${path} is only a link to ${realpathSync(path)}: "rm ${shellWord(path)}" deletes the link, and "WHERRY_HOME=${shellWord(home)} ${commandFor(layout, removal)}" the folder`,
  );
}
