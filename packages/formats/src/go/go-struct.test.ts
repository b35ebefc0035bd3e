import { expect, it } from 'vitest';
import { decodeStruct } from './go-struct.ts';

const shape = {
  name: 'string',
  count: 'int32',
  data: 'bytes',
  timeout: 'duration',
  names: ['string'],
  items: [{ name: 'string' }],
  labels: { '*': 'string' },
} as const;

it('leaves out a field that is null, and gives null in a list or a map its zero value', () => {
  const value = { name: null, names: ['a', null], items: [null], labels: { app: null } };
  expect(decodeStruct(value, shape)).toStrictEqual({ names: ['a', ''], items: [{}], labels: { app: '' } });
});

it.each([
  [{ count: 1.5 }, 'count must be a whole number of 32 bits'],
  [{ count: 2 ** 31 }, 'count must be a whole number of 32 bits'],
  [{ data: 'abc' }, 'data must be base64'],
  [{ timeout: null }, 'timeout must be a duration such as 10s'],
  [{ names: 'a' }, 'names must be a list'],
  [{ items: [{ name: 7 }] }, 'items[0].name must be a string'],
  [[], 'the document must be an object'],
])('refuses %j', (value, message) => {
  expect(() => decodeStruct(value, shape)).toThrow(new Error(message));
});

it('reports unknown fields, and matches names in any case only if asked to', () => {
  const unknown: string[] = [];
  const value = { Name: 'a', items: [{ constructor: 1 }] };
  expect(decodeStruct(value, shape, { onUnknownField: (path) => unknown.push(path) })).toStrictEqual({ items: [{}] });
  expect(unknown).toEqual(['Name', 'items[0].constructor']);
  expect(decodeStruct(value, shape, { ignoresCase: true }).name).toBe('a');
});

it('gives a field that is marked with ! its zero value when it is absent or null', () => {
  const marked = [{ 'name!': 'string', 'items!': ['int32'], count: 'int32' }] as const;
  const zero = { name: '', items: [] };
  expect(decodeStruct([null, { name: null }, { name: 'a' }], marked)).toStrictEqual([
    zero,
    zero,
    { ...zero, name: 'a' },
  ]);
});

const checked = {
  valid: 'validDuration',
  nullable: 'nullableDuration',
  period: 'period',
  sizes: ['quantity'],
} as const;

it('takes durations and quantities in each of their forms', () => {
  const value = { valid: '1m', period: 5, sizes: ['1Mi', 0.5] };
  expect(decodeStruct({ ...value, nullable: null }, checked)).toStrictEqual(value);
});

it.each([
  [{ valid: null }, 'time: invalid duration "" in Kind.valid: write it as 10s or 1m30s'],
  [{ nullable: '5' }, 'time: invalid duration "5" in Kind.nullable: write it as 10s or 1m30s'],
  [{ period: true }, 'json: cannot unmarshal bool into Go struct field Kind.period of type period'],
  [{ sizes: ['1MB'] }, 'invalid quantity "1MB" in Kind.sizes: write it as 100Mi'],
  [{ sizes: {} }, 'json: cannot unmarshal object into Go struct field Kind.sizes of type []quantity'],
])("refuses %j in Go's wording if it has the name of the struct", (value, message) => {
  expect(() => decodeStruct(value, checked, { structName: 'Kind' })).toThrow(new Error(message));
});
