import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { writeAtomically } from '@wherry/daemon';
import { type ProcessIdentity, type ProcessState, stateOf } from '../host/process-identity.ts';
import type { DaemonSpec } from '../state/daemon-spec.ts';
import { namesIn } from '../state/folder-contents.ts';
import { processShape, readJsonFile, type Shape } from '../state/json-file.ts';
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
}

/** A daemon's record and the current state of its process. */
export interface ObservedDaemon {
  readonly record: DaemonRecord;
  readonly state: ProcessState;
}

const recordPath = (layout: ClusterLayout, daemon: string): string => join(layout.run, `${daemon}.json`);

export async function writeRecord(layout: ClusterLayout, record: DaemonRecord): Promise<void> {
  await writeAtomically(recordPath(layout, record.spec.name), `${JSON.stringify(record, undefined, 2)}\n`, 0o600);
}

export async function removeRecord(layout: ClusterLayout, daemon: string): Promise<void> {
  await rm(recordPath(layout, daemon), { force: true, recursive: true });
}

const recordShape: Shape = {
  spec: { name: 'string', kind: 'string', order: 'number', flags: ['string'], addresses: ['string'], probe: {} },
  process: processShape,
};

function readRecords(layout: ClusterLayout) {
  return namesIn(layout.run)
    .filter((file) => file.endsWith('.json'))
    .map((file) => file.slice(0, -'.json'.length))
    .map((name) => ({ name, record: readJsonFile<DaemonRecord>(recordPath(layout, name), recordShape) }));
}

/** All recorded daemons, in listing order. One whose record is damaged is an orphan, which `up` and `down` kill. */
export function observeDaemons(layout: ClusterLayout): readonly ObservedDaemon[] {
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
