import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { showLink } from './run-console.ts';

test("the console's token reaches the browser in a private file, and not in its arguments", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-browser-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const BROWSER = join(folder, 'browser');
  writeFileSync(BROWSER, '#!/bin/sh\nprintf %s "$*" >"$0.new"; /bin/mv "$0.new" "$0.arguments"\n', { mode: 0o755 });
  const link = 'http://127.0.0.1:1/0123456789abcdef/';
  await showLink({ environment: { BROWSER } }, link);
  const page = await vi.waitFor(() => readFileSync(`${BROWSER}.arguments`, 'utf8'), { timeout: 30_000 });
  expect(page).not.toContain('0123456789abcdef');
  onTestFinished(() => rmSync(dirname(page), { recursive: true }));
  expect(readFileSync(page, 'utf8')).toContain(`url=${link}`);
  expect(statSync(page).mode & 0o077).toBe(0);
});
