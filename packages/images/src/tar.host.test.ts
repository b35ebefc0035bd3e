import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { type LayerEntry, tarPieces } from './tar.ts';

test('tarPieces is read by tar, with parents, links and modes', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-images-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const entries: LayerEntry[] = [
    { kind: 'file', path: 'usr/bin/tool', mode: 0o755, content: [Buffer.from('to'), Buffer.from('ol')] },
    { kind: 'link', path: 'bin', target: 'usr/bin' },
  ];
  await writeFile(join(folder, 'a.tar'), Buffer.concat(await tarPieces(entries)));
  const listing = execFileSync('tar', ['-tvf', 'a.tar'], { cwd: folder, encoding: 'utf8' }).trim().split('\n');
  // GNU's and BSD's tar show different columns between the mode and the name.
  expect(listing.map((line) => `${line.slice(0, 10)} ${/ (\S+(?: -> \S+)?)$/.exec(line)?.[1]}`)).toEqual([
    'drwxr-xr-x usr/',
    'drwxr-xr-x usr/bin/',
    '-rwxr-xr-x usr/bin/tool',
    'lrwxrwxrwx bin -> usr/bin',
  ]);
  expect(execFileSync('tar', ['-xOf', 'a.tar', 'usr/bin/tool'], { cwd: folder, encoding: 'utf8' })).toBe('tool');
});

test('tarPieces keeps a path of more than 100 bytes, and copies no content', async () => {
  const path = 'x'.repeat(101);
  const content = Buffer.alloc(1000, 1);
  const pieces = await tarPieces([{ kind: 'file', path, mode: 0o644, content }]);
  expect(execFileSync('tar', ['-tf', '-'], { input: Buffer.concat(pieces), encoding: 'utf8' })).toBe(`${path}\n`);
  expect(pieces.some((piece) => piece === content)).toBe(true);
});
