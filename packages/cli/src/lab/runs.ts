import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { writeAtomically } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import { type PageAssets, type RunResult, renderReport } from '@wherry/lab';
import type { Context } from '../context/context.ts';

/** Cannot collide with a cluster's folder, because cluster names have no dot. */
const runsFolder = (context: Context): string => join(context.home, '.lab');

export interface SavedRun {
  readonly name: string;
  readonly page: string;
  readonly result: RunResult;
}

/** The exit code when a check fails. */
export const CHECK_FAILED = 2;
const SEEDS = 1_000_000;

/**
 * The value of `--seed`, or a random one.
 * @throws Failure if it is no whole number
 */
export function chooseSeed({ random }: Context, given: string | undefined): number {
  const seed = given === undefined ? random.integer(SEEDS) : Number(given);
  if (!Number.isSafeInteger(seed) || seed < 0) throw new Failure(`--seed is "${given}", must be a whole number`);
  return seed;
}

export function runFolder(context: Context, result: RunResult): string {
  // Every simulation begins at the same virtual time.
  const atMs = result.simulated ? context.clock.now() : result.startedMs;
  const stamp = new Date(atMs).toISOString().slice(0, 19).replace(/[-:]/g, '').replace('T', '-');
  const seed = result.simulated ? `seed-${result.seed}-` : '';
  return join(runsFolder(context), `${result.experiment}-${seed}${stamp}`);
}

/**
 * Saves a run as JSON and as an HTML report.
 * @returns its name and the report's path
 */
export async function saveRun(
  context: Context,
  result: RunResult,
  folder = runFolder(context, result),
): Promise<{ readonly run: string; readonly page: string }> {
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const page = join(folder, 'report.html');
  await writeAtomically(join(folder, 'run.json'), JSON.stringify(result), 0o600);
  await writeAtomically(page, renderReport(result, pageAssets(context, 'report.js')), 0o600);
  return { run: basename(folder), page };
}

/** @param script the page's own script, loaded after timeline.js */
export function pageAssets(context: Context, script: string): PageAssets {
  const read = (name: string) => readFileSync(join(context.root, 'packages/lab/page', name), 'utf8');
  return { css: read('page.css'), scripts: [read('lanes.js'), read('load.js'), read('timeline.js'), read(script)] };
}

/** Oldest first. */
export function allRuns(context: Context): readonly SavedRun[] {
  const folder = runsFolder(context);
  const runs = existsSync(folder) ? readdirSync(folder).map(readRun(folder)) : [];
  const stamp = ({ name }: SavedRun): string => name.slice(-'20260101-120000'.length);
  return runs.sort((a, b) => stamp(a).localeCompare(stamp(b), 'en') || a.result.startedMs - b.result.startedMs);
}

/** @param run the run's name; the latest run if undefined */
export function findRun(context: Context, run: string | undefined): SavedRun {
  const runs = allRuns(context);
  const found = run === undefined ? runs.at(-1) : runs.find(({ name }) => name === run);
  if (found !== undefined) return found;
  if (runs.length === 0) throw new Failure('There is no run yet: see "wherry lab list"');
  throw new Failure(`There is no run "${run}": there are ${runs.map(({ name }) => name).join(', ')}`);
}

const readRun =
  (folder: string) =>
  (name: string): SavedRun => ({
    name,
    page: join(folder, name, 'report.html'),
    result: JSON.parse(readFileSync(join(folder, name, 'run.json'), 'utf8')) as RunResult,
  });
