// What the official programs have shown, apart from what they also show without a failure.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Evidence } from './capture.ts';
import { isOfCluster } from './chance.ts';
import { daemonScenarios, isHealthy, scenarios } from './scenarios/index.ts';
import { type Family, familyOf, ofAnyRequest } from './signs.ts';

type ByScenario = Readonly<Record<string, readonly string[]>>;

export interface Recording {
  /** The signs that all runs showed. */
  readonly signs: ByScenario;
  /** Those that only some runs showed. They are not compared, and tell what chance decides. */
  readonly occasionalSigns: ByScenario;
  /** By daemon and name. */
  readonly families: Readonly<Record<string, Family>>;
}

const FILE = join(import.meta.dirname, 'recorded.jsonl');

/** Each part of a recording that is kept by scenario, and the field of its lines in the file. */
const fields = { signs: 'sign', occasionalSigns: 'occasionalSign' } as const;

const failureLabel = /[{,](code=(5..|40[13]|429|<error>)|(result|status)=(error|fail[\w-]*)|rejected=true)[,}]/i;

/** Scrapes and the official API server's requests to itself move these, whatever the scenario does. */
const ofEveryRequest = /^(apiserver moves |\S+ moves rest_client_)/;

const inAll = (sets: readonly ReadonlySet<string>[]) => sets.reduce((a, b) => a.intersection(b));
const inAny = (sets: readonly ReadonlySet<string>[]) => sets.reduce((a, b) => a.union(b));

/** Replaces the signs of one scenario by those that its official runs show, and no healthy one does. */
export function withScenario(
  recording: Recording,
  scenario: string,
  runs: readonly Evidence[],
  healthyRuns: readonly Evidence[],
): Recording {
  const families = { ...recording.families, ...Object.fromEntries(runs.flatMap((run) => [...run.families])) };
  const signsOf = (run: Evidence) => (isOfCluster(scenario) ? new Set([...run.signs].map(ofAnyRequest)) : run.signs);
  const healthy = inAny(healthyRuns.map(signsOf));
  const healthyFamilies = new Set([...healthy].map(familyOf).filter((family) => family !== undefined));
  // A whole cluster's series also differ from the healthy ones by the kinds of objects that the scenario has.
  const isUsual = (sign: string) => ofEveryRequest.test(sign) || !(scenario in daemonScenarios || isHealthy(scenario));
  const isRoutine = (sign: string) => isUsual(sign) && healthyFamilies.has(familyOf(sign)) && !failureLabel.test(sign);
  const isStable = (sign: string) => families[familyOf(sign)]?.isStable;
  const isWanted = (sign: string) =>
    isHealthy(scenario) ? isStable(sign) && !failureLabel.test(sign) : !healthy.has(sign);
  const wanted = (signs: ReadonlySet<string>) => [...signs].filter((sign) => isWanted(sign) && !isRoutine(sign)).sort();
  const agreed = inAll(runs.map(signsOf));
  const occasional = inAny(runs.map(signsOf)).difference(agreed);
  return {
    signs: { ...recording.signs, [scenario]: wanted(agreed) },
    occasionalSigns: { ...recording.occasionalSigns, [scenario]: wanted(occasional) },
    families,
  };
}

/** Each sign has one line, with the scenarios that show it. */
export function writeRecording(recording: Recording): void {
  const rows: object[] = [];
  for (const [part, field] of Object.entries(fields)) {
    const pairs = Object.keys(scenarios).flatMap((name) => recording[part][name].map((text) => ({ name, text })));
    for (const [text, same] of Map.groupBy(pairs, ({ text }) => text)) {
      rows.push({ [field]: text, scenarios: same.map(({ name }) => name) });
    }
  }
  for (const [family, shape] of Object.entries(recording.families)) {
    rows.push(shape.isStable ? { family, ...shape } : { family });
  }
  const lines = rows.map((row) => `${JSON.stringify(row)}\n`);
  writeFileSync(FILE, lines.sort().join(''));
}

export function readRecording(): Recording {
  const empty = () => Object.fromEntries(Object.keys(scenarios).map((name) => [name, []]));
  const recording = { signs: empty(), occasionalSigns: empty(), families: {} };
  for (const line of readFileSync(FILE, 'utf8').trim().split('\n')) {
    const { scenarios: showing = [], family, ...row } = JSON.parse(line);
    if (family !== undefined) {
      recording.families[family] = row;
    }
    for (const [part, field] of Object.entries(fields).filter(([, name]) => name in row)) {
      for (const scenario of showing) {
        recording[part][scenario]?.push(row[field]);
      }
    }
  }
  return recording;
}

/** All but the experiments that nobody has recorded. */
export const recordedScenarios = ({ signs }: Recording): readonly string[] =>
  Object.keys(signs).filter((name) => !name.startsWith('experiment/') || signs[name].length > 0);
