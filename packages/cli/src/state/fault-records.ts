import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { writeAtomically } from '@wherry/daemon';
import type { Shape } from '@wherry/formats';
import type { DoneStep, FaultRequest } from '@wherry/lab';
import type { ProcessIdentity } from '../host/process-identity.ts';
import { jsonNamesIn } from './folder-contents.ts';
import { readJsonFile } from './json-file.ts';

/** The record of a fault. It is written before the fault starts, so that any later process can end it. */
export interface FaultRecord {
  readonly id: string;
  readonly request: FaultRequest;
  /** The creator, for display. */
  readonly owner: string;
  /** The fault ends when this process exits. Absent for `wherry fault add`. */
  readonly ownerProcess?: ProcessIdentity;
  /** Milliseconds since the Unix epoch. */
  readonly startedAt: number;
  readonly endsAt: number;
  /** The steps that were performed, or are about to be. */
  readonly steps: readonly DoneStep[];
}

/** A cluster's layout, or another `FaultSite`. */
interface Site {
  readonly folder: string;
}

const faultsFolder = (site: Site): string => join(site.folder, 'faults');
const recordFile = (site: Site, id: string): string => join(faultsFolder(site), `${id}.json`);

export async function writeFault(site: Site, record: FaultRecord): Promise<void> {
  await writeAtomically(recordFile(site, record.id), JSON.stringify(record), 0o600);
}

export async function removeFaultRecord(site: Site, id: string): Promise<void> {
  await rm(recordFile(site, id), { force: true });
}

/** For a stopped cluster: there is nothing to undo, and the keeper must not restart its daemons. */
export async function removeFaultRecords(site: Site): Promise<void> {
  await rm(faultsFolder(site), { recursive: true, force: true });
}

const recordShape: Shape = { id: 'string', request: { targets: ['string'] }, endsAt: 'float', steps: [{ step: {} }] };

function readRecords(site: Site) {
  return jsonNamesIn(faultsFolder(site)).map((id) => ({
    id,
    record: readJsonFile<FaultRecord>(recordFile(site, id), recordShape),
  }));
}

/** Oldest first. */
export function readFaults(site: Site): readonly FaultRecord[] {
  return readRecords(site)
    .flatMap(({ record }) => (typeof record === 'string' ? [] : [record]))
    .sort((a, b) => a.startedAt - b.startedAt);
}

/** The IDs of the faults that cannot be undone, because their records are damaged. */
export const damagedFaults = (site: Site): readonly string[] =>
  readRecords(site).flatMap(({ id, record }) => (record === 'damaged' ? [id] : []));
