// The checkpoint of prepared ResourceClaims, in upstream's file and format.
// Upstream: pkg/kubelet/cm/dra/state/checkpoint.go and state.go.

import { basename, join } from 'node:path';
import { crc32 } from 'node:zlib';
import { readTextIfExists, writeAtomically } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { CORRUPT_CHECKPOINT } from '../host/checksum.ts';
import type { ClaimCheckpoint, ClaimRecord, PreparedDevice } from './claim-manager.ts';

const FILE = 'dra_manager_state';

/** Go writes null for an empty list or map. */
interface StoredClaim {
  readonly ClaimUID: string;
  readonly ClaimName: string;
  readonly Namespace: string;
  readonly PodUIDs: Readonly<Record<string, object>> | null;
  readonly DriverState: Readonly<Record<string, { readonly Devices: readonly StoredDevice[] | null }>> | null;
}

interface StoredDevice {
  readonly PoolName: string;
  readonly DeviceName: string;
  readonly RequestNames: readonly string[] | null;
  readonly CDIDeviceIDs: readonly string[] | null;
}

/** @param isAlwaysWritten whether a kubelet without claims has the file too, as upstream's has */
export function claimCheckpoint(rootDirectory: string, isAlwaysWritten = false): ClaimCheckpoint {
  const path = join(rootDirectory, FILE);
  const write = (records: readonly ClaimRecord[]) => writeAtomically(path, formatCheckpoint(records));
  return {
    write,
    async read() {
      const stored = readRecords(path, parseCheckpoint);
      if (stored === undefined && isAlwaysWritten) {
        await write([]);
      }
      return stored ?? [];
    },
  };
}

/** @returns undefined if the file is missing */
export function readRecords(
  path: string,
  parse: (text: string) => readonly ClaimRecord[],
): readonly ClaimRecord[] | undefined {
  const text = readTextIfExists(path);
  try {
    return text === undefined ? undefined : parse(text);
  } catch (cause) {
    const advice = `drain the node and delete ${path}`;
    throw new Error(`failed to get checkpoint ${basename(path)}: ${messageOf(cause)}; ${advice}`, { cause });
  }
}

function parseCheckpoint(text: string): readonly ClaimRecord[] {
  const { Data, Checksum } = JSON.parse(text);
  if (typeof Data !== 'string' || Checksum !== crc32(Data)) {
    throw new Error(CORRUPT_CHECKPOINT);
  }
  const claims: readonly StoredClaim[] = JSON.parse(Data).ClaimInfoStateList ?? [];
  return claims.map(({ ClaimUID, ClaimName, Namespace, PodUIDs, DriverState }) => {
    const drivers = Object.entries(DriverState ?? {});
    return {
      claim: { namespace: Namespace, name: ClaimName, uid: ClaimUID },
      podUids: Object.keys(PodUIDs ?? {}),
      devices: new Map(drivers.map(([driver, { Devices }]) => [driver, (Devices ?? []).map(preparedDevice)])),
    };
  });
}

function preparedDevice({ PoolName, DeviceName, RequestNames, CDIDeviceIDs }: StoredDevice): PreparedDevice {
  return {
    poolName: PoolName,
    deviceName: DeviceName,
    requestNames: RequestNames ?? [],
    cdiDeviceIds: CDIDeviceIDs ?? [],
  };
}

function storedDevice({ poolName = '', deviceName = '', requestNames, cdiDeviceIds }: PreparedDevice): StoredDevice {
  return { PoolName: poolName, DeviceName: deviceName, RequestNames: requestNames, CDIDeviceIDs: cdiDeviceIds };
}

function formatCheckpoint(records: readonly ClaimRecord[]): string {
  const claims = records.map(({ claim, podUids, devices }): StoredClaim => {
    const drivers = [...devices].map(([driver, list]) => [driver, { Devices: list.map(storedDevice) }]);
    return {
      ClaimUID: claim.uid,
      ClaimName: claim.name,
      Namespace: claim.namespace,
      PodUIDs: Object.fromEntries(podUids.map((uid) => [uid, {}])),
      DriverState: Object.fromEntries(drivers),
    };
  });
  const type = { kind: 'DRACheckpoint', apiVersion: 'checkpoint.dra.kubelet.k8s.io/v1' };
  const Data = JSON.stringify({ ...type, ClaimInfoStateList: claims });
  return JSON.stringify({ Data, Checksum: crc32(Data) });
}
