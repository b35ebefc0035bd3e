// What a folder holds, judged without the files that say so, since these may be lost.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { unlessCode } from '../host/unless-code.ts';
import { withCopy } from './format-version.ts';
import type { ClusterLayout } from './layout.ts';

export const namesIn = (folder: string): readonly string[] =>
  unlessCode(['ENOENT', 'ENOTDIR'], () => readdirSync(folder)) ?? [];

/** Lists a folder without its hidden files, such as the `.DS_Store` and `._cluster.json` of macOS. */
export const visibleNamesIn = (folder: string): readonly string[] =>
  namesIn(folder).filter((name) => !name.startsWith('.'));

/** The names of the JSON files in a folder, without their extension. */
export function jsonNamesIn(folder: string): readonly string[] {
  const files = visibleNamesIn(folder).filter((file) => file.endsWith('.json'));
  return files.map((file) => file.slice(0, -'.json'.length));
}

/** A folder has one of these JSON files, which says what it holds. */
const recordKinds = ['cluster', 'joined', 'container', 'machines', 'compose'] as const;

/** Whether the file or its copy exists, whole or not. */
export const hasRecord = ({ folder }: ClusterLayout, kind: (typeof recordKinds)[number]): boolean =>
  withCopy(join(folder, `${kind}.json`)).some(existsSync);

export const hasAnyRecord = (layout: ClusterLayout): boolean => recordKinds.some((kind) => hasRecord(layout, kind));

/** The store members that have a data directory. */
export const membersWithData = ({ data }: ClusterLayout): readonly string[] =>
  namesIn(data)
    .filter((name) => /^store-\d+$/.test(name))
    .sort();

/** Whether each member's data directory is missing or empty. */
export const isStoreEmpty = (layout: ClusterLayout): boolean =>
  membersWithData(layout).every((name) => visibleNamesIn(join(layout.data, name)).length === 0);

/** Whether a cluster of this host has data here. One on an external etcd has only its daemons' kubeconfigs. */
export const hasClusterData = (layout: ClusterLayout): boolean =>
  membersWithData(layout).length > 0 || existsSync(join(layout.kubeconfigs, 'controller-manager.conf'));

/** Whether the folder has anything of a cluster that must not be overwritten or removed in passing. */
export const holdsCluster = (layout: ClusterLayout): boolean =>
  hasRecord(layout, 'cluster') ||
  hasRecord(layout, 'container') ||
  hasRecord(layout, 'machines') ||
  hasRecord(layout, 'compose') ||
  hasClusterData(layout) ||
  existsSync(join(layout.pki, 'ca.key'));

/** What the other files tell about a cluster whose cluster.json is lost. */
export interface Remains {
  /** Undefined for a cluster on an external etcd. */
  readonly stores: number | undefined;
  /** Undefined if every member has data. */
  readonly storeMembers: readonly string[] | undefined;
  /** Whether the data directories are those of `--official etcd`. */
  readonly isEtcdData: boolean;
  readonly nodes: number;
  /** Whether a node has run containers without a folder of its own for hostPath volumes. */
  readonly sharesAllFiles: boolean;
  readonly port: number | undefined;
}

export function readRemains(layout: ClusterLayout): Remains {
  const highest = (folder: string, pattern: RegExp): number =>
    Math.max(0, ...namesIn(folder).map((name) => Number(pattern.exec(name)?.[1] ?? 0)));
  const members = membersWithData(layout);
  // A directory that was set aside still shows that its member existed. The number of members is odd.
  const stores = members.length === 0 ? undefined : roundUpToOdd(highest(layout.data, /^store-(\d+)/));
  const kubeconfig = unlessCode(['ENOENT', 'EISDIR'], () => readFileSync(layout.kubeconfig, 'utf8')) ?? '';
  const port = /^ *server: .*:(\d+)"?$/m.exec(kubeconfig)?.[1];
  const ofFirstNode = namesIn(join(layout.data, 'node-1'));
  return {
    stores,
    // Empty members must not start: a majority of them would form a new, empty store.
    storeMembers: stores === undefined || members.length === stores ? undefined : members,
    isEtcdData: members.some((name) => holdsEtcdData(join(layout.data, name, 'member'))),
    nodes: highest(join(layout.pki, 'nodes'), /^node-(\d+)$/),
    sharesAllFiles: ofFirstNode.includes('log') && !ofFirstNode.includes('host-paths'),
    port: port === undefined ? undefined : Number(port),
  };
}

/** An etcd that refused a directory of the store may have left an empty database beside the store's log. */
function holdsEtcdData(member: string): boolean {
  return existsSync(join(member, 'snap', 'db')) && !namesIn(member).some((name) => name.endsWith('.wal'));
}

const roundUpToOdd = (count: number): number => (count % 2 === 0 ? count + 1 : count);
