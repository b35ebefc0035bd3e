import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { configContents } from './config-files.ts';

test("a kubelet's drop-ins count towards its digest, and a missing file is left to the kubelet", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'drop-ins-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, '10.conf'), 'maxPods: 5');
  writeFileSync(join(folder, 'notes.txt'), 'not read');
  const flags = [`--config=${folder}/missing.yaml`, `--config-dir=${folder}`];
  expect(await configContents({ kind: 'kubelet', flags })).toEqual([join(folder, '10.conf'), 'maxPods: 5']);
});
