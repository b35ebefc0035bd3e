// Turns the files of an earlier release into today's, before anything else reads them. A former file is removed only
// after its contents are in the new one, so a kubelet that is killed in between migrates it again.

import { glob, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type Logger, readTextIfExists, writeAtomically } from '@wherry/daemon';
import { explaining } from '@wherry/formats';
import { claimCheckpoint, readRecords } from '../claims/checkpoint.ts';
import type { ClaimRecord, PreparedDevice } from '../claims/claim-manager.ts';
import {
  type Assignment,
  byPod,
  type DeviceCheckpoint,
  readCheckpoint,
  writeCheckpoint,
} from '../devices/checkpoint.ts';

export async function migrateFiles(rootDirectory: string, logger: Logger): Promise<void> {
  await migrateClaims(rootDirectory);
  await migrateVolumeData(rootDirectory, logger);
  // As upstream, a node starts without the assignments of its devices if it cannot read them.
  await migrateDevices(join(rootDirectory, 'device-plugins')).catch((error: unknown) =>
    logger.warn({ err: error }, 'cannot migrate the checkpoint of devices'),
  );
}

/** Releases up to 0.5.0 had a file of their own. Upstream's exists too where they have followed the official kubelet. */
async function migrateClaims(rootDirectory: string): Promise<void> {
  const path = join(rootDirectory, 'resource-claims.json');
  const former = readRecords(path, parseFormerClaims);
  if (former === undefined) {
    return;
  }
  const checkpoint = claimCheckpoint(rootDirectory);
  const current = await checkpoint.read();
  const merged = new Map([...current, ...former].map((record) => [record.claim.uid, record]));
  await checkpoint.write([...merged.values()]);
  await rm(path);
}

interface FormerRecord extends Pick<ClaimRecord, 'claim' | 'podUids'> {
  readonly drivers: readonly string[];
  readonly devices: readonly PreparedDevice[];
}

/** The former format does not tell which driver prepared a device. No kubelet needs to know, so the first gets all. */
function parseFormerClaims(text: string): readonly ClaimRecord[] {
  return Object.values<FormerRecord>(JSON.parse(text).claims).map(({ claim, podUids, drivers, devices }) => ({
    claim,
    podUids,
    devices: new Map(drivers.map((driver, index) => [driver, index === 0 ? devices : []])),
  }));
}

/** The same holds for the devices of device plugins. */
async function migrateDevices(folder: string): Promise<void> {
  const path = join(folder, 'devices.json');
  const text = readTextIfExists(path);
  if (text === undefined) {
    return;
  }
  const former = explaining(path, () => parseFormerDevices(text));
  const current = readCheckpoint(folder);
  const formerPods = byPod(former.assignments);
  const older = current.assignments.filter(({ podUid, container }) => formerPods.get(podUid)?.has(container) !== true);
  await writeCheckpoint(folder, {
    resources: new Set([...current.resources, ...former.resources]),
    assignments: [...older, ...former.assignments],
  });
  await rm(path);
}

function parseFormerDevices(text: string): DeviceCheckpoint {
  type Containers = Record<string, Record<string, readonly string[]>>;
  const { resources, pods }: { resources: readonly string[]; pods: Record<string, Containers> } = JSON.parse(text);
  const assignments: Assignment[] = [];
  for (const [podUid, containers] of Object.entries(pods)) {
    for (const [container, held] of Object.entries(containers)) {
      for (const [resource, ids] of Object.entries(held)) {
        assignments.push({ podUid, container, resource, ids, response: '' });
      }
    }
  }
  return { resources: new Set(resources), assignments };
}

/** Releases up to 0.5.0 wrote `attached` of a CSI volume as a boolean, where upstream's format has only strings. */
async function migrateVolumeData(rootDirectory: string, logger: Logger): Promise<void> {
  const patterns = ['pods/*/volumes/kubernetes.io~csi/*/vol_data.json', 'plugins/kubernetes.io/csi/*/*/vol_data.json'];
  for await (const file of glob(patterns, { cwd: rootDirectory })) {
    const path = join(rootDirectory, file);
    const text = readOrSkip(path, logger);
    const migrated = text.replace(/"attached":(true|false)/, '"attached":"$1"');
    if (migrated !== text) {
      await writeAtomically(path, migrated, 0o666);
    }
  }
}

function readOrSkip(path: string, logger: Logger): string {
  try {
    return readTextIfExists(path) ?? '';
  } catch (error) {
    // The reconstruction of volumes warns of it.
    logger.debug({ err: error, path }, 'cannot migrate the record of a volume');
    return '';
  }
}
