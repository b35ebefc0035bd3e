import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { copyLayers } from './image-volume.ts';

test("a write in the kubelet's directory does not change the engine's layer", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-layers-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const layer = join(folder, 'layer');
  mkdirSync(layer);
  writeFileSync(join(layer, 'file'), 'of the image');
  const run = async (program, args) => String(execFileSync(program, args));
  const [copy] = await copyLayers(run, [layer], join(folder, 'volume'));
  expect(readFileSync(join(copy, 'file'), 'utf8')).toBe('of the image');
  writeFileSync(join(copy, 'file'), 'of a pod');
  expect(readFileSync(join(layer, 'file'), 'utf8')).toBe('of the image');
});
