import { withoutUndefined } from '@wherry/formats';
import { checkNames } from './check-names.ts';
import { defaultClusterSize, type Experiment } from './experiment.ts';
import { parseExpectation, type RawExpectation } from './parse-expectation.ts';
import { parseSteps, type RawStep } from './parse-steps.ts';
import { readFile } from './read-file.ts';
import { experimentFile } from './schema.ts';

/** An experiment as written in a file, after `readFile` has checked it against `experimentFile`. */
export interface RawExperiment
  extends Pick<Experiment, 'title' | 'summary' | 'incident' | 'allowDataLoss' | 'expectViolations'> {
  readonly description?: string;
  readonly cluster?: Partial<Experiment['cluster']>;
  readonly steps: readonly RawStep[];
  readonly expect?: readonly RawExpectation[];
}

/**
 * Parses and validates an experiment file.
 * @param name the file name without its extension
 * @param isSized whether its cluster will be made as the file says; an existing one may have more daemons
 * @throws BadExperiment with the line of the first mistake
 */
export function readExperiment(name: string, text: string, isSized = false): Experiment {
  const { content, errorAt } = readFile<RawExperiment>(name, text, experimentFile);
  const { title, summary, description = '', incident, allowDataLoss, expectViolations, expect = [] } = content;
  const experiment = {
    name,
    title,
    learn: description.trim(),
    cluster: { ...defaultClusterSize, ...content.cluster },
    steps: parseSteps(content.steps, ['steps'], errorAt),
    ...withoutUndefined({ summary: summary?.trim(), incident, allowDataLoss, expectViolations }),
    expect: expect.map((each, index) => parseExpectation(each, ['expect', index], errorAt)),
  };
  checkNames(experiment, isSized, errorAt);
  return experiment;
}
