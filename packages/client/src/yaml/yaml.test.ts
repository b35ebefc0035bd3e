// The values are those that kubectl 1.34.3 gives for the same text.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { toYaml12 } from './dialect.ts';
import { readDocuments } from './documents.ts';
import { readYaml, YamlError } from './yaml.ts';

describe('readYaml', () => {
  it.each([
    ['0644', 420],
    ['0o644', 420],
    ['0x1A', 26],
    ['-0b11', -3],
    ['1_000', 1000],
    ['.5_0', 0.5],
    ['1e3', 1000],
    ['1e999', '1e999'],
    ['yes', true],
    ['Off', false],
    ['yEs', 'yEs'],
    ['"0644"', '0644'],
    ['22:22', '22:22'],
    ['2024-01-01', '2024-01-01'],
    ['089', 89],
    ['~', null],
    ['', null],
    ['9223372036854775807', 9223372036854775807n],
    ['-9223372036854775808', -9223372036854775808n],
    ['!!str 123', '123'],
    ['!!str', ''],
    ['!!int "12"', 12],
    ['!!float 1', 1],
    ['!!binary aGVsbG8=', 'hello'],
    ['!foo 12', '12'],
    ['!!set {a, b}', { a: null, b: null }],
    ['{1.10: a, 1e6: b, 0x10: c, on: d, 0.00001: e}', { 1.1: 'a', '1e+06': 'b', 16: 'c', true: 'd', '1e-05': 'e' }],
    ['{__proto__: 1, constructor: 2}', JSON.parse('{"__proto__":1,"constructor":2}')],
    ['[\n1,\n2\n]', [1, 2]],
    ['[\n\t1,\n\t2\n]', [1, 2]],
    [`{\n"a": [\n"]", '}' # it's\n]\n}`, { a: [']', '}'] }],
    ["[it's,\nx]", ["it's", 'x']],
    ['"a\n\n\nb"', 'a\n\nb'],
    ['"a\\\nb"', 'ab'],
    ['"a"#c', 'a'],
    ['[a,#c\n  b]', ['a', 'b']],
    ['|#c\n  a', 'a\n'],
    ['\n|\n a', 'a\n'],
    [`"a\\'b"`, "a'b"],
    ['[cat, -]', ['cat', '-']],
  ])('reads %j', (text, expected) => {
    expect(readYaml(`v: ${text}\n`).value).toEqual({ v: expected });
  });

  it.each([
    [
      'a block scalar that looks like flow text',
      's: |\n  x: [\n  "\n  k: \'a\nv: [\n1]\n',
      { s: 'x: [\n"\nk: \'a\n', v: [1] },
    ],
    ['a plain scalar with a quote', 's: it\'s\n  "long\nv: [\n1]\n', { s: 'it\'s "long', v: [1] }],
    ['a merge, which replaces the keys before it', 'v: {x: 2, <<: {x: 1, z: 1}, z: 2}', { v: { x: 1, z: 2 } }],
    ['a list of merges, of which the first counts', 'v: {<<: [{x: 1}, {x: 2, w: 1}]}', { v: { x: 1, w: 1 } }],
    ['an anchor that is given again', '[&a 1, &b [*a], &a 2, *b, *a]', [1, [1], 2, [1], 2]],
    ['an alias as a key', 'a: &a k\nv:\n  *a: 1\n', { a: 'k', v: { k: 1 } }],
  ])('reads %s', (_, text, expected) => expect(readYaml(text).value).toEqual(expected));

  it.each([
    ['UTF-8', Buffer.from('\uFEFFa: é')],
    ['UTF-16LE', Buffer.from('\uFEFFa: é', 'utf16le')],
    ['UTF-16BE', Buffer.from('\uFEFFa: é', 'utf16le').swap16()],
  ])('reads %s after a byte order mark', (_, bytes) => expect(readYaml(bytes).value).toEqual({ a: 'é' }));

  it('keeps the last of repeated keys, and names each', () => {
    expect(readYaml('a: 1\nb: 1\na: 2\nb: 3\n')).toEqual({
      value: { a: 2, b: 3 },
      repeatedKeys:
        'yaml: unmarshal errors:\n  line 3: key "a" already set in map\n  line 4: key "b" already set in map',
    });
  });

  it.each([
    ['a: b\n c: [', 'yaml: line 2: '],
    ['a: .inf', 'JSON has no value .inf'],
    ['a: !!int 1.5', 'yaml: cannot decode !!float `1.5` as a !!int'],
    ['a: !!binary x', 'yaml: !!binary value contains invalid base64 data'],
    ['a: *x', "yaml: unknown anchor 'x' referenced"],
    ['a: &x [*x]', "yaml: anchor 'x' value contains itself"],
    ['a: {{ b }}', 'yaml: invalid map key'],
    ['a: {<<: 1}', 'yaml: map merge requires map or sequence of maps as the value'],
    [Buffer.from('a: é', 'latin1'), 'not valid for encoding utf-8'],
  ])('refuses %j', (text, message) => expect(() => readYaml(text)).toThrow(message));

  const levels = (count, level) =>
    Array.from({ length: count }, (_, at) => `a${at + 1}: &a${at + 1} ${level(`*a${at}`)}`);
  it.each([
    ['aliases of aliases', ['a0: &a0 x', ...levels(30, (alias) => `[${alias}, ${alias}]`)], 'excessive aliasing'],
    ['merges of merges', ['a0: &a0 {}', ...levels(30, (alias) => `{<<: [${alias}, ${alias}]}`)], 'excessive aliasing'],
    ['aliases of a long string', [`a: &a ${'x'.repeat(100_000)}`, `b: [${'*a,'.repeat(40)}]`], 'excessive aliasing'],
    ['deep nesting', ['['.repeat(100_000)], 'maxDepth (1020)'],
    ['deep nesting by aliases', ['a0: &a0 x', ...levels(11, (a) => '['.repeat(99) + a + ']'.repeat(99))], 'max depth'],
    ['lines far from their key', [`${' '.repeat(10_000)}a: [${'\n'.repeat(10_000)}]`], 'too many lines'],
  ])('stops at %s', (_, lines, message) => expect(() => readYaml(lines.join('\n'))).toThrow(message));

  const pieces = [
    ...'[]{},:"\'#|>-?\\\t',
    '\n',
    '\n ',
    '\n  ',
    ' ',
    ': ',
    '- ',
    'a',
    'b: ',
    '&x ',
    '*x',
    '!!str ',
    '<<: ',
  ];
  const texts = fc.array(fc.constantFrom(...pieces), { maxLength: 16, size: 'max' }).map((parts) => parts.join(''));

  it('gives a value or a YamlError for any text', async () => {
    const property = fc.property(texts, (text) => {
      try {
        JSON.stringify(readYaml(text).value);
      } catch (error) {
        expect(error).toBeInstanceOf(YamlError);
        expect(error.cause).not.toBeInstanceOf(TypeError);
      }
    });
    await fc.assert(property, { numRuns: 2_000 });
  });

  it('rewrites no value of a block scalar', async () => {
    const property = fc.property(texts, (text) => {
      const document = `- k: |2\n    ${text.replaceAll('\n', '\n    ')}\n`;
      expect(toYaml12(document)).toBe(document);
    });
    await fc.assert(property, { numRuns: 500 });
  });
});

describe('readDocuments', () => {
  it.each([
    ['empty documents', '---\na: 1\n--- # next\n# nothing\n---\nb: 2\n---\n'],
    ['JSON objects in a row', '{"a":1}{"b":\n2}\n'],
    ['JSON, then YAML', '{"a":1}\n---\nb: 2\n'],
    ['a flow mapping that is no JSON', '{a: 1}\n---\n{b: 2}'],
    ['files joined with their byte order marks', '\uFEFFa: 1\r\n---\r\n\uFEFFb: 2\r\n'],
    ['directives and end markers', '%YAML 1.1\n---\na: 1\n...\n--- {b: 2}\n'],
    ['repeated keys', 'a: 0\na: 1\n---\nb: 2'],
  ])('reads %s', (_, text) => expect(readDocuments(text)).toEqual([{ a: 1 }, { b: 2 }]));

  it('ends a block scalar at the end of the file with a line break', () => {
    expect(readDocuments('a: |\n  b')).toEqual([{ a: 'b\n' }]);
  });

  it('replaces bytes that are not UTF-8', () => {
    expect(readDocuments(Buffer.from('a: é', 'latin1'))).toEqual([{ a: '\uFFFD' }]);
  });

  it('counts lines from the start of the file', () => {
    expect(() => readDocuments('a: 1\n---\na: b\n c: d\n')).toThrow('yaml: line 4: ');
  });

  it('refuses what follows a JSON stream', () => {
    expect(() => readDocuments('{"a":1}\n{"b":2}\n{"c":')).toThrow('what follows object 2 is not a JSON object');
  });
});
