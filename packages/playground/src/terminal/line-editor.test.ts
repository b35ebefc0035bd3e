import { expect, test } from 'vitest';
import { afterEnter, completed, emptyLine, keysOf, press, printable } from './line-editor.ts';

const LEFT = '\x1b[D';
const UP = '\x1b[A';
const DOWN = '\x1b[B';
const typed = (data, history = []) => keysOf(data).reduce(press, emptyLine(history));
const shown = ({ text, cursor }) => `${text.slice(0, cursor)}|${text.slice(cursor)}`;

test.each([
  [`get pds${LEFT}${LEFT}o`, 'get po|ds'],
  ['a😀\x7f', 'a|'],
  ['get pods  \x17', 'get |'],
  ['get pods\x1bb\x0b\x01\x1b[3~', '|et '],
  ['a\x1b[15~\x07b', 'ab|'],
  [`new${UP}${UP}${UP}`, 'first|'],
  [`new${UP}${DOWN}${DOWN}`, 'new|'],
])('keys %j', (data, expected) => {
  expect(shown(typed(data, ['first', 'second']))).toBe(expected);
});

test('the history has no empty or repeated line', () => {
  const lines = ['a', 'a', ' ', 'b'];
  expect(lines.reduce((line, text) => afterEnter(press(line, text)), emptyLine([])).history).toEqual(['a', 'b']);
});

test.each([
  ['get po', ['pods'], 'get pods |'],
  ['get po', ['pods', 'podtemplates'], 'get pod|'],
  ['why dep', ['deployments/'], 'why deployments/|'],
  ['get x', [], 'get x|'],
])('completion of %j', (text, candidates, expected) => {
  expect(shown(completed(typed(text), candidates))).toBe(expected);
});

test('output cannot command the terminal', () => {
  expect(printable('a\tb\r\n\x1b]8;;x\x07\x9b2J\r')).toBe('a\tb\n\ufffd]8;;x\ufffd\ufffd2J\ufffd');
});
