import { expect, it } from 'vitest';
import { parseLine } from './parse-line.ts';

// The words are those that dash gives.
it.each([
  [`a  'b c'"d e"f`, ['a', 'b cd ef']],
  [String.raw`a b\ c \' "\"\\\$\n" '\'`, ['a', 'b c', "'", String.raw`"\$\n`, '\\']],
  [`a '' ""`, ['a', '', '']],
  ['a b#c # d; e', ['a', 'b#c']],
  ['a b\\\nc \\\n d', ['a', 'bc', 'd']],
  [`a '$b | ; &&' "^x$" y$ {.items[*]}`, ['a', '$b | ; &&', '^x$', 'y$', '{.items[*]}']],
])('splits %s', (line, words) => expect(parseLine(line)).toEqual([[[words]]]));

it('groups pipelines and lists', () => {
  expect(parseLine('a|b c&&d;e\n\nf |\n g;')).toEqual([[[['a'], ['b', 'c']], [['d']]], [[['e']]], [[['f'], ['g']]]]);
  expect(parseLine('  # nothing')).toEqual([]);
});

it.each([
  ["a 'b", "The quote ' is not closed"],
  ['a "b\\"', 'The quote " is not closed'],
  ['a \\', 'ends with a backslash'],
  ['a $(b)', 'substitutes no commands'],
  ['a "x$B"', 'has no variables'],
  ['a `b`', 'substitutes no commands'],
  ['a > b', 'no redirections'],
  ['a <<EOF', 'no redirections'],
  ['a || b', 'has no "||"'],
  ['a &', 'in the background'],
  ['(a)', 'no subshells'],
  ['; a', 'missing before ";"'],
  ['a &&', 'missing at the end'],
  ['a | | b', 'missing before "|"'],
])('refuses %s', (line, message) => expect(() => parseLine(line)).toThrow(message));
