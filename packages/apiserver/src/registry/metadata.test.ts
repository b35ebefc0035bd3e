import { fieldErrorText, type ObjectMeta } from '@wherry/api';
import { defaultStrategy } from '@wherry/kinds';
import { describe, expect, test } from 'vitest';
import { metadataErrors, metadataUpdateErrors } from './metadata.ts';

const kind = { namespaced: true, strategy: defaultStrategy };
const good: ObjectMeta = { name: 'web', namespace: 'default', uid: 'u' };
const owner = { apiVersion: 'v1', kind: 'Pod', name: 'a', uid: 'a', controller: true };
const name = 'must consist of alphanumeric characters';

describe('metadata of a new object', () => {
  const cases: readonly (readonly [string, ObjectMeta, readonly unknown[]])[] = [
    ['all it needs', {}, []],
    ['no name', { name: '' }, ['metadata.name: Required value: name or generateName is required']],
    ['no namespace', { namespace: '' }, ['metadata.namespace: Required value']],
    [
      'bad labels',
      { labels: { 'a b': '-' } },
      [
        expect.stringContaining(`metadata.labels: Invalid value: "a b": name part ${name}`),
        expect.stringContaining('metadata.labels: Invalid value: "-": a valid label must be an empty string'),
      ],
    ],
    [
      'too many annotations',
      { annotations: { a: 'x'.repeat(256 * 1024) } },
      ['metadata.annotations: Too long: may not be more than 262144 bytes'],
    ],
    [
      'two controllers',
      { ownerReferences: [owner, { ...owner, name: 'b' }] },
      [
        expect.stringMatching(
          /^metadata.ownerReferences: Invalid value: .*: Only one reference can have Controller set to true. Found "true" in references for Pod\/a and Pod\/b$/,
        ),
      ],
    ],
    [
      'an owner that lasts an hour',
      { ownerReferences: [{ apiVersion: 'v1', kind: 'Event', name: 'e', uid: 'e' }] },
      [
        expect.stringMatching(
          /^metadata.ownerReferences\[0\]: .*: \/v1, Kind=Event is disallowed from being an owner$/,
        ),
      ],
    ],
    [
      'conflicting finalizers, and one without a domain',
      { finalizers: ['orphan', 'foregroundDeletion', 'mine'] },
      [
        'metadata.finalizers: Invalid value: ["orphan","foregroundDeletion","mine"]: finalizer orphan and foregroundDeletion cannot be both set',
        'metadata.finalizers[2]: Invalid value: "mine": name is neither a standard finalizer name nor is it fully qualified',
      ],
    ],
  ];
  test.each(cases)('with %s', (_name, change, expected) => {
    expect(metadataErrors(kind, { ...good, ...change }).map(fieldErrorText)).toEqual(expected);
  });
});

describe('metadata of a changed object', () => {
  const cases: readonly (readonly [string, ObjectMeta, ObjectMeta, readonly string[]])[] = [
    ['with a label more', good, { ...good, labels: { a: 'b' } }, []],
    ['that is another one', good, { ...good, uid: 'x' }, ['metadata.uid: Invalid value: "x": field is immutable']],
    [
      'that a client would have deleted so',
      good,
      { ...good, deletionGracePeriodSeconds: 1 },
      ['metadata.deletionGracePeriodSeconds: Invalid value: 1: field is immutable'],
    ],
    [
      'that should have gone, with more to do before',
      { ...good, deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: ['a.example/x'] },
      {
        ...good,
        deletionTimestamp: '2026-01-01T00:00:00Z',
        finalizers: ['a.example/z', 'a.example/x', 'a.example/y'],
      },
      [
        'metadata.finalizers: Forbidden: no new finalizers can be added if the object is being deleted, found new finalizers []string{"a.example/y", "a.example/z"}',
      ],
    ],
  ];
  test.each(cases)('%s', (_name, old, next, expected) => {
    expect(metadataUpdateErrors(kind, next, old).map(fieldErrorText)).toEqual(expected);
  });
});
