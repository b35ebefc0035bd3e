import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readLabFile } from '@wherry/clusters/home';
import { findExperiment } from '@wherry/clusters/lab';
import { expect, it, onTestFinished } from 'vitest';
import { loadDrill } from './catalog.ts';

const context = { root: join(import.meta.dirname, '../../../..') };

function fileOf(sizeBytes: number): string {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-lab-file-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'own.yaml'), '#'.repeat(sizeBytes));
  return join(folder, 'own.yaml');
}

it('reads a file of 4 MiB whole', () => {
  expect(readLabFile(fileOf(4 << 20))).toHaveLength(4 << 20);
});

it('refuses a larger drill or experiment, and a file without an end', () => {
  const path = fileOf((4 << 20) + 1);
  expect(() => loadDrill(context, path, 0)).toThrow(`${path} is larger than 4 MiB`);
  expect(() => findExperiment(context, path)).toThrow(`${path} is larger than 4 MiB`);
  expect(() => readLabFile('/dev/zero')).toThrow('/dev/zero is larger than 4 MiB');
});
