// The checkpoint of device assignments, so that a restarted kubelet does not assign a device twice. It is upstream's
// file, in upstream's format.
// Upstream: pkg/kubelet/cm/devicemanager/checkpoint/checkpoint.go.

import { join } from 'node:path';
import { readTextIfExists, writeAtomically } from '@wherry/daemon';
import { explaining, getOrInsert } from '@wherry/formats';
import { CORRUPT_CHECKPOINT, checksumOf } from '../host/checksum.ts';

/** The devices of one resource that a container has. */
export interface Assignment {
  readonly podUid: string;
  readonly container: string;
  readonly resource: string;
  readonly ids: readonly string[];
  /** The plugin's ContainerAllocateResponse in base64, with which the official kubelet restarts the container. */
  response: string;
}

export interface DeviceCheckpoint {
  /** Resources that a plugin has ever registered on this node. */
  readonly resources: Set<string>;
  assignments: readonly Assignment[];
}

/** Pod uid → container → resource → ids. */
export type AssignedDevices = Map<string, Map<string, Map<string, readonly string[]>>>;

const FILE = 'kubelet_internal_checkpoint';
const NO_NUMA_NODE = '-1';

/** Go writes null for a list that was never made. */
type IdLists = Readonly<Record<string, readonly string[] | null>>;

interface StoredEntry {
  readonly PodUID: string;
  readonly ContainerName: string;
  readonly ResourceName: string;
  /** The keys are NUMA nodes. */
  readonly DeviceIDs: IdLists;
  readonly AllocResp: string | null;
}

interface StoredData {
  readonly PodDeviceEntries: readonly StoredEntry[] | null;
  readonly RegisteredDevices: IdLists;
}

export function byPod(assignments: readonly Assignment[]): AssignedDevices {
  const pods: AssignedDevices = new Map();
  for (const { podUid, container, resource, ids } of assignments) {
    const containers = getOrInsert(pods, podUid, () => new Map());
    getOrInsert(containers, container, () => new Map()).set(resource, ids);
  }
  return pods;
}

/** @throws Error that names the file */
export function readCheckpoint(folder: string): DeviceCheckpoint {
  const path = join(folder, FILE);
  const text = readTextIfExists(path);
  return text === undefined ? { resources: new Set(), assignments: [] } : explaining(path, () => parseCheckpoint(text));
}

function parseCheckpoint(text: string): DeviceCheckpoint {
  const { Data, Checksum }: { Data: StoredData; Checksum: number } = JSON.parse(text);
  if (Checksum !== checksumOf(printed(Data))) {
    throw new Error(CORRUPT_CHECKPOINT);
  }
  const assignments = (Data.PodDeviceEntries ?? []).map((entry) => ({
    podUid: entry.PodUID,
    container: entry.ContainerName,
    resource: entry.ResourceName,
    ids: Object.values(entry.DeviceIDs).flatMap((ids) => ids ?? []),
    response: entry.AllocResp ?? '',
  }));
  return { resources: new Set(Object.keys(Data.RegisteredDevices)), assignments };
}

/** Writes atomically. */
export async function writeCheckpoint(folder: string, { resources, assignments }: DeviceCheckpoint): Promise<void> {
  const Data: StoredData = {
    PodDeviceEntries: assignments.map(({ podUid, container, resource, ids, response }) => ({
      PodUID: podUid,
      ContainerName: container,
      ResourceName: resource,
      DeviceIDs: { [NO_NUMA_NODE]: ids },
      AllocResp: response,
    })),
    // Upstream reads only the names, and waits until their plugins list the devices again.
    RegisteredDevices: Object.fromEntries([...resources].map((resource) => [resource, []])),
  };
  await writeAtomically(join(folder, FILE), JSON.stringify({ Data, Checksum: checksumOf(printed(Data)) }));
}

/** The data as the package spew prints it for the checksum. */
function printed({ PodDeviceEntries, RegisteredDevices }: StoredData): string {
  const entries = printedList(PodDeviceEntries?.map(printedEntry));
  const registered = printedMap(RegisteredDevices, Object.keys(RegisteredDevices).sort());
  const fields = [
    `PodDeviceEntries:([]checkpoint.PodDevicesEntry)${entries}`,
    `RegisteredDevices:(map[string][]string)${registered}`,
  ];
  return `(checkpoint.checkpointData){${fields.join(' ')}}`;
}

function printedEntry({ PodUID, ContainerName, ResourceName, DeviceIDs, AllocResp }: StoredEntry): string {
  const numaNodes = Object.keys(DeviceIDs).sort((left, right) => Number(left) - Number(right));
  const fields = [
    `PodUID:(string)${PodUID}`,
    `ContainerName:(string)${ContainerName}`,
    `ResourceName:(string)${ResourceName}`,
    `DeviceIDs:(checkpoint.DevicesPerNUMA)${printedMap(DeviceIDs, numaNodes)}`,
    `AllocResp:([]uint8)${printedList(AllocResp === null ? null : [...Buffer.from(AllocResp, 'base64')])}`,
  ];
  return `{${fields.join(' ')}}`;
}

function printedMap(lists: IdLists, keys: readonly string[]): string {
  return `map[${keys.map((key) => `${key}:${printedList(lists[key])}`).join(' ')}]`;
}

function printedList(items: readonly (string | number)[] | null | undefined): string {
  return items ? `[${items.join(' ')}]` : '<nil>';
}
