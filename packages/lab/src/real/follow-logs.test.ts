import { appendFile, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { systemClock } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { followLogs } from '../record/follow-logs.ts';
import { LogFiles } from './log-files.ts';

const line = (msg: string, second: number) =>
  `${JSON.stringify({ time: `2026-01-01T12:00:0${second}Z`, level: 30, msg })}\n`;

test('followLogs yields new lines of all logs in time order, waits for partial lines, and tells of lost ones', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-follow-'));
  const one = join(folder, 'one');
  const other = join(folder, 'other');
  await writeFile(one, line('before', 0));
  await writeFile(other, '');
  const following = Promise.withResolvers<void>();
  const files = new LogFiles();
  let looks = 0;
  const logs = async () => {
    // By the second poll it has recorded the end of each log.
    if (++looks === 2) {
      following.resolve();
    }
    return [one, other].map((path) => files.open({ member: path.slice(folder.length + 1), path }));
  };
  const stop = new AbortController();
  const gaps = [];
  const events = followLogs(logs, {
    clock: systemClock,
    signal: stop.signal,
    backLines: 1,
    onGap: (...gap) => gaps.push(gap.join(': ')),
  });
  expect((await events.next()).value).toMatchObject({ text: 'before' });
  const next = events.next();
  const half = line('third', 3);
  await following.promise;
  await appendFile(one, line('second', 2) + half.slice(0, 10));
  await appendFile(other, line('first', 1));
  const told = [(await next).value, (await events.next()).value];
  expect(told.map((event) => event?.text).sort()).toEqual(['first', 'second']);
  await appendFile(one, half.slice(10));
  expect((await events.next()).value).toMatchObject({ lane: 'one', text: 'third' });
  await writeFile(one, line('anew', 4));
  expect((await events.next()).value).toMatchObject({ text: 'anew' });
  expect(gaps).toEqual(['one: only the end of its log was read', 'one: its log has dropped older lines']);
  stop.abort();
  expect((await events.next()).done).toBe(true);
  await rm(folder, { recursive: true });
});
