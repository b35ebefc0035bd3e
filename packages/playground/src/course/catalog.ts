import { text } from '#built/course/catalog';

export interface ExperimentEntry {
  readonly name: string;
  readonly title: string;
  readonly description: string;
  readonly cluster: Readonly<
    Record<'stores' | 'apiservers' | 'schedulers' | 'controllerManagers' | 'nodes' | 'hollowNodes', number>
  >;
  /** Why it needs real processes, as the end of a sentence. */
  readonly whyNot?: string;
}

/** `builtInText` of experiments.ts has their files. */
export const experimentCatalog: readonly ExperimentEntry[] = JSON.parse(text);
