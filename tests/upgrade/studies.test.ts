import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { repository } from '../harness/repository.ts';
import { succeed } from '../harness/run.ts';
import { testFolder } from '../harness/test-folder.ts';

const home = testFolder('upgrade-studies');
const remove = () => rmSync(home, { recursive: true, force: true });
const lab = (...args) =>
  succeed('sh', [join(repository, 'wherry'), 'lab', ...args], { environment: { WHERRY_HOME: home } });

describe('the runs and studies that e2bffffb saved', () => {
  let saved = [];
  beforeAll(async () => {
    remove();
    mkdirSync(home, { mode: 0o700 });
    const archive = join(import.meta.dirname, 'release/e2bffffb-lab.tar.gz');
    await succeed('tar', ['-xzf', archive, '--no-same-owner', '-C', home]);
    saved = JSON.parse(await lab('runs', '-o', 'json'));
  });
  afterAll(remove);

  it('are listed with their results and pages', () => {
    expect(saved.map(({ kind, result }) => `${kind}: ${result}`)).toEqual([
      'run: passed',
      'study: passed 4/4',
      'study: passed 6/6',
      'study: passed 20/20',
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
  });
});
