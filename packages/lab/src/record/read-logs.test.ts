import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Rotations, readLines, readLogs } from './read-logs.ts';

test('a log that was rotated or cannot be read is not taken for complete', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-logs-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'dns.jsonl');
  const rotations = new Rotations();
  writeFileSync(path, 'a\n');
  expect([rotations.hasHappened(path), (await readLines(path, 0)).isCut]).toEqual([false, false]);
  expect((await readLines(path, 9)).isCut).toBe(true);

  writeFileSync(`${path}.1`, 'older\n');
  expect([rotations.hasHappened(path), rotations.hasHappened(path)]).toEqual([true, false]);
  const logs = await readLogs([path, join(folder, 'gone')].map((each) => ({ member: 'dns', path: each })));
  expect(logs).toMatchObject([{ isCut: true }, { problem: expect.stringContaining('ENOENT') }]);
});
