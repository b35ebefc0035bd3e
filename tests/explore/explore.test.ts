import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { explore } from '@wherry/lab';
import { bugs } from '@wherry/presets';
import { expect, onTestFinished, test } from 'vitest';
import { repository } from '../harness/repository.ts';
import { run } from '../harness/run.ts';
import { plantedBugs } from './planted-bugs.ts';
import { play } from './play.ts';

const timeoutMs = 800_000;
const search = (trialsMax, ...names) =>
  explore({
    seed: 1,
    play: (experiment, seed) => play(experiment, seed, names),
    isOver: (trials) => trials === trialsMax,
  });

test('nothing is found without a bug', async () => {
  const { found } = await search(12);
  expect(found?.violations, found?.text).toBeUndefined();
});

test.each(bugs)('--bug $name is found', async ({ name }) => {
  expect((await search(6, name)).found?.violations).not.toBeUndefined();
});

test.each(plantedBugs.map((bug, index) => ({ ...bug, index })))('it shows that $name', async ({ index }) => {
  const { code, stdout, stderr } = await run(
    process.execPath,
    [join(import.meta.dirname, 'search.ts'), String(index)],
    { timeoutMs },
  );
  expect(code, stderr).toBe(0);
  expect(JSON.parse(stdout).found).not.toEqual([]);
});

test('the printed command replays the shrunk failure, event for event', async () => {
  const home = mkdtempSync(join(tmpdir(), 'explore-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const json = async (command) => {
    const { code, stdout, stderr } = await run('sh', ['-c', `./${command} -o json`], {
      cwd: repository,
      environment: { WHERRY_HOME: home },
      timeoutMs,
    });
    expect(code, stderr).toBe(2);
    return JSON.parse(stdout);
  };
  const found = await json('wherry lab explore --bug commit-without-quorum --seed 1 --for 10m');
  expect(found.steps).toBeLessThan(15);
  const { trace, invariants } = await json(found.command);
  expect(trace).toBe(found.trace);
  expect(invariants.find(({ id }) => id === found.violations[0].invariant).verdict).toBe('violated');
});
