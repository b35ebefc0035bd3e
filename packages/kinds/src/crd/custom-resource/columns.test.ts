import { expect, it } from 'vitest';
import { customColumns } from './columns.ts';

const object = { spec: { list: [{ b: 1, a: '<' }], none: null, day: '2025-01-01', map: { a: 1 } } };

it.each([
  ['string', '.spec.list[].b', '1'],
  ['integer', ".spec['map.a']", 1],
  ['string', '.spec.list[0]', '{"a":"\\u003c","b":1}'],
  ['string', '.spec.none', '<no value>'],
  ['string', '.spec.list[1]', null],
  ['string', '.spec.list[?(@.b=="1")].a', null],
  ['string', '.spec.day and more', null],
  ['date', '.spec.day', '<invalid>'],
])('a %s column at %s shows %j', (type, jsonPath, cell) => {
  expect(customColumns([{ name: 'A', type, jsonPath }])[1].cell(object, 0)).toBe(cell);
});

it('keeps the columns before one whose path is invalid', () => {
  const definitions = ['.a', '.b[', '.c'].map((jsonPath) => ({ name: jsonPath, type: 'string', jsonPath }));
  expect(customColumns(definitions).map(({ name }) => name)).toEqual(['Name', '.a']);
});
