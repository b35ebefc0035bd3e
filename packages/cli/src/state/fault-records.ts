import { readdirSync, readFileSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { DoneStep, FaultRequest } from '@wherry/lab';
import { writeAtomically } from '@wherry/pki';
import type { ProcessIdentity } from '../host/process-identity.ts';
import { unlessCode } from '../host/unless-code.ts';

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
  await mkdir(faultsFolder(site), { recursive: true, mode: 0o700 });
  await writeAtomically(recordFile(site, record.id), JSON.stringify(record), 0o600);
}

export async function removeFaultRecord(site: Site, id: string): Promise<void> {
  await rm(recordFile(site, id), { force: true });
}

/** For a stopped cluster: there is nothing to undo, and the keeper must not restart its daemons. */
export async function removeFaultRecords(site: Site): Promise<void> {
  await rm(faultsFolder(site), { recursive: true, force: true });
}

/** Oldest first. */
export function readFaults(site: Site): readonly FaultRecord[] {
  const names = unlessCode(['ENOENT'], () => readdirSync(faultsFolder(site))) ?? [];
  return names
    .filter((name) => name.endsWith('.json'))
    .map((name) => readRecord(join(faultsFolder(site), name)))
    .filter((record) => record !== undefined)
    .sort((a, b) => a.startedAt - b.startedAt);
}

/** @returns undefined if the fault has just ended */
function readRecord(path: string): FaultRecord | undefined {
  return unlessCode(['ENOENT'], () => JSON.parse(readFileSync(path, 'utf8')));
}
