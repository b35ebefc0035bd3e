import { join } from 'node:path';
import { repository } from '../../harness/repository.ts';
import { type Capture, evidenceOf, keepAll } from './capture.ts';
import type { Recording } from './recording.ts';
import { scenarios } from './scenarios/index.ts';
import { differingShapes, type Verdict, verdictOf } from './verdict.ts';

export const MISSING_METRICS_FILE = join(repository, 'docs/reference/missing-metrics.txt');

export interface Comparison extends Verdict {
  /** The metrics that Wherry has served, each after its daemon. */
  readonly families: readonly string[];
}

/** @param captures of one or more runs of the scenario on Wherry */
export function comparisonOf(recording: Recording, scenario: string, captures: readonly Capture[]): Comparison {
  const evidence = evidenceOf(...captures);
  const verdict = verdictOf(recording, scenario, evidence);
  const differences = [...verdict.differences, ...differingShapes(recording, evidence)];
  return { ...verdict, differences, families: [...evidence.families.keys()] };
}

/** Plays a scenario on Wherry. */
export async function compare(recording: Recording, scenario: string): Promise<Comparison> {
  const isEnough = (capture: Capture) => verdictOf(recording, scenario, evidenceOf(capture)).differences.length === 0;
  const captures = await scenarios[scenario]('wherry', isEnough);
  keepAll(scenario, captures);
  return comparisonOf(recording, scenario, [captures.wherry]);
}

/** @param comparisons of all scenarios */
export function missingMetrics(recording: Recording, comparisons: readonly Comparison[]): string {
  const served = new Set(comparisons.flatMap(({ families }) => families));
  const missing = Object.entries(recording.families).filter(([name]) => !served.has(name));
  const lines = missing.map(([name, { isStable }]) => `${name}${isStable ? ' (stable)' : ''}\n`);
  const head =
    '# The metrics that the official programs serve and Wherry does not. "npm run oracle:evidence" writes this.';
  return `${head}\n${lines.join('')}`;
}
