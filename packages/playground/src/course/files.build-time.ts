// Reads the lab's experiments. A bundle holds only the result: see packages/cli/src/bundles/build-time.ts.
import { numberedFiles } from './numbered-files.ts';

const experiments = numberedFiles('packages/lab/experiments');

export const sources = experiments.map(({ path }) => path);

/** A JSON object with the YAML of each file, by name. */
export const text = JSON.stringify(Object.fromEntries(experiments.map(({ name, text }) => [name, text])));
