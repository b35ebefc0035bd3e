// What one side showed in one run, before it is reduced to signs.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { repository } from '../../harness/repository.ts';
import { eventSigns, type Family, messageSigns, readScrape } from './signs.ts';

export type SideName = 'official' | 'wherry';

export interface DaemonCapture {
  /** Its kind, such as `store`. */
  readonly daemon: string;
  /** JSON lines. */
  readonly log: string;
  /** Prometheus' text format. Empty if the daemon does not run any more. */
  readonly metrics: string;
}

export interface Capture {
  readonly daemons: readonly DaemonCapture[];
  readonly events: readonly object[];
  /** What the lab saw in an experiment, such as `scheduler exited`. */
  readonly observed?: readonly string[];
}

/** Some scenarios play both sides at once. */
export type Captures = Partial<Readonly<Record<SideName, Capture>>>;

export interface Evidence {
  /** Each begins with its daemon, unless it is an event. */
  readonly signs: ReadonlySet<string>;
  /** By daemon and name. */
  readonly families: ReadonlyMap<string, Family>;
  /** What the lab observed. */
  readonly facts: ReadonlySet<string>;
}

/** What any of the captures shows. */
export function evidenceOf(...captures: readonly Capture[]): Evidence {
  const signs = new Set(captures.flatMap(({ events }) => eventSigns(events)));
  const families = new Map<string, Family>();
  for (const { daemon, log, metrics } of captures.flatMap(({ daemons }) => daemons)) {
    const scrape = readScrape(metrics);
    for (const sign of [...scrape.moved, ...messageSigns(log)]) {
      signs.add(`${daemon} ${sign}`);
    }
    for (const [name, family] of scrape.families) {
      families.set(`${daemon} ${name}`, family);
    }
  }
  return { signs, families, facts: new Set(captures.flatMap(({ observed = [] }) => observed)) };
}

const folderOf = (scenario: string, side: SideName): string =>
  join(repository, '.cache/evidence-oracle', scenario, side);

function filesOf(scenario: string, side: SideName): readonly string[] {
  const folder = folderOf(scenario, side);
  return existsSync(folder) ? readdirSync(folder).map((name) => join(folder, name)) : [];
}

export const keptCount = (scenario: string, side: SideName): number => filesOf(scenario, side).length;

export const kept = (scenario: string, side: SideName): readonly Capture[] =>
  filesOf(scenario, side).map((file) => JSON.parse(String(gunzipSync(readFileSync(file)))));

export function forget(scenario: string, side: SideName): void {
  rmSync(folderOf(scenario, side), { recursive: true, force: true });
}

const OFFICIAL_RUNS_MAX = 9;

/** Wherry's capture replaces its last one. The official ones add up, since a recording needs several. */
export function keep(scenario: string, side: SideName, capture: Capture): void {
  const number = side === 'wherry' ? 1 : Math.min(keptCount(scenario, side) + 1, OFFICIAL_RUNS_MAX);
  mkdirSync(folderOf(scenario, side), { recursive: true });
  writeFileSync(join(folderOf(scenario, side), `${number}.json.gz`), gzipSync(JSON.stringify(capture)));
}

export function keepAll(scenario: string, captures: Captures): void {
  for (const [side, capture] of Object.entries(captures)) {
    keep(scenario, side, capture);
  }
}
