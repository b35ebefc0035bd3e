import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { writeAtomically } from '@wherry/daemon';
import type { Shape } from '@wherry/formats';
import type { DaemonExit } from '@wherry/presets';
import { type ProcessIdentity, type ProcessState, stateOf } from '../host/process-identity.ts';
import { folderId, isSameFolder } from '../host/same-folder.ts';
import type { DaemonSpec } from '../state/daemon-spec.ts';
import { jsonNamesIn } from '../state/folder-contents.ts';
import { processShape, readJsonFile } from '../state/json-file.ts';
import type { ClusterLayout } from '../state/layout.ts';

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
  /** The `folderId` of the cluster's folder. Releases up to 0.2.0 did not write it. */
  readonly folderId?: string;
}

/** A daemon's record and the current state of its process. */
export interface ObservedDaemon {
  readonly record: DaemonRecord;
  readonly state: ProcessState;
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
    record: readJsonFile<DaemonRecord>(recordPath(layout, name), recordShape),
  }));
}

/**
 * The recorded daemons, in listing order, without those of the folder that this one is a copy of. One whose record is
 * damaged is an orphan, which `up` and `down` kill.
 */
export function observeDaemons(layout: ClusterLayout): readonly ObservedDaemon[] {
  const all = observeAll(layout);
  return all.filter((daemon) => !isForeign(layout, daemon, all));
}

/** The running daemons whose records were copied here from another folder. */
export function foreignDaemons(layout: ClusterLayout): readonly ObservedDaemon[] {
  const all = observeAll(layout);
  return all.filter((daemon) => isForeign(layout, daemon, all));
}

/** The records of daemons that had not been stopped when this folder was copied from another. */
export function copiedRecords(layout: ClusterLayout): readonly DaemonRecord[] {
  // The number of the device may change at a reboot.
  const inodeOf = (id: string | undefined): string | undefined => id?.split(':')[1];
  const own = inodeOf(folderId(layout.folder));
  const records = observeAll(layout).map(({ record }) => record);
  return records.filter((record) => record.folderId !== undefined && inodeOf(record.folderId) !== own);
}

/** The path of the folder in which the recorded daemons were started. */
export const recordedFolder = (layout: ClusterLayout): string | undefined => folderInFlags(observeAll(layout));

function isForeign(layout: ClusterLayout, daemon: ObservedDaemon, all: readonly ObservedDaemon[]): boolean {
  const { record, state } = daemon;
  if (state === 'gone' && !isBackingOff(daemon)) return false;
  if (record.folderId !== undefined) return record.folderId !== folderId(layout.folder);
  const started = folderInFlags(all);
  // If nothing is at that path any more, the folder was moved here.
  return started !== undefined && folderId(started) !== undefined && !isSameFolder(started, layout.folder);
}

function folderInFlags(daemons: readonly ObservedDaemon[]): string | undefined {
  const flags = daemons.flatMap(({ record }) => record.spec.flags);
  const pattern = /^--(?:data-dir=(.+)\/data\/store-\d+|kubeconfig=(.+)\/kubeconfigs\/[^/]+)$/;
  const match = flags.map((flag) => pattern.exec(flag)).find((each) => each !== null);
  return match?.[1] ?? match?.[2];
}

function observeAll(layout: ClusterLayout): readonly ObservedDaemon[] {
  return readRecords(layout)
    .flatMap(({ record }) => (typeof record === 'string' ? [] : [{ record, state: stateOf(record.process) }]))
    .sort((a, b) => a.record.spec.order - b.record.spec.order);
}

/** The daemons whose records are damaged. */
export const damagedRecords = (layout: ClusterLayout): readonly string[] =>
  readRecords(layout).flatMap(({ name, record }) => (record === 'damaged' ? [name] : []));

export function findDaemon(layout: ClusterLayout, name: string): ObservedDaemon | undefined {
  return observeDaemons(layout).find(({ record }) => record.spec.name === name);
}
