import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { formatFieldSelector, parseFieldSelector } from './field-selector.ts';
import { compileLabelSelector, formatLabelFilter, labelsMatch } from './label-selector.ts';
import { parseLabelSelector } from './parse-label-selector.ts';

const key = fc.constantFrom('a', 'example.com/b', 'in');
const value = fc.constantFrom('', 'x', 'y-1', 'notin');
const expression = fc.oneof(
  fc.record({ key, operator: fc.constantFrom('In', 'NotIn'), values: fc.uniqueArray(value, { minLength: 1 }) }),
  fc.record({ key, operator: fc.constantFrom('Exists', 'DoesNotExist') }),
);
const selector = fc.record({
  matchLabels: fc.dictionary(key, value, { maxKeys: 1 }),
  matchExpressions: fc.array(expression, { maxLength: 2 }),
});

it('a label selector and its string form select the same objects', async () => {
  await fc.assert(
    fc.property(selector.map(compileLabelSelector), fc.dictionary(key, value), (filter, labels) => {
      expect(labelsMatch(parseLabelSelector(formatLabelFilter(filter)), labels)).toBe(labelsMatch(filter, labels));
    }),
  );
});

it('a field selector round-trips with any value', async () => {
  const text = fc.string({ unit: fc.constantFrom(...'a,=!\\') });
  await fc.assert(
    fc.property(fc.constantFrom('=', '!='), text, (operator, wanted) => {
      const requirements = [{ field: 'metadata.name', operator, value: wanted }];
      expect(parseFieldSelector(formatFieldSelector(requirements))).toEqual(requirements);
    }),
  );
});
