// Reads the manifests of examples/. A bundle holds only the result.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const names = ['echo.yaml', 'experiment.yaml', 'notes.yaml'];

export const sources = names.map((name) => join(import.meta.dirname, '../../../../examples', name));

/** A JSON object with the text of each file, by name. The lines on how to use it on a real cluster are left out. */
export const text = JSON.stringify(
  Object.fromEntries(
    sources.map((path, index) => [names[index], readFileSync(path, 'utf8').replace(/^# {3}.*\n/gm, '')]),
  ),
);
