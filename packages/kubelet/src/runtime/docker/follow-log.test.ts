import { appendFileSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { systemClock } from '@wherry/daemon';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { entry } from '../../testing/engine-entry.ts';
import { readLogs } from './logs.ts';

let dataRoot: string;
let path: string;
beforeEach(() => {
  dataRoot = mkdtempSync(join(tmpdir(), 'wherry-follow-'));
  path = join(dataRoot, 'containers/c/local-logs/container.log');
  mkdirSync(dirname(path), { recursive: true });
});
afterEach(() => rmSync(dataRoot, { recursive: true }));

const write = (suffix, ...entries) => appendFileSync(path + suffix, Buffer.concat(entries));

async function follow(options, isRunning = async () => false, signal = new AbortController().signal) {
  const parts = { dataRoot, isRunning, clock: systemClock };
  const log = await readLogs(parts, { Id: 'c' }, { ...options, follow: true }, signal);
  return (await buffer(log)).toString('latin1');
}

it.each([
  [{}, 'a\xff\r\nlong\nend'],
  [{ tailLines: 0 }, ''],
  [{ tailLines: 2 }, 'ng\nend'],
  [{ tailLines: 3 }, 'long\nend'],
  [{ tailLines: 99, sinceMs: Date.UTC(2026, 0) + 2000 }, 'long\nend'],
  [{ tailLines: 3, timestamps: true }, '2026-01-01T00:00:02.000000000Z long\n2026-01-01T00:00:03.000000000Z end'],
])('follows the engine’s files with %j', async (options, text) => {
  write('.1', entry(1e9, 'a\xff\r'), entry(2e9, 'lo', 'stdout', 'more'));
  write('', entry(2e9, 'ng', 'stdout', 'last'), entry(3e9, 'end', 'stderr', 'more'));
  expect(await follow(options)).toBe(text);
});

it('has all of a burst over several files, after which the container exits', async () => {
  write('', entry(1, 'a'));
  const writeAndExit = async () => {
    write('', entry(2, 'b'));
    renameSync(path, `${path}.2`);
    write('.1', entry(3, 'c'));
    write('', entry(4, 'd'));
    return false;
  };
  expect(await follow({}, writeAndExit)).toBe('a\nb\nc\nd\n');
});

it('ends when the client leaves', async () => {
  write('', entry(1, 'a'));
  const client = new AbortController();
  const leave = async () => {
    client.abort();
    return true;
  };
  expect(await follow({}, leave, client.signal)).toBe('a\n');
});
