import {
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { lineFor } from '@wherry/clusters/home';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { replaceFiles } from './replace-files.ts';

let root: string;
let said: string[];
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'wherry-replace-'));
  said = [];
});
afterEach(() => rmSync(root, { recursive: true }));

const read = (path) => readFileSync(join(root, path), 'utf8');
const write = (path, text) => writeFileSync(join(root, path), text);
function publish(texts) {
  const files = Object.entries(texts).map(([path, text]) => ({ path, mode: 0o644, content: Buffer.from(text) }));
  return replaceFiles(join(root, 'site'), files, (line) => said.push(line));
}

test('only the unchanged files of the last time go', async () => {
  await publish({ 'index.html': '1', 'docs/old/a': '1', 'docs/edited': '1', 'docs/stale': '1' });
  write('site/docs/handout', 'mine');
  write('site/docs/edited', 'my edit');
  write('site/docs/stale', 'my other edit');
  write('site/docs/new', 'mine too');
  await publish({ 'index.html': '2', 'docs/edited': '2', 'docs/new': '2' });

  const docs = globSync('*', { cwd: join(root, 'site/docs') }).map((name) => [name, read(`site/docs/${name}`)]);
  expect(Object.fromEntries(docs)).toEqual({
    handout: 'mine',
    stale: 'my other edit',
    edited: '2',
    'edited.~1~': 'my edit',
    new: '2',
    'new.~1~': 'mine too',
  });
  expect(read('site/index.html')).toBe('2');
  expect(said).toHaveLength(2);
});

test('neither a link nor a wrong record leads to a file elsewhere', async () => {
  write('outside', '1');
  await publish({ a: '1' });
  rmSync(join(root, 'site/a'));
  symlinkSync('../outside', join(root, 'site/a'));
  write('site/.wherry-files', `${read('site/.wherry-files')}${lineFor('../outside', '1')}\n`);
  await publish({ a: '2' });
  expect([read('outside'), read('site/a')]).toEqual(['1', '2']);
});

test('without a record nothing is removed, and what is replaced is kept in one folder', async () => {
  mkdirSync(join(root, 'site/docs'), { recursive: true });
  write('site/docs/a', '1');
  write('site/docs/b', '1');
  await publish({ 'docs/a': '2' });
  const [copy] = globSync('site/.replaced-*/docs/a', { cwd: root });
  expect([copy, 'site/docs/a', 'site/docs/b'].map(read)).toEqual(['1', '2', '1']);
});

test('a folder with the name of a file is refused before any change', async () => {
  mkdirSync(join(root, 'site/b'), { recursive: true });
  await expect(publish({ a: '1', b: '1' })).rejects.toThrow('site/b, which is not a file');
  expect(existsSync(join(root, 'site/a'))).toBe(false);
});
