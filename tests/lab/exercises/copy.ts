// An exercise is solved in a copy of the checkout, into which its start.patch may plant a bug.
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { applyPatch, parsePatch } from 'diff';
import { repository } from '../../harness/repository.ts';

export const exercises = readdirSync(import.meta.dirname)
  .filter((name) => /^\d+-/.test(name))
  .sort();

const notCopied = /^(\.git|\.cache|\.exercises|node_modules|lib|wherry-.*\.tgz)$/;

/** Makes `folder` a copy in which the exercise is not solved yet. It shares the checkout's dependencies. */
export function startExercise(exercise, folder) {
  const modules = join(repository, 'node_modules');
  mkdirSync(join(folder, 'node_modules/@wherry'), { recursive: true });
  for (const name of readdirSync(repository).filter((each) => !notCopied.test(each))) {
    cpSync(join(repository, name), join(folder, name), {
      recursive: true,
      filter: (path) => basename(path) !== 'node_modules',
    });
  }
  for (const name of readdirSync(modules).filter((each) => each !== '@wherry' && !each.startsWith('.vite'))) {
    symlinkSync(join(modules, name), join(folder, 'node_modules', name));
  }
  for (const name of readdirSync(join(modules, '@wherry'))) {
    symlinkSync(`../../packages/${name}`, join(folder, 'node_modules/@wherry', name));
  }
  applyPatchFile(exercise, 'start', folder);
}

export function applyPatchFile(exercise, kind, folder) {
  const read = (path) => (existsSync(join(folder, path)) ? readFileSync(join(folder, path), 'utf8') : '');
  for (const [path, text] of patched(exercise, kind, read)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}

/**
 * The new text of each file that a patch changes.
 * @param kind 'start' or 'solution'; an exercise without a planted bug has no start.patch
 */
export function patched(exercise, kind, read) {
  const file = join(import.meta.dirname, exercise, `${kind}.patch`);
  if (kind === 'start' && !existsSync(file)) {
    return [];
  }
  return parsePatch(readFileSync(file, 'utf8')).map((patch) => {
    const path = patch.newFileName.replace(/^b\//, '');
    const text = applyPatch(read(path), patch);
    if (text === false) {
      throw new Error(`Cannot apply ${exercise}/${kind}.patch: ${path} has changed`);
    }
    return [path, text];
  });
}

/** The arguments of Node.js that run an exercise's test, in its copy. */
export const checkArguments = (exercise) => [
  'node_modules/vitest/vitest.mjs',
  'run',
  '--config',
  'tests/lab/exercises/check.config.ts',
  `tests/lab/exercises/${exercise}/`,
];
