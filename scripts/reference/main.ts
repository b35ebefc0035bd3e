// npm run reference: rewrites docs/reference/commands.md, docs/reference/feature-gates.md and tests/SUITES.md.
import { writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { sets } from '../runner/suites.ts';
import { renderSuitesPage, suitesPagePath } from '../runner/suites-page.ts';
import { gatesPagePath, renderGatesPage } from './gates-page.ts';
import { referencePath, renderReference } from './render.ts';

const root = resolve(import.meta.dirname, '../..');
await writeFile(join(root, referencePath), await renderReference(root));
await writeFile(join(root, suitesPagePath), renderSuitesPage(sets));
await writeFile(join(root, gatesPagePath), renderGatesPage());
