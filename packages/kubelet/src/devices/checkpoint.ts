// The checkpoint of device assignments, so that a restarted kubelet does not assign a device twice.

import { readTextIfExists, writeAtomically } from '@wherry/daemon';
import { explaining } from '@wherry/formats';

/** Pod uid → container → resource → ids. */
export type AssignedDevices = Map<string, Map<string, Map<string, readonly string[]>>>;

export interface DeviceCheckpoint {
  /** Resources that a plugin has ever registered on this node. */
  readonly resources: Set<string>;
  readonly pods: AssignedDevices;
}

type CheckpointFile = {
  readonly resources: readonly string[];
  readonly pods: Readonly<Record<string, Readonly<Record<string, Readonly<Record<string, readonly string[]>>>>>>;
};

/** @throws Error that names the file */
export function readCheckpoint(path: string): DeviceCheckpoint {
  const text = readTextIfExists(path);
  if (text === undefined) return { resources: new Set(), pods: new Map() };
  return explaining(path, () => parseCheckpoint(text));
}

function parseCheckpoint(text: string): DeviceCheckpoint {
  const { resources, pods }: CheckpointFile = JSON.parse(text);
  const containersOf = (containers: CheckpointFile['pods'][string]) =>
    new Map(Object.entries(containers).map(([name, held]) => [name, new Map(Object.entries(held))] as const));
  return {
    resources: new Set(resources),
    pods: new Map(Object.entries(pods).map(([uid, containers]) => [uid, containersOf(containers)])),
  };
}

/** Writes atomically. */
export async function writeCheckpoint(path: string, { resources, pods }: DeviceCheckpoint): Promise<void> {
  const containersOf = (containers: ReadonlyMap<string, ReadonlyMap<string, readonly string[]>>) =>
    Object.fromEntries([...containers].map(([name, held]) => [name, Object.fromEntries(held)]));
  const stored: CheckpointFile = {
    resources: [...resources],
    pods: Object.fromEntries([...pods].map(([uid, containers]) => [uid, containersOf(containers)])),
  };
  await writeAtomically(path, JSON.stringify(stored));
}
