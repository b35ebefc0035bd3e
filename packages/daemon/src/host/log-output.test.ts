import fs, {
  closeSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
} from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { VirtualClock } from '../clock/virtual-clock.ts';
import { LOG_BYTES_MAX, LogOutput } from './log-output.ts';

let [folder, path, descriptor, output, clock] = [];
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'wherry-log-'));
  path = join(folder, 'log');
  descriptor = openSync(path, 'a');
  clock = new VirtualClock();
  const report = ({ lostLines }, message) => output.write(`${message} ${lostLines ?? ''}\n`);
  output = new LogOutput(descriptor, path, report, clock);
});
afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
  closeSync(descriptor);
  rmSync(folder, { recursive: true, force: true });
});

/** The next calls of writeSync write so many bytes, or fail with that code. */
function nextWrites(...outcomes) {
  const { writeSync } = fs;
  const spy = vi.spyOn(fs, 'writeSync');
  for (const outcome of outcomes) {
    spy.mockImplementationOnce((file, bytes, offset) => {
      if (typeof outcome === 'number') {
        return writeSync(file, bytes, offset, outcome);
      }
      throw Object.assign(new Error(outcome), { code: outcome });
    });
  }
  syncBuiltinESMExports();
}

test('lines that a full disk refuses are counted, and the next one begins a line', () => {
  nextWrites(2, 'ENOSPC', 'EIO');
  for (const line of ['first', 'second', 'third', 'fourth']) {
    output.write(`${line}\n`);
  }
  expect(readFileSync(path, 'utf8')).toBe('fi\nthird\nlog lines could not be written 2\nfourth\n');
});

test('a full pipe loses nothing', () => {
  nextWrites(2, 'EAGAIN');
  output.write('first\n');
  expect(readFileSync(path, 'utf8')).toBe('first\n');
});

test('a log at its limit is rotated, and the same descriptor goes on', () => {
  truncateSync(path, LOG_BYTES_MAX - 1);
  output.write('last\n');
  output.write('first\n');
  expect([statSync(`${path}.1`).size, readFileSync(path, 'utf8')]).toEqual([LOG_BYTES_MAX + 4, 'first\n']);
});

test('a log that was removed continues in a new file, once its folder exists', async () => {
  rmSync(folder, { recursive: true });
  await clock.advance(1000);
  output.write('first\n');
  mkdirSync(folder);
  await clock.advance(1000);
  output.write('second\n');
  expect(readFileSync(path, 'utf8')).toBe('the log was removed or renamed, and continues in this file \nsecond\n');
});

test('a log that was renamed is not truncated at the limit', () => {
  truncateSync(path, LOG_BYTES_MAX);
  renameSync(path, `${path}.kept`);
  output.write('first\n');
  expect(statSync(`${path}.kept`).size).toBe(LOG_BYTES_MAX);
  expect(readFileSync(path, 'utf8')).toMatch(/\nfirst\n$/);
});

test('the limit holds when no copy can be made', () => {
  mkdirSync(`${path}.1`);
  truncateSync(path, LOG_BYTES_MAX);
  output.write('first\n');
  expect(readFileSync(path, 'utf8')).toBe('the older lines of this log could not be kept \nfirst\n');
});
