import { expect, it } from 'vitest';
import { printable } from './daemon-log.ts';

const record = { level: 30, time: '2026-03-04T05:06:07.089Z', component: 'dns', msg: 'é\u009b2J\u202e' };
const lines = [JSON.stringify(record), 'panic: \u001b[2J\u009b'];
const convert = (isText: boolean) => printable(lines, isText).split('\n');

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
