import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { repository } from '../../harness/repository.ts';
import { run } from '../../harness/run.ts';
import { applyPatchFile, checkArguments, exercises, startExercise } from './copy.ts';

test.each(exercises)('exercise %s fails an assertion, and passes with its solution', async (exercise) => {
  const folder = join(repository, '.cache/exercise');
  const remove = () => rmSync(folder, { recursive: true, force: true });
  remove();
  onTestFinished(remove);
  mkdirSync(folder, { recursive: true });
  startExercise(exercise, folder);
  const check = () => run(process.execPath, checkArguments(exercise), { cwd: folder, timeoutMs: 240_000 });

  const unsolved = await check();
  expect(unsolved).toMatchObject({ code: 1, stderr: expect.stringContaining('AssertionError') });
  applyPatchFile(exercise, 'solution', folder);
  const solved = await check();
  expect(solved.code, solved.stdout + solved.stderr).toBe(0);
});
