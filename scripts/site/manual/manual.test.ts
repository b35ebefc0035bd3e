import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { brokenLinks } from './links.ts';
import { manualFiles } from './manual.ts';
import { highlight, withAnchors } from './markup.ts';
import { INDEX, navigation } from './navigation.ts';

test('links lead to pages of the site, and those that do not are found', async () => {
  const root = mkdtempSync(join(tmpdir(), 'wherry-manual-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const sources = {
    'README.md': '# Home\n[a](docs/lab/README.md#two-words) [b](src/a.ts#L2-L3) [c](src/) ![d](docs/d.png) `{{ .x }}`',
    'docs/lab/README.md': '# Lab\n## Two `words`\n[a](../../README.md#home) [b](https://example.com/)',
    'docs/try.md': '# Try\n[a](http://127.0.0.1:8470/#chapter=store)',
    'docs/README.md': '# Index',
    'docs/bad.md': '# Bad\n[a](gone.md) [b](lab/README.md#gone) [c](../src/a.ts#L9) ![d](https://example.com/d.png)',
    'docs/d.png': 'picture',
    'src/a.ts': '// one\nconst two = "<script>";\n',
    'src/b.ts': '',
    'src/kubeconfig': 'secret',
  };
  for (const [path, text] of Object.entries(sources)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  const files = await manualFiles(root, '1');
  for (const path of ['index.html', 'LICENSE.txt', 'THIRD-PARTY-NOTICES.txt']) {
    files.set(path, '');
  }
  for (const part of ['"lab/index.html#two-words"', '"source/src/a.ts.html#L2"', 'src="d.png"', '{{ .x }}']) {
    expect(files.get('docs/about.html')).toContain(part);
  }
  expect(files.get('docs/try.html')).toContain('href="../index.html#chapter=store"');
  expect(files.get('docs/source/src.html')).toContain('<a href="src/b.ts.html">');
  expect(files.get('docs/source/src/a.ts.html')).not.toContain('<script>');
  expect([...files.keys()].join()).not.toContain('kubeconfig');
  expect(brokenLinks(files)).toEqual([
    'docs/bad.html links to gone.html',
    'docs/bad.html links to lab/index.html#gone',
    'docs/bad.html links to source/src/a.ts.html#L9',
    'docs/bad.html loads https://example.com/d.png',
  ]);
});

test("headings get GitHub's anchors", () => {
  const { headings } = withAnchors('<h2>1. A &amp; <code>--b_c</code></h2><h2>Été</h2><h3>Été</h3>');
  expect(headings.map(({ id }) => id)).toEqual(['1-a----b_c', 'été', 'été-1']);
});

test('the sidebar follows the index, and has every page once', () => {
  const index = '# Index\n[r](../README.md)\n## Learn\n[b](b.md#x) [a](a.md)\n## Use\n[a](a.md) [c](c.md)';
  const pages = ['docs/a.md', 'docs/b.md', 'docs/c.md', 'docs/README.md', 'README.md', 'docs/d.md', 'tests/e.md'];
  expect(navigation(index, pages)).toEqual([
    { title: 'Start', pages: ['docs/README.md', 'README.md'] },
    { title: 'Learn', pages: ['docs/b.md', 'docs/a.md'] },
    { title: 'Use', pages: ['docs/c.md'] },
    { title: 'Test suites', pages: ['tests/e.md'] },
    { title: 'More', pages: ['docs/d.md'] },
  ]);
});

test('the index lists every page of docs/', () => {
  const root = join(import.meta.dirname, '../../..');
  const topics = navigation(readFileSync(join(root, INDEX), 'utf8'), globSync('docs/**/*.md', { cwd: root }));
  expect(topics.find(({ title }) => title === 'More')).toBeUndefined();
});

test('in a transcript, commands and long messages are marked, and tables are not', () => {
  const message = 'no node is left '.repeat(4).trim();
  const table = `${'COLUMN   '.repeat(9)}AGE`;
  expect(highlight(`$ get\n${table}\n5s   ${message}\n`, 'console').split('\n')).toEqual([
    '<span class="keyword">$ get</span>',
    table,
    expect.stringMatching(`^5s +<span class="message"> ?${message}</span>$`),
    '',
  ]);
});

test('a comment mark in a string begins no comment', () =>
  expect(highlight("a ' #b' # c", 'sh')).toBe(`a <span class="string">' #b'</span> <span class="comment"># c</span>`));
