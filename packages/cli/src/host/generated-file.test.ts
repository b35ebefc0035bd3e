import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { removeGenerated, writeGenerated } from './generated-file.ts';

test('every edit is kept in a copy that is named, and no generated version is', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-generated-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'a');
  const said = [];
  const say = (text) => said.push(text.split(' ').at(-1));
  await writeGenerated(path, 'first', 0o600, say);
  await writeGenerated(path, 'second', 0o600, say);
  writeFileSync(path, 'mine');
  await writeGenerated(path, 'second', 0o600, say);
  expect(readFileSync(path, 'utf8')).toBe('second');
  writeFileSync(path, 'mine too');
  await removeGenerated(path, say);
  expect(said.map((copy) => readFileSync(copy, 'utf8'))).toEqual(['mine', 'mine too']);
  expect(readdirSync(folder).sort()).toEqual(['a.~1~', 'a.~2~']);
});
