// What the official programs have shown, and which part of it Wherry must show too.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { healthyOf } from './scenarios/index.ts';
import { type Family, familyOf } from './signs.ts';
import type { Evidence } from './stage.ts';

export interface Recording {
  /** By scenario. */
  readonly signs: Readonly<Record<string, readonly string[]>>;
  /** By daemon and name. */
  readonly families: Readonly<Record<string, Family>>;
}

const FILE = join(import.meta.dirname, 'recorded.jsonl');

const failureLabel = /[{,](code=(5..|40[13]|429|<error>)|(result|status)=(error|failure)|rejected=true)[,}]/i;

/** Scrapes and the official API server's requests to itself move these, whatever the scenario does. */
const ofEveryRequest = /^(apiserver moves |\S+ moves rest_client_)/;

/** Gauges of what goes on at the moment of a scrape, and a histogram of one random scheduling cycle in ten. */
const ofChance =
  /moves (workqueue_(depth|unfinished|longest)|apiserver_(flowcontrol_)?current_|scheduler_(goroutines|inflight|plugin_execution|pending_pods.queue=(active|backoff)))/;

/** @param runs several of each scenario */
export function recordingOf(runs: ReadonlyMap<string, readonly Evidence[]>): Recording {
  const families = new Map([...runs.values()].flat().flatMap((run) => [...run.families]));
  const signs: Record<string, readonly string[]> = {};
  for (const [name, own] of runs) {
    const agreed = [...own.map((run) => run.signs).reduce((a, b) => a.intersection(b))];
    const healthy = new Set(runs.get(healthyOf(name)).flatMap((run) => [...run.signs]));
    const healthyFamilies = new Set([...healthy].map(familyOf));
    const isStable = (sign: string) => families.get(`${sign.split(' ')[0]} ${familyOf(sign)}`)?.isStable;
    const isRoutine = (sign: string) =>
      ofEveryRequest.test(sign) && healthyFamilies.has(familyOf(sign)) && !failureLabel.test(sign);
    const isWanted = name === healthyOf(name) ? isStable : (sign: string) => !healthy.has(sign);
    signs[name] = agreed.filter((sign) => isWanted(sign) && !isRoutine(sign) && !ofChance.test(sign)).sort();
  }
  return { signs, families: Object.fromEntries([...families].sort(([a], [b]) => (a < b ? -1 : 1))) };
}

export function writeRecording({ signs, families }: Recording): void {
  const rows = [
    ...Object.entries(signs).flatMap(([scenario, all]) => all.map((sign) => ({ scenario, sign }))),
    ...Object.entries(families).map(([family, shape]) => ({ family, ...shape })),
  ];
  writeFileSync(FILE, rows.map((row) => `${JSON.stringify(row)}\n`).join(''));
}

export function readRecording(): Recording {
  const recording = { signs: {}, families: {} };
  for (const line of readFileSync(FILE, 'utf8').trim().split('\n')) {
    const { scenario, sign, family, ...shape } = JSON.parse(line);
    if (family === undefined) recording.signs[scenario] = [...(recording.signs[scenario] ?? []), sign];
    else recording.families[family] = shape;
  }
  return recording;
}
