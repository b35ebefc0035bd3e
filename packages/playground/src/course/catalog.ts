import { text } from '#built/course/catalog';

interface Entry {
  readonly name: string;
  readonly title: string;
  /** Why it needs real processes, as the end of a sentence. */
  readonly whyNot?: string;
}

export interface ExperimentEntry extends Entry {
  readonly learn: string;
  readonly cluster: Readonly<
    Record<'stores' | 'apiservers' | 'schedulers' | 'controllerManagers' | 'nodes' | 'hollowNodes', number>
  >;
}

export interface ChallengeEntry extends Entry {
  readonly difficulty: string;
  readonly complaint: string;
  readonly hints: readonly string[];
  readonly cause: string;
}

const catalog = JSON.parse(text);

/** `builtInText` of files.ts has their files. */
export const experimentCatalog: readonly ExperimentEntry[] = catalog.experiments;
export const challengeCatalog: readonly ChallengeEntry[] = catalog.challenges;
