// npm run reference: rewrites docs/reference/commands.md.
import { writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { referencePath, renderReference } from './render.ts';

const root = resolve(import.meta.dirname, '../..');
await writeFile(join(root, referencePath), await renderReference(root));
