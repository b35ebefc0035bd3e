import { appendFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { systemClock } from '@wherry/daemon';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readLog } from './log-reader.ts';
import { removeLog, rotateLog } from './log-rotation.ts';

let folder: string;
let path: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'wherry-cri-log-'));
  path = join(folder, '0.log');
});
afterEach(() => rmSync(folder, { recursive: true }));

const log = `2025-01-01T00:00:01.5Z stdout F one
damaged
2025-01-01T00:00:02+00:00 stderr P tw
2025-01-01T00:00:03Z stderr F o \xe9
2025-01-01T01:00:04.000000001+01:00 stdout F${' '}
2025-01-01T00:00:05Z stdout F not yet whole`;

it.each([
  [{}, 'one\ntwo \xe9\n\n'],
  [{ tailLines: 0 }, ''],
  [{ tailLines: 2 }, 'o \xe9\n\n'],
  [{ tailLines: 99, sinceMs: Date.parse('2025-01-01T00:00:02Z') }, 'two \xe9\n\n'],
  [{ follow: true }, 'one\ntwo \xe9\n\n'],
  [
    { timestamps: true },
    '2025-01-01T00:00:01.500000000Z one\n2025-01-01T00:00:02.000000000Z two \xe9\n2025-01-01T01:00:04.000000001+01:00 \n',
  ],
])('reads a log with %j', async (options, text) => {
  writeFileSync(path, log, 'latin1');
  const read = await readLog(
    { path, isRunning: () => false, clock: systemClock },
    options,
    new AbortController().signal,
  );
  expect((await buffer(read)).toString('latin1')).toBe(text);
});

it('keeps the newest files, compresses all but the last, and puts a log back that cannot be reopened', async () => {
  const limits = { bytesMax: 2, filesMax: 3 };
  for (const [second, text] of ['aa', 'bb', 'cc', 'd'].entries()) {
    writeFileSync(path, text);
    await rotateLog(path, limits, second * 1000, async () => writeFileSync(path, ''));
  }
  expect(readdirSync(folder)).toEqual(['0.log', '0.log.19700101-000001.gz', '0.log.19700101-000002']);
  expect(String(gunzipSync(readFileSync(`${path}.19700101-000001.gz`)))).toBe('bb');
  writeFileSync(path, 'last');
  await expect(rotateLog(path, limits, 9000, () => Promise.reject(new Error('exited')))).rejects.toThrow('exited');
  expect(readFileSync(path, 'utf8')).toBe('last');
  await removeLog(path);
  expect(readdirSync(folder)).toEqual([]);
});

const line = (text) => `2025-01-01T00:00:01Z stdout F ${text}\n`;
const rotate = (nowMs, reopen = async () => writeFileSync(path, '')) =>
  rotateLog(path, { bytesMax: 1, filesMax: 9 }, nowMs, reopen);
const read = (options) =>
  readLog({ path, isRunning: () => false, clock: systemClock }, options, new AbortController().signal);

it('keeps the files of one second in order, and those after the clock was set back', async () => {
  for (const nowMs of [59_000, 59_500, 0]) {
    writeFileSync(path, `${nowMs}`);
    await rotate(nowMs);
  }
  expect(readdirSync(folder)).toEqual([
    '0.log',
    '0.log.19700101-000059.gz',
    '0.log.19700101-000100.gz',
    '0.log.19700101-000101',
  ]);
  expect(String(gunzipSync(readFileSync(`${path}.19700101-000100.gz`)))).toBe('59500');
});

it('keeps the new file of a runtime whose answer was lost', async () => {
  writeFileSync(path, 'old');
  const reopen = async () => {
    writeFileSync(path, 'new');
    throw new Error('timeout');
  };
  await expect(rotate(0, reopen)).rejects.toThrow('timeout');
  expect(readdirSync(folder).map((name) => readFileSync(join(folder, name), 'utf8'))).toEqual(['new', 'old']);
});

it('reads a log that was renamed and not reopened', async () => {
  expect(String(await buffer(await read({})))).toBe('');
  writeFileSync(path, line('a'));
  await rotate(0, async () => undefined);
  expect(String(await buffer(await read({})))).toBe('a\n');
});

it('follows through all files that were rotated while the client did not read', async () => {
  writeFileSync(path, line('before'));
  await rotate(0);
  // More than the stream reads ahead.
  writeFileSync(path, line('x'.repeat(10_000)).repeat(100));
  let text = '';
  for await (const chunk of await read({ follow: true })) {
    for (const next of text === '' ? ['a', 'b', 'c'] : []) {
      await rotate(0);
      appendFileSync(path, line(next));
    }
    text += chunk;
  }
  expect(text.replace(/x+/g, 'x')).toBe(`${'x\n'.repeat(100)}a\nb\nc\n`);
});

it('neither compresses nor deletes other files whose names begin like the log’s', async () => {
  const others = ['0.log.1.gz', '0.log.incident', '0.log.saved.tmp'];
  for (const name of [...others, '0.log']) {
    writeFileSync(join(folder, name), 'text');
  }
  await rotateLog(path, { bytesMax: 1, filesMax: 2 }, 0, async () => writeFileSync(path, ''));
  await removeLog(path);
  expect(readdirSync(folder)).toEqual(others);
});
