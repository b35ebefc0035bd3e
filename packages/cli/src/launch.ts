// The entry point of `./wherry` in a checkout: rebuilds the CLI's bundle if its sources changed, then runs it.
import { type Bundle, ensureBundle } from './bundles/bundles.ts';

const { resolve } = process.getBuiltinModule('node:path');
const { pathToFileURL } = process.getBuiltinModule('node:url');

const root = resolve(import.meta.dirname, '../../..');
const bundle = await build();
if (bundle !== undefined) {
  await import(pathToFileURL(bundle.file).href);
}

/** @returns undefined if the sources do not compile */
async function build(): Promise<Bundle | undefined> {
  try {
    return await ensureBundle(root, 'cli', 'packages/cli/src/main.ts');
  } catch (error) {
    if (!(error instanceof Error)) {
      throw error;
    }
    process.stderr.write(`wherry: Cannot compile the command line: ${error.message}\n`);
    process.exitCode = 1;
    return undefined;
  }
}
