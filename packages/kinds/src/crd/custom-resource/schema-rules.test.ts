// Pruning, validation and ratcheting of custom resources, with the official API server's results.
import { type ApiObject, fieldErrorText, type JSONSchemaProps } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { testContext } from '../../testing/validation-cases.ts';
import { toStructuralSchema } from '../schema/structural.ts';
import { customResourceDecoder } from './decoder.ts';
import { customResourceStrategy } from './strategy.ts';

const preserving = { 'x-kubernetes-preserve-unknown-fields': true };
const failing = { 'x-kubernetes-validations': [{ rule: 'false' }] };
const item: JSONSchemaProps = { type: 'object', properties: { name: { type: 'string' }, empty: { type: 'object' } } };
const schema: JSONSchemaProps = {
  type: 'object',
  properties: {
    openList: { type: 'array', items: item, ...preserving },
    single: { type: 'array', items: { type: 'string', maxLength: 1 }, maxItems: 1 },
    closed: { type: 'object', additionalProperties: false },
    anyValues: { type: 'object', additionalProperties: true },
    embedded: { type: 'object', 'x-kubernetes-embedded-resource': true, ...preserving },
    keyed: {
      type: 'array',
      items: item,
      'x-kubernetes-list-type': 'map',
      'x-kubernetes-list-map-keys': ['name'],
      ...failing,
    },
    open: { ...item, ...preserving, ...failing },
    status: { type: 'object', ...preserving },
  },
};
const structure = toStructuralSchema(schema);
const scale = {
  specReplicasPath: '.spec.size',
  statusReplicasPath: '.status.size',
  labelSelectorPath: '.status.selector',
};
const version = { name: 'v1', served: true, storage: true, subresources: { status: {}, scale } };
const strategy = customResourceStrategy(version, structure);
const thing = (fields: object): ApiObject => ({ metadata: { name: 'a' }, ...fields });
const embedding = (metadata: object) => ({ embedded: { apiVersion: 'v1', kind: 'Other', metadata } });

it.each([
  [{ openList: [{ other: 1, empty: { other: 1 } }] }, { openList: [{ other: 1, empty: {} }] }],
  [{ anyValues: { a: null } }, { anyValues: { a: null } }],
  [{ closed: { a: 1 } }, { closed: { a: 1 } }],
])('%j is pruned to %j', (sent, kept) => {
  expect(customResourceDecoder(structure).decode(structuredClone(sent), 'Ignore').object).toEqual(kept);
});

it.each([
  [{ closed: { a: 1 } }, 'closed: Invalid value: "a": closed.a in body is a forbidden property'],
  [{ single: ['a', 'b'] }, 'single: Too many: 2: must have at most 1 item'],
  [{ single: ['ab'] }, 'single[0]: Too long: may not be more than 1 byte'],
  [embedding({ name: 'a/b' }), `embedded.metadata.name: Invalid value: "a/b": may not contain '/'`],
  [
    embedding({ labels: { a: '!' } }),
    expect.stringMatching(/^embedded.metadata.labels: Invalid value: "!": a valid label/),
  ],
  [
    { status: { selector: 1 } },
    '.status.selector: Invalid value: "": .status.selector accessor error: 1 is of the type int64, expected string',
  ],
])('%j is invalid', (fields, expectedError) => {
  const errors = strategy.validate(thing(fields), testContext).filter(({ field }) => field !== '<nil>');
  expect(errors.map(fieldErrorText)).toEqual([expectedError]);
});

describe('an update of an invalid object', () => {
  const items = [{ name: 'a' }, { name: 'b' }];

  it.each<readonly [string, object, object, readonly string[]]>([
    ['may reorder a list of type map', { keyed: items }, { keyed: items.toReversed() }, []],
    ['may keep the metadata of an embedded resource', embedding({ name: 'a/b' }), embedding({ name: 'a/b' }), []],
    ['may keep known fields', { open: { name: 'a' } }, { open: { name: 'a' } }, []],
    ['is not ratcheted for unknown fields', { open: { other: 1 } }, { open: { other: 1 } }, ['open']],
  ])('%s', (_name, old, next, paths) => {
    expect(strategy.validateUpdate(thing(next), thing(old), testContext).map(({ field }) => field)).toEqual(paths);
  });

  it('is warned of failed rules through the status too', () => {
    const status = strategy.subresources?.['status'];
    const next = thing({ open: {}, status: { size: 1 } });
    expect(status?.validateUpdate(next, thing({ open: {} }), testContext)).toEqual([]);
    expect(status?.warnings?.(next)).toEqual(['open: Invalid value: failed rule: false']);
  });
});

it('a finalizer with a domain but no path is warned of that', () => {
  expect(strategy.warnings?.({ metadata: { finalizers: ['a.example'] } }, undefined)).toEqual([
    'metadata.finalizers: "a.example": prefer a domain-qualified finalizer name including a path (/) to avoid accidental conflicts with other finalizer writers',
  ]);
});
