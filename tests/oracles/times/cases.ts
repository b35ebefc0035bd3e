// The oracle's experiments, and the runs that the command in each description asks for.

import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { type Experiment, type GivenValues, parseSettings, readExperiment } from '@wherry/lab';
import { combinationsOf } from '../../../packages/lab/src/study/settings.ts';
import { repository } from '../../harness/repository.ts';

const folder = join(import.meta.dirname, 'experiments');

export interface TimesCase {
  readonly name: string;
  readonly file: string;
  /** The value of `--official`. */
  readonly official: string;
  /** How often the official programs play each variant. */
  readonly seeds: number;
  readonly variants: readonly Variant[];
}

/** The experiment with one combination of values. */
export interface Variant {
  readonly values: GivenValues;
  readonly experiment: Experiment;
}

export function caseNames(): readonly string[] {
  const files = readdirSync(folder).filter((file) => file.endsWith('.yaml'));
  return files.map((file) => basename(file, '.yaml')).sort();
}

/** @param name one of `caseNames`, or the path of a file of the same form */
export function readCase(name: string): TimesCase {
  const file = name.endsWith('.yaml') ? name : join(folder, `${name}.yaml`);
  return caseOf(file, readFileSync(file, 'utf8'));
}

/** @throws Error if the experiment is mitigated, or its description does not end with its command */
export function caseOf(file: string, text: string): TimesCase {
  const name = basename(file, '.yaml');
  const { description, cluster } = readExperiment(name, text, true);
  if (cluster.failures === 'mitigated' || cluster.mitigations !== undefined) {
    throw new Error(`The experiment ${name} must have no mitigation`);
  }
  const start = `wherry lab run ${name}.yaml `;
  const command = description.split('\n').at(-1) ?? '';
  if (!command.startsWith(start)) {
    throw new Error(`The description of ${name} must end with a line such as "${start}--official all --set a=1,2"`);
  }
  const { values: flags } = parseArgs({
    args: command.slice(start.length).split(/ +/),
    options: {
      official: { type: 'string', default: 'all' },
      set: { type: 'string', multiple: true, default: [] },
      seeds: { type: 'string', default: '1' },
    },
  });
  // The record has a hash of the steps, so their paths must not depend on the checkout's place.
  const locate = (path: string): string => relative(repository, join(dirname(file), path));
  const variants = combinationsOf(parseSettings(flags.set)).map((values) => ({
    values,
    experiment: readExperiment(name, text, true, values, 'upstream', locate),
  }));
  return { name, file, official: flags.official, seeds: Number(flags.seeds), variants };
}
