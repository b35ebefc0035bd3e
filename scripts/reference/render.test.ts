import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { referencePath, renderReference } from './render.ts';

const root = resolve(import.meta.dirname, '../..');
/** In a fresh checkout the daemons' bundles are built first. */
const TIMEOUT_MS = 180_000;

test(
  'docs/reference/commands.md is current: "npm run reference" rewrites it',
  async () => expect(readFileSync(join(root, referencePath), 'utf8')).toBe(await renderReference(root)),
  TIMEOUT_MS,
);
