import { rm } from 'node:fs/promises';
import { writeAtomically } from '@wherry/daemon';
import type { Shape } from '@wherry/formats';
import { readJsonFile } from '../../state/json-file.ts';
import { type Place, visitFileOf } from '../../state/lab-runs.ts';
import { journalFileOf } from './journal-file.ts';

/** How a run found a cluster that it did not make. It is written before the run changes anything. */
export interface Visit {
  readonly folder: string;
  readonly experiment: string;
  /** The process ID of the run. A record written by 0.8.0 lacks it. */
  readonly pid?: number;
  readonly kubeconfig: string;
  /** Selects the cluster, as in `--compose=shop`. Absent if `folder` is its own, or if only its API is reached. */
  readonly flag?: string;
  readonly server: string;
  /** The UID of the namespace `default`, which tells this cluster from a later one at the same address. */
  readonly uid: string;
  /** The files that commands name below `{{folder}}`, and that did not exist. */
  readonly files: readonly string[];
}

const visitShape: Shape = {
  folder: 'string',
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
