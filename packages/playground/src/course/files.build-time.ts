// Reads the lab's experiments and challenges. A bundle holds only the result: see packages/cli/src/bundles/build-time.ts.
import { type NumberedFile, numberedFiles } from './numbered-files.ts';

const experiments = numberedFiles('packages/lab/experiments');
const challenges = numberedFiles('docs/learn/course/challenges');
const byName = (files: readonly NumberedFile[]) => Object.fromEntries(files.map(({ name, text }) => [name, text]));

export const sources = [...experiments, ...challenges].map(({ path }) => path);

/** A JSON object with the YAML of each file, by kind and name. */
export const text = JSON.stringify({ experiment: byName(experiments), challenge: byName(challenges) });
