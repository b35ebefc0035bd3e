// A cluster's folder `faults` has `<id>.json` for each fault in force, which daemons read too, and `<id>.ending` while one
// is being undone. `ended` has the latest that are over, and `hits` the tallies of them all.
// `fault-copies` has each record a second time, so that a fault whose record is damaged or deleted can still be undone.
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { jsonNamesIn, type ProcessIdentity, readJsonFile, stateOf, visibleNamesIn } from '@wherry/clusters/home';
import { type Clock, faultStepId, renameDurably, talliesFolder, writeAtomically } from '@wherry/daemon';
import type { Shape } from '@wherry/formats';
import { type FaultRecord, type Faults, migrateFault } from '@wherry/lab';
import { ENDED_FAULTS_MAX } from '@wherry/presets';

/** This record is written before the fault starts, so that any later process can end the fault. */
export interface StoredFault extends FaultRecord {
  /** The fault ends when this process exits. Absent for `wherry fault add`. */
  readonly ownerProcess?: ProcessIdentity;
  /** The end of the fault has begun or has failed, or only the copy of its record is left. */
  readonly isEnding?: true;
}

/** A `Cluster`, or its layout. */
interface ClusterPart {
  readonly folder: string;
}

const ENDING = '.ending';

export const faultsFolder = (cluster: ClusterPart): string => join(cluster.folder, 'faults');
const endedFolder = (cluster: ClusterPart): string => join(faultsFolder(cluster), 'ended');
const copiesFolder = (cluster: ClusterPart): string => join(cluster.folder, 'fault-copies');
const copyOf = (cluster: ClusterPart, id: string): string => join(copiesFolder(cluster), `${id}.json`);
const recordFile = (cluster: ClusterPart, id: string): string => join(faultsFolder(cluster), `${id}.json`);
const endingFile = (cluster: ClusterPart, id: string): string => join(faultsFolder(cluster), `${id}${ENDING}`);
const endedFile = (cluster: ClusterPart, id: string): string => join(endedFolder(cluster), `${id}.json`);

export async function writeFault(cluster: ClusterPart, record: StoredFault): Promise<void> {
  await writeAtomically(recordFile(cluster, record.id), JSON.stringify(record), 0o600);
  await writeAtomically(copyOf(cluster, record.id), JSON.stringify(record), 0o600);
  await mkdir(talliesFolder(faultsFolder(cluster)), { recursive: true, mode: 0o700 });
}

/** Takes a fault out of force before its steps are undone. That needs no free space. */
export async function markEnding(cluster: ClusterPart, { id, isEnding }: StoredFault): Promise<void> {
  if (!isEnding) {
    await renameDurably(recordFile(cluster, id), endingFile(cluster, id));
  }
}

/**
 * Moves a fault to those that have ended, for the runs that tell of it.
 * @throws Error if that cannot be written; the fault is out of the list then too
 */
export async function markEnded(cluster: ClusterPart, record: StoredFault, nowMs: number): Promise<void> {
  const { isEnding: _, ...ended } = { ...record, endsAt: Math.min(record.endsAt, nowMs) };
  try {
    await writeAtomically(endedFile(cluster, record.id), JSON.stringify(ended), 0o600);
  } finally {
    await removeFaultRecord(cluster, record.id);
  }
  if (jsonNamesIn(endedFolder(cluster)).length <= ENDED_FAULTS_MAX) {
    return;
  }
  for (const { id, steps } of readEnded(cluster).slice(0, -ENDED_FAULTS_MAX)) {
    await rm(endedFile(cluster, id), { force: true });
    for (const index of steps.keys()) {
      await rm(join(talliesFolder(faultsFolder(cluster)), faultStepId(id, index)), { force: true });
    }
  }
}

export const filesOfFault = (cluster: ClusterPart, id: string): readonly string[] =>
  [copyOf, recordFile, endingFile].map((fileOf) => fileOf(cluster, id));

export async function removeFaultRecord(cluster: ClusterPart, id: string): Promise<void> {
  for (const file of filesOfFault(cluster, id)) {
    await rm(file, { force: true, recursive: true });
  }
}

/**
 * Call this for a cluster that is gone or replaced: there is nothing to undo, and the expiry process must not restart
 * its daemons.
 */
export async function removeFaultRecords(cluster: ClusterPart): Promise<void> {
  await rm(copiesFolder(cluster), { recursive: true, force: true });
  await rm(faultsFolder(cluster), { recursive: true, force: true });
}

const recordShape: Shape = { id: 'string', request: { targets: ['string'] }, endsAt: 'float', steps: [{ step: {} }] };

function readRecord(path: string): StoredFault | 'missing' | 'damaged' {
  const stored = readJsonFile<StoredFault>(path, recordShape);
  return typeof stored === 'string' ? stored : migrateFault(stored);
}

function readRecords(cluster: ClusterPart) {
  const names = [faultsFolder(cluster), copiesFolder(cluster)].flatMap(visibleNamesIn);
  const ids = names.flatMap((name) => /^(.+)\.(?:json|ending)$/.exec(name)?.[1] ?? []);
  return [...new Set(ids)].map((id) => ({ id, record: readFault(cluster, id) }));
}

function readFault(cluster: ClusterPart, id: string): StoredFault | 'missing' | 'damaged' {
  const inForce = readRecord(recordFile(cluster, id));
  if (typeof inForce !== 'string') {
    return inForce;
  }
  // A daemon that starts now would not apply the fault, so it cannot stay in force.
  const others = [endingFile(cluster, id), copyOf(cluster, id)].map(readRecord);
  const whole = others.find((record) => typeof record !== 'string');
  if (whole !== undefined) {
    return { ...whole, isEnding: true };
  }
  return [inForce, ...others].includes('damaged') ? 'damaged' : 'missing';
}

const oldestFirst = (records: readonly (StoredFault | string)[]): readonly StoredFault[] =>
  records.filter((record) => typeof record !== 'string').sort((a, b) => a.startedAt - b.startedAt);

/** Returns the faults that have not been undone, oldest first. */
export function readFaults(cluster: ClusterPart): readonly StoredFault[] {
  return oldestFirst(readRecords(cluster).map(({ record }) => record));
}

/** Whether its time is over, its end has begun, or the process to which it is bound has exited. */
export const isDue = ({ endsAt, isEnding, ownerProcess }: StoredFault, nowMs: number): boolean =>
  nowMs >= endsAt || isEnding === true || (ownerProcess !== undefined && stateOf(ownerProcess) === 'gone');

/** Returns the faults that commands must respect. */
export function faultsInForce(cluster: ClusterPart, nowMs: number): readonly StoredFault[] {
  return readFaults(cluster).filter((fault) => !isDue(fault, nowMs));
}

function readEnded(cluster: ClusterPart): readonly StoredFault[] {
  const ids = jsonNamesIn(endedFolder(cluster));
  return oldestFirst(ids.map((id) => readRecord(endedFile(cluster, id))));
}

/** Returns all faults, including those that have ended, oldest first. */
export function recordedFaults(cluster: ClusterPart): readonly StoredFault[] {
  // In this order, a fault that ends meanwhile is read twice, and its later record counts.
  const byId = new Map([...readFaults(cluster), ...readEnded(cluster)].map((fault) => [fault.id, fault]));
  return oldestFirst([...byId.values()]);
}

/** The IDs of the faults that cannot be undone, because their records and the copies of them are damaged. */
export const damagedFaults = (cluster: ClusterPart): readonly string[] =>
  readRecords(cluster).flatMap(({ id, record }) => (record === 'damaged' ? [id] : []));

/** The part of a cluster's `Faults` that only reads the record. */
export function faultListing(cluster: ClusterPart, clock: Clock): Pick<Faults, 'listed' | 'damaged'> {
  return {
    listed: () => readFaults(cluster).map((fault) => ({ ...fault, isDue: isDue(fault, clock.now()) })),
    damaged: () => damagedFaults(cluster),
  };
}
