import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { Context } from '../context/context.ts';
import { identify } from '../host/process-identity.ts';
import { writeRunFile } from './run-folder.ts';
import { allSaved, createRunFolder, findSaved, mapSaved, readRun, removeOldest } from './runs.ts';
import { removeRuns } from './study/remove-runs.ts';

let context: Context;
let warnings: string[];
beforeEach(() => {
  warnings = [];
  const home = mkdtempSync(join(tmpdir(), 'wherry-runs-'));
  context = { home, pid: process.pid, clock: { now: () => 0 }, terminal: { err: (line) => warnings.push(line) } };
});
afterEach(() => rmSync(context.home, { recursive: true }));

function save(name: string, files: Record<string, string>): void {
  const folder = join(context.home, '.lab', name);
  mkdirSync(folder, { recursive: true });
  for (const [file, text] of Object.entries(files)) {
    writeFileSync(join(folder, file), text);
  }
}

test('stray files, empty folders and damaged records hide no run', () => {
  const lists = { steps: [], expectations: [], invariants: [], outages: [], events: [] };
  save('good-20260101-120000', { 'run.json': JSON.stringify({ ...lists, seed: 7, command: 'wherry lab run a' }) });
  save('damaged-20260101-110000', { 'run.json': '{"ste' });
  save('other-20260101-113000', { 'run.json': 'null' });
  save('partial-20260101-114000', { 'run.json': '{"steps":[],"command":"wherry lab run a"}' });
  save('interrupted-20260101-130000', {});
  save('', { '.DS_Store': 'x' });
  expect(findSaved(context, undefined).name).toBe('good-20260101-120000');
  expect(mapSaved(context, allSaved(context), (each) => readRun(each).seed)).toEqual([7]);
  expect(warnings).toEqual(['damaged', 'other', 'partial'].map((name) => expect.stringContaining(`${name}-2026`)));
});

test("a run's name has its values, and no run replaces another", async () => {
  const result = { experiment: 'away', simulated: true, seed: 3 };
  const name = async (values) => basename(await createRunFolder(context, result, values));
  expect(await name({ outage: '5s', file: '../a b' })).toBe('away-outage=5s-file=.._a_b-seed-3-19700101-000000');
  expect(await name({ outage: '5s', file: '../a/b' })).toBe('away-outage=5s-file=.._a_b-seed-3-19700101-000001');
});

const { pid, startTime, bootId } = identify(process.pid);
const ended = { '.writer': `${pid}\nearlier\n${bootId}` };
const running = { '.writer': `${pid}\n${startTime}\n${bootId}` };
const left = () => readdirSync(join(context.home, '.lab')).map((name) => name.split('-')[0]);

/** In the order of their age. A study counts from its end. */
function saveSeveral(): void {
  const run = { 'run.json': '{"steps":[]}' };
  save('a-20250101-100000', run);
  save('b-20260101-100000', { ...run, ...running });
  save('c-20260101-110000', { ...run, ...ended });
  save('d-20260101-120000', { ...run, ...ended });
  save('e-20260101-130000', { ...run, ...ended });
  save('f-20260101-100000', { 'study.json': '{"runs":[{"run":"c-20260101-110000"}]}', ...ended });
  save('interrupted-20260101-140000', ended);
}

test.each([
  [2, 1e9, 'a b c e f'],
  [200, 1, 'a b c f'],
])(
  'beyond %i runs or %i bytes the oldest go, but none that is in use or names no writer',
  async (count, bytes, kept) => {
    saveSeveral();
    await removeOldest(context, count, bytes);
    expect(left().join(' ')).toBe(kept);
  },
);

test('"lab remove" takes a study with its runs, and nothing that is being written', async () => {
  saveSeveral();
  await expect(removeRuns(context, [], false)).rejects.toThrow('--all');
  await expect(removeRuns(context, ['d-20260101-120000', 'c-20260101-110000'], false)).rejects.toThrow(
    'of the study f-',
  );
  await expect(removeRuns(context, ['b-20260101-100000'], false)).rejects.toThrow('still being written');
  await removeRuns(context, ['f-20260101-100000'], false);
  expect(left().join(' ')).toBe('a b d e interrupted');
  await removeRuns(context, [], true);
  expect(left()).toEqual(['b']);
});

test.each([
  ['"lab remove --all"', () => removeRuns(context, [], true)],
  ['the limit', () => removeOldest(context, 0)],
])("%s leaves the user's notes, edits and copies", async (_, remove) => {
  const name = 'a-20260101-100000';
  const folder = join(context.home, '.lab', name);
  save(name, { 'run.json': '{}', '.writer': `${ended['.writer']}\n${name}` });
  await writeRunFile(folder, 'report.html', 'page');
  await writeRunFile(folder, 'a.yaml', 'steps');
  cpSync(folder, join(folder, `../best-${name}`), { recursive: true });
  save(name, { 'notes.txt': 'mine', 'a.yaml': 'my steps' });
  save('b-20250101-100000', { 'run.json': '{}', 'report.html': 'page', '1-room.html': 'page', ...ended });
  save('copy-of-b', { 'run.json': '{}', ...ended });

  await remove();
  expect(left()).toEqual(['a', 'best', 'copy']);
  expect(readdirSync(folder)).toEqual(['a.yaml', 'notes.txt']);
  await removeRuns(context, [`best-${name}`], false);
  expect(left()).toEqual(['a', 'copy']);
});
