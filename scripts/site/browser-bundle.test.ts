import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { expect, onTestFinished, test } from 'vitest';
import { browserBundle } from './browser-bundle.ts';

function bundle(main) {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-browser-bundle-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'main.js'), main);
  writeFileSync(join(folder, 'imports.js'), "import { rm } from 'node:fs'; export const remove = () => rm();");
  writeFileSync(join(folder, 'requires.js'), "module.exports = require('os');");
  return browserBundle('main', join(folder, 'main.js'), '1+abc');
}

test.each([
  ["import('./imports.js')", /node:fs is imported by .*imports\.js/],
  ["import './requires.js'", /os is imported by .*requires\.js/],
])('%s fails the build', (main, message) => expect(bundle(main)).rejects.toThrow(message));

test('unused code may import modules of Node.js, and is left out', async () => {
  const { files } = await bundle(
    "import './imports.js'; const unused = () => import('./requires.js'); f(WHERRY_VERSION)",
  );
  expect([...files.values()].map((bytes) => Buffer.from(bytes)).join('')).toContain('f("1+abc")');
});

test('"using" works where Symbol has no dispose, as in Safari', async () => {
  const { files } = await bundle('{ using resource = { [Symbol.dispose]: onDispose }; }');
  const calls = [];
  const olderSymbol = Object.assign((name) => Symbol(name), { for: Symbol.for });
  runInNewContext(String(Buffer.from(files.get('main.js'))), { Symbol: olderSymbol, onDispose: () => calls.push(1) });
  expect(calls).toEqual([1]);
});
