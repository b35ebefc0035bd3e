import { expect, it } from 'vitest';
import { logConverter } from './log-text.ts';

const record = { level: 30, time: '2026-03-04T05:06:07.089Z', component: 'dns', msg: 'é\u009b2J\u202e' };
const log = Buffer.from(`${JSON.stringify(record)}\npanic: \u001b[2J\u009b\n`);

/** Byte by byte, so that every character is split. */
function convert(isText: boolean): readonly string[] {
  const converter = logConverter(isText);
  return [...log]
    .map((byte) => converter(Buffer.of(byte)))
    .join('')
    .split('\n');
}

it('escapes the JSON of a log without changing its value, and the lines that are not JSON', () => {
  const [json, other] = convert(false);
  expect(json).toContain('"é\\u009b2J\\u202e"');
  expect(JSON.parse(json)).toEqual(record);
  expect(other).toBe('panic: ^[[2J\\u009b');
});

it('escapes both as text', () => {
  expect(convert(true)).toEqual([
    'I0304 05:06:07.089000       0 dns:0] "é\\u009b2J\\u202e"',
    'panic: ^[[2J\\u009b',
    '',
  ]);
});
