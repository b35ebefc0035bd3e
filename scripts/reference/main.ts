// npm run reference: rewrites docs/reference/commands.md, docs/reference/feature-gates.md, tests/SUITES.md, the
// lab's table of waits, and the manual's table of faults.

import { readFile, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { sets } from '../runner/suites.ts';
import { renderSuitesPage, suitesPagePath } from '../runner/suites-page.ts';
import { faultsPagePath, withFaultsTable } from './faults-table.ts';
import { gatesPagePath, renderGatesPage } from './gates-page.ts';
import { referencePath, renderReference } from './render.ts';
import { renderWaitsTable, waitsTablePath } from './waits-table.ts';

const root = resolve(import.meta.dirname, '../..');
await writeFile(join(root, referencePath), await renderReference(root));
await writeFile(join(root, suitesPagePath), renderSuitesPage(sets));
await writeFile(join(root, gatesPagePath), renderGatesPage());
await writeFile(join(root, waitsTablePath), await renderWaitsTable(root));
await writeFile(join(root, faultsPagePath), withFaultsTable(await readFile(join(root, faultsPagePath), 'utf8')));
