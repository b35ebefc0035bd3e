import { rm } from 'node:fs/promises';
import { writeAtomically } from '@wherry/daemon';
import type { Shape } from '@wherry/formats';
import type { Member } from '@wherry/lab';
import type { ClusterConfig } from '../../state/config.ts';
import { readJsonFile } from '../../state/json-file.ts';
import { journalFileOf } from './journal-file.ts';
import { type Place, visitFileOf } from './place.ts';

/** How a run found a cluster that it did not make. It is written before the run changes anything. */
export interface Visit {
  readonly folder: string;
  readonly experiment: string;
  readonly startedMs: number;
  readonly kubeconfig: string;
  readonly server: string;
  /** Of the namespace `default`, which tells the cluster from a later one at its address. */
  readonly uid: string;
  /** The files that commands name below `{{folder}}`, and that did not exist. */
  readonly files: readonly string[];
  /** Only for a cluster of `wherry up`. */
  readonly daemons?: FoundDaemons;
}

export interface FoundDaemons {
  readonly states: Readonly<Record<string, Member['state']>>;
  readonly faults: readonly string[];
  /** The first words of the experiment's commands. What none of them can have changed is left to its user. */
  readonly verbs: readonly string[];
  readonly hasFaults: boolean;
  readonly extraFlags: NonNullable<ClusterConfig['extraFlags']>;
}

const visitShape: Shape = {
  folder: 'string',
  startedMs: 'float',
  kubeconfig: 'string',
  server: 'string',
  uid: 'string',
  files: ['string'],
};

export async function writeVisit(place: Place, visit: Visit): Promise<void> {
  await writeAtomically(journalFileOf(place), '', 0o600);
  await writeAtomically(visitFileOf(place), JSON.stringify(visit), 0o600);
}

export const readVisit = (place: Place): Visit | 'missing' | 'damaged' =>
  readJsonFile<Visit>(visitFileOf(place), visitShape);

export async function removeVisit(place: Place): Promise<void> {
  await rm(visitFileOf(place), { force: true });
  await rm(journalFileOf(place), { force: true });
}
