// Writes the built part of a release, and the site, into the checkout, where npm packs it with the files that package.json lists.

import { rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { SITE_FOLDER } from '../packages/cli/src/bundles/programs.ts';
import { BUILT_FOLDER, readTree, releaseFiles, writeFiles } from '../packages/cli/src/bundles/release.ts';
import { ensureSite } from '../packages/cli/src/bundles/site.ts';

const root = dirname(import.meta.dirname);
const built = (await releaseFiles(root)).filter(({ path }) => path.startsWith(`${BUILT_FOLDER}/`));
const site = readTree(await ensureSite({ root, node: process.execPath, environment: process.env }), '.');
await rm(join(root, BUILT_FOLDER), { recursive: true, force: true });
await writeFiles(root, built);
await writeFiles(join(root, SITE_FOLDER), site);
