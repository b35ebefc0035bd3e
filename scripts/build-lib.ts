// Writes the built part of a release into the checkout, where npm packs it with the files that package.json lists.
import { rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { builtFolder, releaseFiles, writeFiles } from '../packages/cli/src/bundles/release.ts';

const root = dirname(import.meta.dirname);
const built = (await releaseFiles(root)).filter(({ path }) => path.startsWith(`${builtFolder}/`));
await rm(join(root, builtFolder), { recursive: true, force: true });
await writeFiles(root, built);
