// The lab's built-in experiments.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Experiment, readExperiment } from '@wherry/lab';
import { repository } from '../harness/repository.ts';

const folder = join(repository, 'packages/lab/experiments');
const nameOf = (file: string): string => file.replace(/^\d+-|\.yaml$/g, '');

export const builtInNames: readonly string[] = readdirSync(folder).map(nameOf);

/** Those that say why they need real processes. docs/learn/simulation.md has the reasons. */
export const needingRealProcesses: readonly string[] = [
  'flood',
  'names-and-rules',
  'certificate-ends',
  'flood-without-fairness',
  'engine-dies',
  'webhook-lockout',
  'dns-overload',
  'expired-certificate',
];

/** Those that replay a public incident. */
export function readIncidents(): readonly Experiment[] {
  return readdirSync(folder)
    .map((file) => readExperiment(nameOf(file), readFileSync(join(folder, file), 'utf8'), true))
    .filter(({ incident }) => incident !== undefined);
}
