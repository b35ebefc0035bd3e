import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import {
  type ClusterLayout,
  folderId,
  jsonNamesIn,
  type ProcessIdentity,
  type ProcessState,
  processShape,
  readJsonFile,
  stateOf,
} from '@wherry/clusters/home';
import { writeAtomically } from '@wherry/daemon';
import type { Shape } from '@wherry/formats';
import type { DaemonExit } from '@wherry/presets';
import type { DaemonSpec } from '../state/daemon-spec.ts';
import { migrateRecord, type RecordOrigin } from '../state/migrate.ts';

/** The record of a started daemon in `run/`: enough to find its process and to start it again. */
export interface DaemonRecord {
  readonly spec: DaemonSpec;
  /** The program and all arguments, as started. */
  readonly command: readonly string[];
  /** Changes when the command or one of its files changes, such as a renewed certificate. */
  readonly digest: string;
  readonly process: ProcessIdentity;
  readonly startedAt: string;
  /** The process that starts it again if it exits by itself; see restarter.ts. */
  readonly restarter?: ProcessIdentity;
  /** How often that has happened since a command last started it. */
  readonly restarts?: number;
  readonly lastExit?: DaemonExit;
  /** The command that has killed this process. */
  readonly killedBy?: string;
}

/** A daemon's record and the current state of its process. */
export interface ObservedDaemon {
  readonly record: DaemonRecord;
  readonly state: ProcessState;
}

interface StoredDaemon extends ObservedDaemon {
  readonly record: DaemonRecord & RecordOrigin;
}

/** Whether it has exited by itself and will be started again. */
export function isBackingOff({ record, state }: ObservedDaemon): boolean {
  return state === 'gone' && record.restarter !== undefined && stateOf(record.restarter) !== 'gone';
}

const recordPath = (layout: ClusterLayout, daemon: string): string => join(layout.run, `${daemon}.json`);

export async function writeRecord(layout: ClusterLayout, record: DaemonRecord): Promise<void> {
  const text = JSON.stringify({ ...record, folderId: folderId(layout.folder) }, undefined, 2);
  await writeAtomically(recordPath(layout, record.spec.name), `${text}\n`, 0o600);
}

export async function removeRecord(layout: ClusterLayout, daemon: string): Promise<void> {
  await rm(recordPath(layout, daemon), { force: true, recursive: true });
}

const recordShape: Shape = {
  spec: { name: 'string', kind: 'string', order: 'float', flags: ['string'], addresses: ['string'], probe: {} },
  process: processShape,
};

function readRecords(layout: ClusterLayout) {
  return jsonNamesIn(layout.run).map((name) => ({
    name,
    record: readJsonFile<DaemonRecord & Partial<RecordOrigin>>(recordPath(layout, name), recordShape),
  }));
}

/**
 * The recorded daemons, in listing order, without those of the folder that this one is a copy of. One whose record is
 * damaged is an orphan, which `up` and `down` kill.
 */
export function observeDaemons(layout: ClusterLayout): readonly ObservedDaemon[] {
  return observeAll(layout).filter((daemon) => !isForeign(layout, daemon));
}

/** The running daemons whose records were copied here from another folder. */
export function foreignDaemons(layout: ClusterLayout): readonly ObservedDaemon[] {
  return observeAll(layout).filter((daemon) => isForeign(layout, daemon));
}

/** Whether a daemon of this folder runs that `up` does not replace. */
export function needsStop(layout: ClusterLayout): boolean {
  const running = observeAll(layout).filter((daemon) => daemon.state !== 'gone' && !isForeign(layout, daemon));
  return running.some(({ record }) => record.needsStop === true);
}

/** The records of daemons that had not been stopped when this folder was copied from another. */
export function copiedRecords(layout: ClusterLayout): readonly DaemonRecord[] {
  // The number of the device may change at a reboot.
  const inodeOf = (id: string | undefined): string | undefined => id?.split(':')[1];
  const own = inodeOf(folderId(layout.folder));
  const records = observeAll(layout).map(({ record }) => record);
  return records.filter((record) => inodeOf(record.folderId) !== own);
}

/** The path of the folder in which the recorded daemons were started. */
export const recordedFolder = (layout: ClusterLayout): string | undefined =>
  folderInFlags(observeAll(layout).map(({ record }) => record));

function isForeign(layout: ClusterLayout, daemon: StoredDaemon): boolean {
  if (daemon.state === 'gone' && !isBackingOff(daemon)) {
    return false;
  }
  return daemon.record.folderId !== folderId(layout.folder);
}

function folderInFlags(records: readonly DaemonRecord[]): string | undefined {
  const flags = records.flatMap(({ spec }) => spec.flags);
  const pattern = /^--(?:data-dir=(.+)\/data\/store-\d+|kubeconfig=(.+)\/kubeconfigs\/[^/]+)$/;
  const match = flags.map((flag) => pattern.exec(flag)).find((each) => each !== null);
  return match?.[1] ?? match?.[2];
}

function observeAll(layout: ClusterLayout): readonly StoredDaemon[] {
  const stored = readRecords(layout)
    .flatMap(({ record }) => (typeof record === 'string' ? [] : [record]))
    .sort((a, b) => a.spec.order - b.spec.order);
  return stored
    .map((record) => migrateRecord(record, layout.folder, () => folderInFlags(stored)))
    .map((record) => ({ record, state: stateOf(record.process) }));
}

/** The daemons whose records are damaged. */
export const damagedRecords = (layout: ClusterLayout): readonly string[] =>
  readRecords(layout).flatMap(({ name, record }) => (record === 'damaged' ? [name] : []));

export function findDaemon(layout: ClusterLayout, name: string): ObservedDaemon | undefined {
  return observeDaemons(layout).find(({ record }) => record.spec.name === name);
}
