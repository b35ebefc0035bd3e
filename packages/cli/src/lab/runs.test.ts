import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { Context } from '../context/context.ts';
import { allSaved, createRunFolder, findSaved, mapSaved, readRun } from './runs.ts';

let context: Context;
let warnings: string[];
beforeEach(() => {
  warnings = [];
  const home = mkdtempSync(join(tmpdir(), 'wherry-runs-'));
  context = { home, clock: { now: () => 0 }, terminal: { err: (line) => warnings.push(line) } };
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
  save('good-20260101-120000', { 'run.json': '{"steps":[],"seed":7,"command":"wherry lab run a"}' });
  save('damaged-20260101-110000', { 'run.json': '{"ste' });
  save('other-20260101-113000', { 'run.json': 'null' });
  save('interrupted-20260101-130000', {});
  save('', { '.DS_Store': 'x' });
  expect(findSaved(context, undefined).name).toBe('good-20260101-120000');
  expect(mapSaved(context, allSaved(context), (each) => readRun(each).seed)).toEqual([7]);
  expect(warnings).toEqual([expect.stringContaining('damaged-2026'), expect.stringContaining('other-2026')]);
});

test("a run's name has its values, and no run replaces another", async () => {
  const result = { experiment: 'away', simulated: true, seed: 3 };
  const name = async (values) => basename(await createRunFolder(context, result, values));
  expect(await name({ outage: '5s', file: '../a b' })).toBe('away-outage=5s-file=.._a_b-seed-3-19700101-000000');
  expect(await name({ outage: '5s', file: '../a/b' })).toBe('away-outage=5s-file=.._a_b-seed-3-19700101-000001');
});
