import { expect, it, onTestFinished, vi } from 'vitest';
import { Outline } from '../describers/outline.ts';
import { alignColumns } from '../printers/columns.ts';
import { escapeControls } from './escape.ts';
import { processTerminal } from './terminal.ts';

it('escapes every control character but tab and line feed', () => {
  expect(escapeControls('\x1b[2J\r\x07\x08\x7f\x9b\té\n')).toBe('^[[2J\\r\\u0007\\u0008\\u007f\\u009b\té\n');
});

it('escapes what reverses text, and leaves text from right to left and joined emoji alone', () => {
  expect(escapeControls('a\u202e\u2067\u200f\u2028')).toBe('a\\u202e\\u2067\\u200f\\u2028');
  const text = 'שלום \u{1f469}\u200d\u{1f4bb}';
  expect(escapeControls(text)).toBe(text);
});

it('leaves the value of JSON as it is', () => {
  const value = '\x1b\r\x7f\x9b\u202e';
  expect(JSON.parse(escapeControls(JSON.stringify(value)))).toBe(value);
});

it('escapes cells before their columns are aligned', () => {
  expect(
    alignColumns([
      ['abc\x1b', 'x'],
      ['a', 'y'],
    ]),
  ).toEqual(['abc^[   x', 'a       y']);
  expect(new Outline().field('A\x1b', '\r').field('B', 1).text()).toBe('A^[:  \\r\nB:    1\n');
});

it('escapes lines of results and errors, and leaves bytes alone', async () => {
  const written = [];
  onTestFinished(() => vi.restoreAllMocks());
  for (const stream of [process.stdout, process.stderr]) {
    vi.spyOn(stream, 'write').mockImplementation((chunk, done) => written.push(String(chunk)) && done?.());
  }
  const terminal = processTerminal();
  terminal.out('\x1b');
  terminal.err('\x1b');
  terminal.out('\x1b', 31);
  await terminal.write(Buffer.from('\x1b'));
  expect(written).toEqual(['^[\n', '^[\n', '\x1b[31m^[\x1b[0m\n', '\x1b']);
});
