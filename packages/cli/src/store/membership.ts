import { existsSync } from 'node:fs';
import { type ClusterLayout, type Context, clusterLayout } from '@wherry/clusters/home';
import { renameDurably } from '@wherry/daemon';
import type { Slot } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { operate } from '../daemons/operate.ts';
import { findDaemon, observeDaemons } from '../daemons/records.ts';
import { killDaemon } from '../daemons/stop.ts';
import { storeSpecs } from '../specs/server-specs.ts';
import { type DaemonSpec, flagValue } from '../state/daemon-spec.ts';
import { requireConfig, writeConfig } from '../state/stored-config.ts';

/** The specs of all store members that a local cluster has ports for, including removed ones. */
export function storeSlots(layout: ClusterLayout): readonly DaemonSpec[] {
  return storeSpecs(requireConfig(layout), layout);
}

/** Returns no slots for a cluster on an external etcd, whose members wherry does not manage. */
export function readSlots(layout: ClusterLayout): readonly Slot[] {
  const { storeMembers, etcd } = requireConfig(layout);
  return (etcd === undefined ? storeSlots(layout) : []).map((spec) => ({
    name: spec.name,
    peerUrl: flagValue(spec, 'initial-advertise-peer-urls'),
    isMember: storeMembers?.includes(spec.name) ?? true,
  }));
}

/**
 * Records which slots are members now, after a change. The caller holds the cluster's lock. The first change is
 * recorded even if all slots are members again, because from then on an empty member must join instead of bootstrapping.
 */
export async function recordMembers(layout: ClusterLayout, isMember: (slot: Slot) => boolean): Promise<void> {
  const slots = readSlots(layout);
  const config = requireConfig(layout);
  if (config.storeMembers !== undefined && slots.every((slot) => isMember(slot) === slot.isMember)) {
    return;
  }
  await writeConfig(layout, { ...config, storeMembers: slots.filter(isMember).map(({ name }) => name) });
}

/** Implements `StoreAccess.clearSlot`. */
export async function clearSlot(
  context: Context,
  layout: ClusterLayout,
  name: string,
  memberId: string,
): Promise<string | undefined> {
  // A removed member may be paused or cut off. One that has exited is restarted, with its former flags.
  const daemon = findDaemon(layout, name);
  if (daemon !== undefined) {
    await killDaemon(context, daemon);
  }
  const spec = storeSlots(layout).find((each) => each.name === name);
  const owner = spec && (await ownerOf(context, flagValue(spec, 'data-dir')));
  return owner === memberId ? undefined : setAsideData(context, layout.name, name);
}

/** The ID of the member whose data this is. Undefined if there is none that a member could start from. */
export async function ownerOf(context: Context, dataDir: string): Promise<string | undefined> {
  try {
    return (await operate<{ readonly id?: string }>(context, { kind: 'inspect', dataDir })).id;
  } catch (error) {
    context.signal.throwIfAborted();
    // The directory is damaged, or etcd's.
    if (error instanceof Failure) {
      return undefined;
    }
    throw error;
  }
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
  if (dataDir === undefined || isRunning || !existsSync(dataDir)) {
    return undefined;
  }
  const aside = `${dataDir}.removed-${context.clock.now()}`;
  await renameDurably(dataDir, aside);
  return aside;
}
