import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { repository } from '../harness/repository.ts';
import { succeed } from '../harness/run.ts';
import { testFolder } from '../harness/test-folder.ts';

const home = testFolder('upgrade-studies');
const remove = () => rmSync(home, { recursive: true, force: true });
const lab = (...args) =>
  succeed('sh', [join(repository, 'wherry'), 'lab', ...args], { environment: { WHERRY_HOME: home } });

/** @returns the listing of its runs and studies */
async function unpack(release) {
  remove();
  mkdirSync(home, { mode: 0o700 });
  const archive = join(import.meta.dirname, `release/${release}-lab.tar.gz`);
  await succeed('tar', ['-xzf', archive, '--no-same-owner', '-C', home]);
  return JSON.parse(await lab('runs', '-o', 'json'));
}

describe.each([
  ['e2bffffb', 20],
  ['cc358777', 24],
  ['045c57b23', 22],
])('the runs and studies that %s saved', (release, searchRuns) => {
  let saved = [];
  beforeAll(async () => {
    const all = await unpack(release);
    saved = all.filter(({ experiment }) => experiment === 'away');
  });
  afterAll(remove);

  it('are listed with their results and pages', () => {
    expect(saved.map(({ kind, result }) => `${kind}: ${result}`)).toEqual([
      'run: passed',
      'study: passed 4/4',
      'study: passed 6/6',
      `study: passed ${searchRuns}/${searchRuns}`,
    ]);
    expect(saved.filter(({ report }) => !existsSync(report))).toEqual([]);
  });

  it.each([
    ['a study', 2],
    ['a search', 3],
  ])('are compared with every value that they had: a study with %s', async (_, index) => {
    const { rows, page } = JSON.parse(await lab('compare', saved[1].name, saved[index].name, '-o', 'json'));
    const exits = rows.filter(({ what }) => what === 'scheduler exited');
    expect(exits.map(({ values, seen }) => [values.outage, seen[0]])).toContainEqual(['20s', '2/2']);
    expect(readFileSync(page, 'utf8')).toContain('How long may the store be away?');
  });

  it("are compared with today's run of the same file", async () => {
    const { file } = JSON.parse(readFileSync(join(home, '.lab', saved[1].name, 'study.json'), 'utf8'));
    const path = join(home, 'away.yaml');
    writeFileSync(path, file);
    const { run } = JSON.parse(await lab('run', path, '--simulate', '--seed', '1', '-o', 'json'));
    expect(await lab('compare', saved[0].name, run)).toContain('scheduler exited');
    const { expectations } = JSON.parse(await lab('compare', saved[0].name, run, '-o', 'json'));
    expect(expectations).toMatchObject([{ what: 'exit', observedMs: [expect.any(Number), expect.any(Number)] }]);
  });
});

it('what 045c57b23 saved of a file that names no mode is listed as upstream', async () => {
  onTestFinished(remove);
  const saved = (await unpack('045c57b23')).filter(({ experiment }) => experiment === 'no-mode');
  expect(saved.map(({ kind }) => kind)).toEqual(['run', 'study']);
  for (const { mode, command } of saved) {
    expect(mode).toContain('failures upstream');
    expect(command).not.toContain('mitigated');
  }
});

describe('what cc358777 saved of a file that names no mode', () => {
  let run = { name: '' };
  let study = { name: '' };
  beforeAll(async () => {
    const all = await unpack('cc358777');
    [run, study] = all.filter(({ experiment }) => experiment === 'no-mode');
    const { file } = JSON.parse(readFileSync(join(home, '.lab', study.name, 'study.json'), 'utf8'));
    writeFileSync(join(home, 'no-mode.yaml'), file);
  });
  afterAll(remove);

  it('is listed as mitigated, with a command that says so', () => {
    for (const { mode, command } of [run, study]) {
      expect(mode).toContain('failures mitigated');
      expect(command).toContain('--failures mitigated');
    }
  });

  it("differs from today's run of the same file, in which the scheduler exits", async () => {
    const today = JSON.parse(await lab('run', join(home, 'no-mode.yaml'), '--simulate', '--seed', '1', '-o', 'json'));
    const { runs, facts } = JSON.parse(await lab('compare', run.name, today.run, '-o', 'json'));
    expect(runs.map(({ failures }) => failures)).toEqual(['mitigated', 'upstream']);
    expect(facts.find(({ fact }) => fact === 'scheduler exited').values).toEqual([false, true]);
  });
});
