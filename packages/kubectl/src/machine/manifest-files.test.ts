import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { readManifests } from './manifest-files.ts';

describe('readManifests', () => {
  it('reads a folder in the order of kubectl, with linked files and without linked folders', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'wherry-manifests-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const manifest = (name) => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`;
    mkdirSync(join(folder, 'a'));
    writeFileSync(join(folder, 'a', 'z.yaml'), manifest('nested'));
    writeFileSync(join(folder, 'a-b.yaml'), `\uFEFF${manifest('utf-16')}`, 'utf16le');
    writeFileSync(join(folder, 'target.txt'), manifest('linked'));
    symlinkSync('target.txt', join(folder, 'link.yml'));
    symlinkSync('.', join(folder, 'loop'));
    const names = async (recursive) =>
      (await readManifests([folder], recursive)).map(({ object }) => object.metadata.name);
    expect(await names(true)).toEqual(['nested', 'utf-16', 'linked']);
    expect(await names(false)).toEqual(['utf-16', 'linked']);
  });
});
