import { readdirSync, readFileSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { hasCode } from '@wherry/kubectl/failure';
import type { DoneStep, FaultRequest } from '@wherry/lab';
import { writeAtomically } from '@wherry/pki';
import type { ProcessIdentity } from '../daemons/process-identity.ts';

/** A fault that somebody made: written down before it is there, so that whoever comes later can end it. */
export interface FaultRecord {
  readonly id: string;
  readonly request: FaultRequest;
  /** Who made it, for people. */
  readonly owner: string;
  /** Ends the fault with it; a fault of `wherry fault add` has none. */
  readonly ownerProcess?: ProcessIdentity;
  /** Milliseconds since the Unix epoch. */
  readonly startedAt: number;
  readonly endsAt: number;
  /** What was done, or is about to be. */
  readonly steps: readonly DoneStep[];
}

/** A cluster's layout, or another site of faults. */
interface Place {
  readonly folder: string;
}

const folderOf = (place: Place): string => join(place.folder, 'faults');
const fileOf = (place: Place, id: string): string => join(folderOf(place), `${id}.json`);

export async function writeFault(place: Place, record: FaultRecord): Promise<void> {
  await mkdir(folderOf(place), { recursive: true, mode: 0o700 });
  await writeAtomically(fileOf(place, record.id), JSON.stringify(record), 0o600);
}

export async function forgetFault(place: Place, id: string): Promise<void> {
  await rm(fileOf(place, id), { force: true });
}

/** Of a cluster that is down: there is nothing left to undo, and whoever keeps its faults must not start its daemons again. */
export async function forgetAllFaults(place: Place): Promise<void> {
  await rm(folderOf(place), { recursive: true, force: true });
}

/** Oldest first. */
export function readFaults(place: Place): readonly FaultRecord[] {
  return namesIn(folderOf(place))
    .map((name) => readRecord(join(folderOf(place), name)))
    .filter((record) => record !== undefined)
    .sort((a, b) => a.startedAt - b.startedAt);
}

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder).filter((name) => name.endsWith('.json'));
  } catch (error) {
    if (hasCode(error, 'ENOENT')) return [];
    throw error;
  }
}

/** Undefined when it has just ended. */
function readRecord(path: string): FaultRecord | undefined {
  try {
    return JSON.parse(readFileSync(path, 'utf8'));
  } catch (error) {
    if (hasCode(error, 'ENOENT')) return undefined;
    throw error;
  }
}
