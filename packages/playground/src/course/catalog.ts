import type { Challenge, Experiment } from '@wherry/lab';
import { text } from './catalog.build-time.ts';

interface Entry {
  /** Why it needs real processes, as the end of a sentence. */
  readonly whyNot?: string;
}

export type ExperimentEntry = Entry & Pick<Experiment, 'name' | 'title' | 'learn' | 'cluster'>;
export type ChallengeEntry = Entry &
  Pick<Challenge, 'name' | 'title' | 'difficulty' | 'complaint' | 'hints'> &
  Pick<Challenge['solution'], 'cause'>;

const catalog = JSON.parse(text);

/** `builtInText` of files.ts has their files. */
export const experimentCatalog: readonly ExperimentEntry[] = catalog.experiments;
export const challengeCatalog: readonly ChallengeEntry[] = catalog.challenges;
