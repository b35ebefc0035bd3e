import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { parseFile, readBytes, readText, readTextIfExists } from './read-file.ts';

const folder = mkdtempSync(join(tmpdir(), 'wherry-read-file-'));
afterAll(() => rmSync(folder, { recursive: true }));

const file = join(folder, 'file');
const text = 'ä'.repeat(20_001);
writeFileSync(file, text);

it('reads a file of several chunks up to the limit, and none beyond it', () => {
  expect(readText(file)).toBe(text);
  expect(readBytes(file, 40_002)).toHaveLength(40_002);
  expect(() => readBytes(file, 40_001)).toThrow(`read ${file}: the file has more than 40001 bytes`);
});

it.each([
  ['/dev/zero', 'read /dev/zero: the file has more than 16777216 bytes'],
  [join(folder, 'absent'), `open ${folder}/absent: no such file or directory`],
  [folder, `read ${folder}: is a directory`],
])('names %s in its error', (path, message) => {
  expect(() => readText(path)).toThrow(message);
});

it('takes only a missing file for none', () => {
  expect(readTextIfExists(join(folder, 'absent'))).toBeUndefined();
  expect(() => readTextIfExists(folder)).toThrow('is a directory');
});

it("puts the path before a parser's error", () => {
  expect(() => parseFile(file, JSON.parse)).toThrow(`${file}: Unexpected token`);
});
