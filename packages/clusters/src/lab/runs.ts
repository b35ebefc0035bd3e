// The saved runs and studies. Each has a folder with its record and its page.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { writeAtomically } from '@wherry/daemon';
import { didYouMean, hasCode, isObject, messageOf } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { type GivenValues, type PageAssets, type RunResult, renderReport, type Study } from '@wherry/lab';
import type { Context } from '../context/context.ts';
import { noteWriter, writerOf } from '../host/folder-writer.ts';
import { namesIn, visibleNamesIn } from '../state/folder-contents.ts';
import { migrateRun, migrateStudy, type StoredRun } from './migrate.ts';
import { isRenamed, recordFiles, removeRunFolder, writeRunFile } from './run-folder.ts';

/** Cannot collide with a cluster's folder, because cluster names have no dot. */
const runsFolder = (context: Context): string => join(context.home, '.lab');

export const PAGE_FILE = 'report.html';

export interface Saved {
  readonly kind: keyof typeof recordFiles;
  readonly name: string;
  readonly folder: string;
  readonly page: string;
}

/** The exit code when a check fails. */
export const CHECK_FAILED = 2;
const SEEDS = 1_000_000;
const STAMP_LENGTH = '20260101-120000'.length;
/** The record has the values in full. */
const VALUE_CHARACTERS_MAX = 24;
const VALUES_CHARACTERS_MAX = 80;
const NAMES_LISTED_MAX = 5;
/** A study with its runs counts as one. */
const SAVED_MAX = 200;
const SAVED_BYTES_MAX = 1 << 30;

/**
 * The value of `--seed`, or a random one.
 * @throws Failure if it is no whole number
 */
export function chooseSeed({ random }: Context, given: string | undefined): number {
  const seed = given === undefined ? random.integer(SEEDS) : Number(given);
  if (!Number.isSafeInteger(seed) || !/^\d+$/.test(given ?? '0')) {
    throw new Failure(`--seed is "${given}", must be a whole number`);
  }
  return seed;
}

/** @param given the values of `--set`, which become a part of the name */
export function createRunFolder(context: Context, result: RunResult, given: GivenValues = {}): Promise<string> {
  const plain = (value: string) => value.replace(/[^\w.%+-]+/g, '_').slice(-VALUE_CHARACTERS_MAX);
  const values = Object.entries(given).map(([name, value]) => `-${name}=${plain(value)}`);
  const seed = result.simulated ? `-seed-${result.seed}` : '';
  const stem = `${result.experiment}${values.join('').slice(0, VALUES_CHARACTERS_MAX)}${seed}`;
  // Every simulation begins at the same virtual time.
  return createFolder(context, stem, result.simulated ? context.clock.now() : result.startedMs);
}

/** Creates a folder whose name ends with the time, or with the next second that no other folder has. */
export async function createFolder(context: Context, stem: string, atMs: number): Promise<string> {
  await mkdir(runsFolder(context), { recursive: true, mode: 0o700 });
  for (let stampMs = atMs; ; stampMs += 1000) {
    const stamp = new Date(stampMs).toISOString().slice(0, 19).replace(/[-:]/g, '').replace('T', '-');
    const folder = join(runsFolder(context), `${stem}-${stamp}`);
    try {
      await mkdir(folder, { mode: 0o700 });
      await noteWriter(folder, context.pid);
      return folder;
    } catch (error) {
      if (!hasCode(error, 'EEXIST')) {
        throw error;
      }
    }
  }
}

/**
 * Saves a run as JSON and as an HTML report.
 * @returns its name and the report's path
 */
export async function saveRun(
  context: Context,
  result: RunResult,
  existingFolder?: string,
): Promise<{ readonly run: string; readonly page: string }> {
  const folder = existingFolder ?? (await createRunFolder(context, result));
  const page = join(folder, PAGE_FILE);
  await writeAtomically(join(folder, recordFiles.run), JSON.stringify(result), 0o600);
  await writeRunFile(folder, PAGE_FILE, renderReport(result, pageAssets(context, 'report.js')));
  await removeOldest(context);
  return { run: basename(folder), page };
}

const readAsset = (context: Context, name: string): string =>
  readFileSync(join(context.root, 'packages/lab/page', name), 'utf8');

/** @param script the page's own script, loaded after timeline.js */
export function pageAssets(context: Context, script: string): PageAssets {
  const scripts = ['lanes.js', 'load.js', 'scale.js', 'timeline.js', script].map((name) => readAsset(context, name));
  return { css: readAsset(context, 'page.css') + readAsset(context, 'plot.css'), scripts };
}

export function studyAssets(context: Context): PageAssets {
  return { css: ['page.css', 'plot.css', 'study.css'].map((name) => readAsset(context, name)).join(''), scripts: [] };
}

/** Lists what is saved, oldest first. A stray file or an interrupted run's folder has no record, and is skipped. */
export function allSaved(context: Context): readonly Saved[] {
  const parent = runsFolder(context);
  const found = (existsSync(parent) ? readdirSync(parent) : []).flatMap((name) => {
    const folder = join(parent, name);
    const kind = (['run', 'study'] as const).find((each) => existsSync(join(folder, recordFiles[each])));
    if (kind === undefined) {
      return [];
    }
    const saved = { kind, name, folder, page: join(folder, PAGE_FILE) };
    // Another command may just have removed it.
    const writtenMs = statSync(join(folder, recordFiles[kind]), { throwIfNoEntry: false })?.mtimeMs;
    return writtenMs === undefined ? [] : { saved, stamp: name.slice(-STAMP_LENGTH), writtenMs };
  });
  // A study begins before its runs and ends after them, and its end counts.
  const endMs = ({ saved, stamp, writtenMs }: (typeof found)[number]) =>
    saved.kind === 'study' ? writtenMs : (timeOfStamp(stamp) ?? writtenMs);
  const second = (each: (typeof found)[number]) => Math.floor(endMs(each) / 1000);
  return found.sort((a, b) => second(a) - second(b) || a.writtenMs - b.writtenMs).map(({ saved }) => saved);
}

/** A run alone, a study with its runs, or what an interrupted command has left. */
export interface SavedGroup {
  readonly name: string;
  readonly folders: readonly string[];
}

/** Returns the saved groups, oldest first. */
export function savedGroups(context: Context): readonly SavedGroup[] {
  const parent = runsFolder(context);
  const all = allSaved(context);
  const runsOf = new Map(
    all
      .filter(({ kind, folder }) => kind === 'study' && !isRenamed(folder))
      .map((study) => [study.name, savedRunsOf(study, all)]),
  );
  const inStudies = new Set([...runsOf.values()].flat());
  const recorded = new Set(all.map(({ name }) => name));
  const unfinished = visibleNamesIn(parent).filter(
    (name) => !recorded.has(name) && writerOf(join(parent, name)) !== 'unknown',
  );
  const names = [...unfinished, ...recorded].filter((name) => !inStudies.has(name));
  return names.map((name) => ({
    name,
    folders: [name, ...(runsOf.get(name) ?? [])].map((each) => join(parent, each)),
  }));
}

function savedRunsOf(study: Saved, all: readonly Saved[]): readonly string[] {
  try {
    const names = new Set((readRecord(study, 'runs') as Study).runs.map(({ run }) => run));
    return all.flatMap(({ name }) => (names.has(name) ? name : []));
  } catch (error) {
    // A damaged study links to no run, and `lab runs` reports it.
    if (error instanceof Failure) {
      return [];
    }
    throw error;
  }
}

/**
 * Keeps the saved runs within their limits. The latest stays, and so does what is being written. A folder that names no
 * writer was saved without such limits, so it does not count, and only its user removes it. The same holds for one that the user has renamed.
 */
export async function removeOldest(context: Context, countMax = SAVED_MAX, bytesMax = SAVED_BYTES_MAX): Promise<void> {
  const sizeOf = (folder: string) =>
    namesIn(folder).reduce(
      (sum, file) => sum + (statSync(join(folder, file), { throwIfNoEntry: false })?.size ?? 0),
      0,
    );
  let count = 0;
  let bytes = 0;
  for (const { folders } of savedGroups(context).toReversed()) {
    const writers = folders.map(writerOf);
    if (writers.includes('unknown') || folders.some(isRenamed)) {
      continue;
    }
    count += 1;
    bytes += folders.reduce((sum, folder) => sum + sizeOf(folder), 0);
    const isBeyond = count > countMax || (count > 1 && bytes > bytesMax);
    for (const folder of isBeyond && !writers.includes('running') ? folders : []) {
      await removeRunFolder(folder);
    }
  }
}

function timeOfStamp(stamp: string): number | undefined {
  const iso = stamp.replace(/^(\d{4})(\d\d)(\d\d)-(\d\d)(\d\d)(\d\d)$/, '$1-$2-$3T$4:$5:$6Z');
  return iso === stamp ? undefined : Date.parse(iso);
}

/** @param name that of a run or a study; the latest if undefined */
export function findSaved(context: Context, name: string | undefined): Saved {
  const all = allSaved(context);
  const found = name === undefined ? all.at(-1) : all.find((each) => each.name === name);
  if (found !== undefined) {
    return found;
  }
  if (all.length === 0) {
    throw new Failure('There is no run yet: see "wherry lab list"');
  }
  const names = all.map((each) => each.name);
  const latest = `: the latest are ${names.slice(-NAMES_LISTED_MAX).join(', ')}. "wherry lab runs" lists all`;
  throw new Failure(`There is no run "${name}"${didYouMean(name ?? '', names) ?? latest}`);
}

const RUN_LISTS = ['steps', 'expectations', 'invariants', 'outages', 'events'];

/** @throws Failure if the record is damaged */
export const readRun = (saved: Saved): RunResult => migrateRun(readRecord(saved, ...RUN_LISTS) as StoredRun);

/** @throws Failure if the record is damaged */
export const readStudy = (saved: Saved): Study => migrateStudy(readRecord(saved, 'runs') as Study);

/** @param lists members that every record of its kind has */
function readRecord({ kind, folder }: Saved, ...lists: readonly string[]): unknown {
  const path = join(folder, recordFiles[kind]);
  let record: unknown;
  try {
    record = JSON.parse(readFileSync(path, 'utf8'));
  } catch (cause) {
    throw new Failure(`Cannot read ${path}`, { cause });
  }
  if (!isObject(record) || !lists.every((list) => Array.isArray(record[list]))) {
    throw new Failure(`Cannot read ${path}: it is not the record of a ${kind}`);
  }
  return record;
}

/** Reads one record at a time, because each can have many megabytes. A damaged one is reported and passed over. */
export function mapSaved<T>(context: Context, all: readonly Saved[], read: (saved: Saved) => T): readonly T[] {
  return all.flatMap((saved) => {
    try {
      return [read(saved)];
    } catch (error) {
      if (!(error instanceof Failure)) {
        throw error;
      }
      context.terminal.err(`Warning: ${messageOf(error)}`);
      return [];
    }
  });
}
