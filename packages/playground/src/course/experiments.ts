import { didYouMean, ownValue } from '@wherry/formats';
import { type Experiment, readExperiment } from '@wherry/lab';
import { text } from './files.build-time.ts';

const files: Readonly<Record<string, string>> = JSON.parse(text);

export const experimentNames: readonly string[] = Object.keys(files);

/**
 * The YAML of one of the lab's experiments.
 * @throws Error for an unknown name
 */
export function builtInText(name: string): string {
  const found = ownValue(files, name);
  if (found !== undefined) {
    return found;
  }
  const advice = didYouMean(name, experimentNames) ?? ': "wherry lab list" lists them';
  throw new Error(`There is no experiment ${JSON.stringify(name)}${advice}`);
}

/** @throws Error for an unknown name */
export const builtInExperiment = (name: string): Experiment => readExperiment(name, builtInText(name));
