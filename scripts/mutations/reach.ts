// `npm run mutations:reach -- [seed] [trials]`: which code the trials of `lab explore` execute, by V8's block coverage.
// V8 reports no blocks inside a function that never ran, so this counts lines: one is reached if all its branches ran.
import { readFileSync } from 'node:fs';
import { type Profiler, Session } from 'node:inspector/promises';
import { stripTypeScriptTypes } from 'node:module';
import { join } from 'node:path';
import { repository } from '../../tests/harness/repository.ts';
import { areas, filesOf } from './mutations.ts';

const [seed = 1, count = 12] = process.argv.slice(2).map(Number);
const packages = join(repository, 'packages');

/** The lines of code that are inside functions. */
function linesOf(file: string, functions: readonly Profiler.FunctionCoverage[]) {
  // Types become spaces, so the offsets stay.
  const source = stripTypeScriptTypes(readFileSync(join(packages, file), 'utf8'));
  const hasRun = new Array<boolean | undefined>(source.length);
  // The first function is the module, and a range comes before those inside it.
  for (const range of functions.slice(1).flatMap(({ ranges }) => ranges)) {
    hasRun.fill(range.count > 0, range.startOffset, range.endOffset);
  }
  return [...source.matchAll(/.*\n/g)].flatMap(({ 0: text, index: start }, index) => {
    const words = [...text.matchAll(/\w+/g)].flatMap((word) => hasRun[start + word.index] ?? []);
    if (words.length === 0 || /^\s*(\/\/|\/?\*)/.test(text)) {
      return [];
    }
    return { text: `${file}:${index + 1}: ${text.trim()}`, isReached: !words.includes(false) };
  });
}

const session = new Session();
session.connect();
await session.post('Profiler.enable');
await session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
// Only code that is compiled from now on counts its blocks.
const { explore } = await import('@wherry/lab');
const { playWith } = await import('./play.ts');
const { found, trials } = await explore({ seed, play: playWith([]), isOver: (begun) => begun === count });
const { result } = await session.post('Profiler.takePreciseCoverage');

const totals = Object.entries(areas).map(([area, patterns]) => {
  const lines = filesOf(packages, patterns).flatMap((file) =>
    linesOf(file, result.find(({ url }) => url.endsWith(`/packages/${file}`))?.functions ?? []),
  );
  const missed = lines.filter(({ isReached }) => !isReached);
  for (const { text } of missed) {
    console.log(text);
  }
  const reached = lines.length - missed.length;
  return `${area}: ${reached} of ${lines.length} lines, ${Math.round((100 * reached) / lines.length)} %`;
});
console.log(`\n${trials} trials have executed all but the lines above.\n${totals.join('\n')}`);
if (found !== undefined) {
  throw new Error(`Trial ${trials} has failed: ${found.violations[0]?.problem}`);
}
