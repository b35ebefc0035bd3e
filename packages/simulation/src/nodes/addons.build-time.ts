// Reads the manifests of deploy/addons. A bundle holds only the result: see packages/cli/src/bundles/build-time.ts.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const names = ['dns', 'network', 'local-path', 'metrics-server', 'hollow-nodes'];

export const sources = names.map((name) => join(import.meta.dirname, '../../../../deploy/addons', `${name}.yaml`));

/** A JSON object with the YAML of each add-on, by name. */
export const text = JSON.stringify(
  Object.fromEntries(sources.map((path, index) => [names[index], readFileSync(path, 'utf8')])),
);
