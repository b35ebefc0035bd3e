// What the official programs have shown, and which part of it Wherry must show too.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Evidence } from './capture.ts';
import { isLeftToChance, isOfCluster } from './chance.ts';
import { daemonScenarios, isHealthy, scenarios } from './scenarios/index.ts';
import { type Family, familyOf, ofAnyRequest } from './signs.ts';

export interface Recording {
  /** By scenario. */
  readonly signs: Readonly<Record<string, readonly string[]>>;
  /** By daemon and name. */
  readonly families: Readonly<Record<string, Family>>;
}

const FILE = join(import.meta.dirname, 'recorded.jsonl');

const failureLabel = /[{,](code=(5..|40[13]|429|<error>)|(result|status)=(error|fail[\w-]*)|rejected=true)[,}]/i;

/** Scrapes and the official API server's requests to itself move these, whatever the scenario does. */
const ofEveryRequest = /^(apiserver moves |\S+ moves rest_client_)/;

/** Replaces the signs of one scenario by those that all its official runs show, and no healthy one does. */
export function withScenario(
  recording: Recording,
  scenario: string,
  runs: readonly Evidence[],
  healthyRuns: readonly Evidence[],
): Recording {
  const families = { ...recording.families, ...Object.fromEntries(runs.flatMap((run) => [...run.families])) };
  const signsOf = (run: Evidence) => (isOfCluster(scenario) ? new Set([...run.signs].map(ofAnyRequest)) : run.signs);
  const agreed = [...runs.map(signsOf).reduce((a, b) => a.intersection(b))];
  const healthy = new Set(healthyRuns.flatMap((run) => [...signsOf(run)]));
  const healthyFamilies = new Set([...healthy].map(familyOf).filter((family) => family !== undefined));
  // A whole cluster's series also differ from the healthy ones by the kinds of objects that the scenario has.
  const isUsual = (sign: string) => ofEveryRequest.test(sign) || !(scenario in daemonScenarios || isHealthy(scenario));
  const isRoutine = (sign: string) => isUsual(sign) && healthyFamilies.has(familyOf(sign)) && !failureLabel.test(sign);
  const isStable = (sign: string) => families[familyOf(sign)]?.isStable;
  const isWanted = (sign: string) =>
    isHealthy(scenario) ? isStable(sign) && !failureLabel.test(sign) : !healthy.has(sign);
  const signs = agreed.filter((sign) => isWanted(sign) && !isRoutine(sign) && !isLeftToChance(scenario, sign)).sort();
  return { signs: { ...recording.signs, [scenario]: signs }, families };
}

/** Each sign has one line, with the scenarios that show it. */
export function writeRecording({ signs, families }: Recording): void {
  const pairs = Object.keys(scenarios).flatMap((scenario) => signs[scenario].map((sign) => ({ scenario, sign })));
  const bySign = Map.groupBy(pairs, ({ sign }) => sign);
  const rows = [
    ...[...bySign].map(([sign, same]) => ({ sign, scenarios: same.map(({ scenario }) => scenario) })),
    ...Object.entries(families).map(([family, shape]) => (shape.isStable ? { family, ...shape } : { family })),
  ];
  const lines = rows.map((row) => `${JSON.stringify(row)}\n`);
  writeFileSync(FILE, lines.sort().join(''));
}

export function readRecording(): Recording {
  const recording = { signs: Object.fromEntries(Object.keys(scenarios).map((name) => [name, []])), families: {} };
  for (const line of readFileSync(FILE, 'utf8').trim().split('\n')) {
    const { sign, scenarios: showing = [], family, ...shape } = JSON.parse(line);
    if (family !== undefined) recording.families[family] = shape;
    for (const scenario of showing) recording.signs[scenario]?.push(sign);
  }
  return recording;
}

/** All but the experiments that nobody has recorded. */
export const recordedScenarios = ({ signs }: Recording): readonly string[] =>
  Object.keys(signs).filter((name) => !name.startsWith('experiment/') || signs[name].length > 0);
