import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readLogs } from '../record/daemon-log.ts';
import { LogFiles } from './log-files.ts';

function logWith(text: string) {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-logs-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'dns.jsonl');
  writeFileSync(path, text);
  return { folder, path, log: new LogFiles().open({ member: 'dns', path }) };
}

test('a log that was rotated or cannot be read is not taken for complete', async () => {
  const { folder, path, log } = logWith('a\n');
  expect(await log.read(0)).toEqual({ lines: ['a'], next: 2, isCut: false });
  expect((await log.read(9)).isCut).toBe(true);

  writeFileSync(`${path}.1`, 'older\n');
  expect(await log.read(2)).toEqual({ lines: ['a'], next: 2, isCut: true });
  expect(await log.read(2)).toEqual({ lines: [], next: 2, isCut: false });
  const gone = new LogFiles().open({ member: 'dns', path: join(folder, 'gone') });
  expect(await readLogs([log, gone])).toMatchObject([{ isCut: true }, { problem: expect.stringContaining('ENOENT') }]);
});

test('all of a log is its rotated files, the oldest first, and then itself', async () => {
  const { folder, path, log } = logWith('new\n');
  writeFileSync(`${path}.1`, 'old\n');
  const files = {
    'a.audit.log': '3',
    'a.audit-2027-01-02T00-00-00.000.log': '2',
    'a.audit-2027-01-01T00-00-00.000.log': '1',
  };
  for (const [name, line] of Object.entries(files)) {
    writeFileSync(join(folder, name), `${line}\n`);
  }
  const audit = new LogFiles().open({ member: 'a', path: join(folder, 'a.audit.log'), isAudit: true });
  expect((await readLogs([log, audit])).map(({ lines }) => lines)).toEqual([
    ['old', 'new'],
    ['1', '2', '3'],
  ]);
});

test('the tail has complete lines only, and reading goes on after it', async () => {
  const { path, log } = logWith('a\nb\nc\nd');
  expect((await log.tail(0)).lines).toEqual([]);
  expect((await log.tail(9)).lines).toEqual(['a', 'b', 'c']);
  const { lines, next } = await log.tail(2);
  expect(lines).toEqual(['b', 'c']);
  appendFileSync(path, 'e\n');
  expect((await log.read(next)).lines).toEqual(['de']);
});
