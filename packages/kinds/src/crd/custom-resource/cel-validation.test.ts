// CEL rules of schemas (x-kubernetes-validations), with the official API server's messages.
import { type ApiObject, fieldErrorText, type JSONSchemaProps } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { testContext } from '../../testing/validation-cases.ts';
import { toStructuralSchema } from '../schema/structural.ts';
import { customResourceStrategy } from './strategy.ts';

const integer: JSONSchemaProps = { type: 'integer' };
const text: JSONSchemaProps = { type: 'string' };
const ruled = (schema: JSONSchemaProps, ...rules: readonly Rule[]): JSONSchemaProps => ({
  ...schema,
  'x-kubernetes-validations': rules,
});
type Rule = NonNullable<JSONSchemaProps['x-kubernetes-validations']>[number];

const spec: JSONSchemaProps = ruled(
  {
    type: 'object',
    properties: {
      min: integer,
      max: integer,
      once: ruled(text, { rule: 'self == oldSelf', message: 'is immutable' }),
      ended: ruled(text, { rule: 'oldSelf.orValue("") != "end"', optionalOldSelf: true }),
      either: ruled({ 'x-kubernetes-int-or-string': true }, { rule: 'self > 0' }),
      small: { type: 'array', items: ruled(integer, { rule: 'self < 10' }) },
      growing: {
        type: 'array',
        'x-kubernetes-list-type': 'map',
        'x-kubernetes-list-map-keys': ['name'],
        items: ruled(
          { type: 'object', required: ['name'], properties: { name: text, size: integer } },
          { rule: 'self.size >= oldSelf.size', message: 'must grow' },
        ),
      },
      twice: ruled(text, { rule: 'false', reason: 'FieldValueDuplicate' }),
      pairs: ruled({ type: 'array', items: text }, { rule: 'false', reason: 'FieldValueDuplicate' }),
      wordy: ruled(
        { type: 'array', items: text },
        { rule: 'false', messageExpression: 'self.all(a, self.all(b, a == b || a != b)) ? "a" : "b"' },
        { rule: 'false' },
      ),
      many: ruled({ type: 'array', items: text }, { rule: 'self.all(a, self.all(b, a == b || a != b))' }),
    },
  },
  {
    rule: '!has(self.min) || !has(self.max) || self.min <= self.max',
    messageExpression: '"%d is over %d".format([self.min, self.max])',
    reason: 'FieldValueForbidden',
    fieldPath: '.min',
  },
);
const root = ruled({ type: 'object', properties: { spec } }, { rule: 'self.metadata.name != "bad"' });

const strategyFor = (schema: JSONSchemaProps) => {
  const version = { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: schema } };
  return customResourceStrategy(version, toStructuralSchema(schema));
};
const thing = (fields: object, name = 'a'): ApiObject =>
  ({ apiVersion: 'a.example/v1', kind: 'Thing', metadata: { name }, spec: fields }) as ApiObject;

describe('CEL rules of a schema', () => {
  const strategy = strategyFor(root);

  it.each<readonly [string, ApiObject, readonly string[]]>([
    ['kept', thing({ min: 1, max: 2, once: 'x', ended: 'end', either: 1, small: [1] }), []],
    ['with a reason and a place', thing({ min: 3, max: 2 }), ['spec.min: Forbidden: 3 is over 2']],
    ['about the name', thing({}, 'bad'), ['<nil>: Invalid value: failed rule: self.metadata.name != "bad"']],
    ['of items', thing({ small: [1, 20] }), ['spec.small[1]: Invalid value: 20: failed rule: self < 10']],
    [
      'about duplicates',
      thing({ twice: 'a', pairs: [] }),
      ['spec.twice: Duplicate value: "a"', 'spec.pairs: Duplicate value'],
    ],
    [
      'whose message would take too long',
      thing({ wordy: Array.from({ length: 500 }, String) }),
      [expect.stringMatching(/^spec.wordy: Invalid value: "array": no further .* limit for messageExpression: "self/)],
    ],
    [
      'that cannot be evaluated',
      thing({ either: 'a' }),
      [
        `spec.either: Invalid value: "": 'no such overload': call arguments did not match a supported operator, function or macro signature for rule: self > 0`,
      ],
    ],
    [
      'that would take too long',
      thing({ many: Array.from({ length: 500 }, String) }),
      [
        `spec.many: Invalid value: "array": 'operation cancelled: actual cost limit exceeded': no further validation rules will be run due to call cost exceeds limit for rule: self.all(a, self.all(b, a == b || a != b))`,
      ],
    ],
    [
      'on a value of the wrong type',
      thing({ min: 'a', small: [20] }),
      [
        'spec.min: Invalid value: "string": spec.min in body must be of type integer: "string"',
        '<nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete validation',
      ],
    ],
  ])('%s', (_name, object, expectedErrors) => {
    expect(strategy.validate(object, testContext).map(fieldErrorText)).toEqual(expectedErrors);
  });

  const before = thing({ once: 'a', ended: 'x', growing: [{ name: 'a', size: 5 }] });

  it.each<readonly [string, object, readonly string[]]>([
    ['a new value for one that was not there', { ended: 'end' }, []],
    ['another value', { once: 'b' }, ['spec.once: Invalid value: "b": is immutable']],
    [
      'items by their keys',
      {
        growing: [
          { name: 'b', size: 1 },
          { name: 'a', size: 4 },
        ],
      },
      ['spec.growing[1]: Invalid value: must grow'],
    ],
  ])('transition rules: %s', (_name, fields, expectedErrors) => {
    expect(strategy.validateUpdate(thing(fields), before, testContext).map(fieldErrorText)).toEqual(expectedErrors);
  });

  it('and the other keywords ratchet on unchanged values', () => {
    const fields = { type: 'object', properties: { size: ruled(integer, { rule: 'self > 5' }), other: integer } };
    const stricter = strategyFor({ type: 'object', properties: { spec: { ...fields, required: ['name'] } } });
    const old = thing({ size: 1 });
    const labelled: ApiObject = { ...old, metadata: { name: 'a', labels: { a: 'b' } } };
    expect(stricter.validateUpdate(labelled, old, testContext)).toEqual([]);
    expect(stricter.warnings?.(labelled, old)).toEqual(['spec.size: Invalid value: 1: failed rule: self > 5']);
    const changed = stricter.validateUpdate(thing({ size: 2 }), old, testContext);
    expect(changed.map(({ field }) => field)).toEqual(['spec.name', '<nil>']);
  });
});
