// Plants the bug with this index, and prints what its experiment or `explore` finds, as JSON.
import { readFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { plantedBugs } from './planted-bugs.ts';

const TRIALS_MAX = 6;
const { file, edit, experiment } = plantedBugs[Number(process.argv[2])];

registerHooks({
  load(url, context, next) {
    const loaded = next(url, context);
    if (!url.endsWith(`/packages/${file}`)) return loaded;
    const source = String(loaded.source);
    if (!source.includes(edit[0])) throw new Error(`${file} no longer has "${edit[0]}"`);
    return { ...loaded, source: source.replace(edit[0], edit[1]) };
  },
});
const { explore, readExperiment } = await import('@wherry/lab');
const { play } = await import('./play.ts');

if (experiment === undefined) {
  const { found, trials } = await explore({ seed: 1, play, isOver: (trials) => trials === TRIALS_MAX });
  console.log(
    JSON.stringify({
      trials,
      found: found?.violations.map(({ invariant, problem }) => `${invariant}: ${problem}`) ?? [],
    }),
  );
} else {
  const text = readFileSync(new URL(`../../packages/lab/experiments/${experiment}.yaml`, import.meta.url), 'utf8');
  const { invariants, steps } = await play(readExperiment(experiment, text), 1);
  const found = [
    ...invariants.flatMap(({ id, problems }) => problems.slice(0, 1).map((problem) => `${id}: ${problem}`)),
    ...steps.flatMap(({ what, problem }) => (problem === undefined ? [] : `${what}: ${problem}`)),
  ];
  console.log(JSON.stringify({ found }));
}
