import { existsSync } from 'node:fs';
import { renameDurably } from '@wherry/daemon';
import type { Slot } from '@wherry/kubectl';
import type { Context } from '../context/context.ts';
import { observeDaemons } from '../daemons/records.ts';
import { storeSpecs } from '../specs/server-specs.ts';
import { type DaemonSpec, flagValue } from '../state/daemon-spec.ts';
import { type ClusterLayout, clusterLayout } from '../state/layout.ts';
import { requireConfig, writeConfig } from '../state/stored-config.ts';

/** The specs of all store members that a local cluster has ports for, including removed ones. */
export function storeSlots(layout: ClusterLayout): readonly DaemonSpec[] {
  return storeSpecs(requireConfig(layout), layout);
}

/** None for a cluster on an external etcd, whose members wherry does not manage. */
export function readSlots(layout: ClusterLayout): readonly Slot[] {
  const { storeMembers, etcd } = requireConfig(layout);
  return (etcd === undefined ? storeSlots(layout) : []).map((spec) => ({
    name: spec.name,
    peerUrl: flagValue(spec, 'initial-advertise-peer-urls'),
    isMember: storeMembers?.includes(spec.name) ?? true,
  }));
}

/** Records which slots are members now. The caller holds the cluster's lock. */
export async function recordMembers(layout: ClusterLayout, isMember: (slot: Slot) => boolean): Promise<void> {
  const slots = readSlots(layout);
  if (slots.every((slot) => isMember(slot) === slot.isMember)) return;
  await writeConfig(layout, { ...requireConfig(layout), storeMembers: slots.filter(isMember).map(({ name }) => name) });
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
  await renameDurably(dataDir, aside);
  return aside;
}
