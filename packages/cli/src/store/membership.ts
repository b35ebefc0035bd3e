import { existsSync } from 'node:fs';
import { rename } from 'node:fs/promises';
import type { Context } from '../context/context.ts';
import { observeDaemons } from '../daemons/records.ts';
import { storeSpecs } from '../specs/server-specs.ts';
import type { ClusterConfig } from '../state/config.ts';
import { type DaemonSpec, flagValue } from '../state/daemon-spec.ts';
import { type ClusterLayout, clusterLayout } from '../state/layout.ts';
import { withLock } from '../state/lock.ts';
import { requireConfig, writeConfig } from '../state/stored-config.ts';

/** The specs of all store members that a local cluster has ports for, including removed ones. */
export function storeSlots(layout: ClusterLayout): readonly DaemonSpec[] {
  return storeSpecs(requireConfig(layout), layout);
}

/** Records the current members, so that `up` starts only these. Undefined means all original members. */
export async function writeMembers(layout: ClusterLayout, members: readonly string[] | undefined): Promise<void> {
  const { storeMembers: _, ...config }: ClusterConfig = requireConfig(layout);
  await writeConfig(layout, members === undefined ? config : { ...config, storeMembers: members });
}

/** Records an added member if its peer URL is one of this cluster's. @returns its daemon's name, if so */
export function recordAddedMember(context: Context, cluster: string, peerUrl: string): Promise<string | undefined> {
  return updateMembers(context, cluster, (members, slots) => {
    const added = slots.find((spec) => peerUrlOf(spec) === peerUrl)?.name;
    return { members: added === undefined ? members : [...members, added], named: added };
  });
}

/**
 * Renames a stopped member's data directory, because a new member must start empty.
 * @returns the new path, if there was a directory
 */
export async function setAsideData(context: Context, cluster: string, name: string): Promise<string | undefined> {
  const layout = clusterLayout(context.home, cluster);
  const slot = storeSlots(layout).find((spec) => spec.name === name);
  const dataDir = slot === undefined ? undefined : flagValue(slot, 'data-dir');
  const isRunning = observeDaemons(layout).some(({ record, state }) => record.spec.name === name && state !== 'gone');
  if (dataDir === undefined || isRunning || !existsSync(dataDir)) return undefined;
  const aside = `${dataDir}.removed-${context.clock.now()}`;
  await rename(dataDir, aside);
  return aside;
}

/** @param peerUrls those of all remaining members; names would not do, since an unstarted member has none */
export async function recordRemovedMember(
  context: Context,
  cluster: string,
  peerUrls: readonly string[],
): Promise<void> {
  await updateMembers(context, cluster, (members, slots) => {
    const remaining = slots.filter((spec) => peerUrls.includes(peerUrlOf(spec))).map(({ name }) => name);
    return { members: members.filter((name) => remaining.includes(name)), named: undefined };
  });
}

const peerUrlOf = (spec: DaemonSpec): string => flagValue(spec, 'initial-advertise-peer-urls');

interface MembershipChange {
  readonly members: readonly string[];
  readonly named: string | undefined;
}

function updateMembers(
  context: Context,
  cluster: string,
  work: (members: readonly string[], slots: readonly DaemonSpec[]) => MembershipChange,
): Promise<string | undefined> {
  const layout = clusterLayout(context.home, cluster);
  return withLock(layout, context.pid, async () => {
    const { storeMembers, etcd } = requireConfig(layout);
    // The members of an external etcd are not managed by wherry.
    if (etcd !== undefined) return undefined;
    const slots = storeSlots(layout);
    const before = storeMembers ?? slots.map(({ name }) => name);
    const { members, named } = work(before, slots);
    const after = [...new Set(members)];
    if (after.length !== before.length) await writeMembers(layout, after);
    return named;
  });
}
