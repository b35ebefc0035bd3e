import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { packFiles, readArchive, unpackEntry } from './archive.ts';

it('archives are compatible with the system’s tar', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-tar-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const long = 'l'.repeat(150);
  mkdirSync(join(folder, 'from/sub'), { recursive: true });
  const files = { a: 'A'.repeat(1000), empty: '', [`sub/${long}`]: 'long' };
  for (const [path, text] of Object.entries(files)) {
    writeFileSync(join(folder, 'from', path), text);
  }

  writeFileSync(join(folder, 'x.tar'), await buffer(packFiles(join(folder, 'from'), 'x')));
  expect(execFileSync('tar', ['tf', join(folder, 'x.tar')], { encoding: 'utf8' })).toBe(
    `x/\nx/a\nx/empty\nx/sub/\nx/sub/${long}\n`,
  );

  const theirs = execFileSync('tar', ['cf', '-', '-C', folder, 'from']);
  for await (const entry of readArchive(Readable.from([theirs.subarray(0, 700), theirs.subarray(700)]))) {
    expect(await unpackEntry(join(folder, 'to'), entry.header.name, entry)).toBeUndefined();
  }
  for (const [path, text] of Object.entries(files)) {
    expect(readFileSync(join(folder, 'to/from', path), 'utf8')).toBe(text);
  }
});
