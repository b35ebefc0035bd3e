// npm run exercise -- <chapter>: runs the test of that chapter's exercise in .exercises/, after making its copy once.
import { spawnSync } from 'node:child_process';
import { existsSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { repository } from '../../harness/repository.ts';
import { checkArguments, exercises, startExercise } from './copy.ts';

const [wanted, ...more] = process.argv.slice(2);
const exercise = exercises.find((name) => name === wanted || name.startsWith(`${wanted}-`));
if (exercise === undefined || more.length > 0) {
  console.error(`Usage: npm run exercise -- <number>\nThe exercises of docs/learn are: ${exercises.join(', ')}`);
  process.exit(2);
}

const shown = join('.exercises', exercise);
const folder = join(repository, shown);
if (!existsSync(folder)) {
  // A copy that was interrupted must not pass for a whole one.
  const draft = `${folder}.draft`;
  rmSync(draft, { recursive: true, force: true });
  startExercise(exercise, draft);
  renameSync(draft, folder);
}
const { status, error } = spawnSync(process.execPath, checkArguments(exercise), { cwd: folder, stdio: 'inherit' });
if (error !== undefined) {
  throw error;
}
console.log(
  status === 0
    ? `Solved. Compare your answer with tests/lab/exercises/${exercise}/solution.patch.`
    : `Not solved yet. Edit the source in ${shown}/packages, and run this again. To start over, delete ${shown}.`,
);
process.exit(status ?? 1);
