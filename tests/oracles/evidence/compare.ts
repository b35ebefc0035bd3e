import { join } from 'node:path';
import { DEADLINE_MS } from '../../harness/deadline.ts';
import { repository } from '../../harness/repository.ts';
import { play } from './play.ts';
import type { Recording } from './recording.ts';
import { differingShapes, type Verdict, verdictOf } from './verdict.ts';

export const MISSING_METRICS_FILE = join(repository, 'docs/reference/missing-metrics.txt');

export interface Comparison extends Verdict {
  /** The metrics that Wherry has served, each after its daemon. */
  readonly families: readonly string[];
}

/** Plays a scenario on Wherry, until it has shown what the official programs did. */
export async function compare(recording: Recording, scenario: string): Promise<Comparison> {
  const isEnough = (evidence) => verdictOf(recording, scenario, evidence).differences.length === 0;
  const evidence = await play(scenario, { forMsMax: DEADLINE_MS, isEnough });
  const verdict = verdictOf(recording, scenario, evidence);
  const differences = [...verdict.differences, ...differingShapes(recording, evidence)];
  return { ...verdict, differences, families: [...evidence.families.keys()] };
}

/** @param comparisons of all scenarios */
export function missingMetrics(recording: Recording, comparisons: readonly Comparison[]): string {
  const served = new Set(comparisons.flatMap(({ families }) => families));
  const missing = Object.entries(recording.families).filter(([name]) => !served.has(name));
  const lines = missing.map(([name, { isStable }]) => `${name}${isStable ? ' (stable)' : ''}\n`);
  const head =
    '# The metrics that the official programs of 1.34 serve and Wherry does not. "npm run oracle:evidence" writes this.';
  return `${head}\n${lines.join('')}`;
}
