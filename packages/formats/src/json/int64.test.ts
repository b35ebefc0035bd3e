import { describe, expect, it } from 'vitest';
import { goJson } from './go-json.ts';
import { isInt64, jsonInteger, parseJson } from './int64.ts';

describe('parseJson', () => {
  it.each([
    ['9007199254740991', 9007199254740991],
    ['9007199254740992', 9007199254740992n],
    ['-9007199254740993', -9007199254740993n],
    ['9223372036854775807', 9223372036854775807n],
    ['-9223372036854775808', -9223372036854775808n],
    ['9223372036854775808', 2 ** 63],
    ['12345678901234567.5', 12345678901234568],
    ['"9007199254740993"', '9007199254740993'],
    ['" 9007199254740993,"', ' 9007199254740993,'],
  ])('reads %s at any position', (text, value) => {
    expect(parseJson(text)).toBe(value);
    expect(parseJson(`[${text}]`)).toEqual([value]);
    expect(parseJson(`[0.5,${text},1]`)).toEqual([0.5, value, 1]);
    expect(parseJson(`{"a":\n${text}\n}`)).toEqual({ a: value });
  });

  it('leaves strings, keys and fractions beside a long integer alone', () => {
    const others = String.raw`{"\"9007199254740993":"\\","a":" 9007199254740993","b":[0.1234567890123456,1e-1234567890123456,1e18]}`;
    expect(parseJson(`[${others},9007199254740993]`)).toEqual([JSON.parse(others), 9007199254740993n]);
  });

  it('does not overflow the stack on deep nesting or many escapes', () => {
    const deep = `${'['.repeat(100_000)}${']'.repeat(100_000)}`;
    const parsed = parseJson(`[${deep},"${'\\n'.repeat(1_500_000)}",9007199254740993]`) as unknown[];
    expect(parsed[2]).toBe(9007199254740993n);
  });

  it('round-trips values digit for digit', () => {
    const text = '{"__proto__":9223372036854775807,"a":[-1234567890123456789,1.5]}';
    expect(JSON.stringify(parseJson(text))).toBe(text);
    expect(goJson(parseJson(text))).toBe(text);
  });
});

it('jsonInteger has one form for each integer', () => {
  expect([jsonInteger(7n), jsonInteger('0x7fffffffffffffff'), jsonInteger(2n ** 64n)]).toEqual([
    7,
    9223372036854775807n,
    2 ** 64,
  ]);
});

it('isInt64 rejects numbers that were rounded into the range', () => {
  const texts = ['-9223372036854775809', '-9223372036854775808', '9223372036854775807', '9223372036854775808', '0.5'];
  expect(texts.map(parseJson).map(isInt64)).toEqual([false, true, true, false, false]);
});

it('replaces half of a surrogate pair, as Go does', () => {
  const text = String.raw`["\ud800", "\udc00\ud83d\ude00", "\\ud800"]`;
  expect(parseJson(text)).toEqual(['\ufffd', '\ufffd😀', '\\ud800']);
});
