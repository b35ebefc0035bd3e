import type { Json, JsonObject } from '@wherry/formats';
import { describe, expect, it } from 'vitest';
import { facts } from '../schema/table.ts';
import { patchMeta } from './patch-meta.ts';
import { applyStrategicMerge } from './strategic-merge.ts';

const node = facts.ofKind('', 'v1', 'Pod');
const podFacts = node === undefined ? undefined : patchMeta(node);
const merge = (original: JsonObject, patch: Json): JsonObject => applyStrategicMerge(original, patch, podFacts);
const containers = (...items: JsonObject[]): JsonObject => ({ spec: { containers: items } });
const ordered = (names: string[], ...items: JsonObject[]): JsonObject => ({
  spec: { '$setElementOrder/containers': names.map((name) => ({ name })), containers: items },
});

describe('applyStrategicMerge', () => {
  it.each<[string, JsonObject, Json, JsonObject]>([
    [
      'merges list items by key',
      containers({ name: 'a', image: '1' }, { name: 'b', image: '1' }),
      containers({ name: 'b', image: '2' }),
      containers({ name: 'a', image: '1' }, { name: 'b', image: '2' }),
    ],
    [
      'puts items of the patch before items only the server has',
      containers({ name: 'a' }),
      containers({ name: 'b' }),
      containers({ name: 'b' }, { name: 'a' }),
    ],
    [
      'deletes an item by directive',
      containers({ name: 'a' }, { name: 'b' }),
      { spec: { containers: [{ $patch: 'delete', name: 'a' }] } },
      containers({ name: 'b' }),
    ],
    [
      'replaces a list by directive',
      containers({ name: 'a' }, { name: 'b' }),
      { spec: { containers: [{ $patch: 'replace' }, { name: 'c' }] } },
      containers({ name: 'c' }),
    ],
    [
      'replaces a list by one whose items share a key',
      containers({ name: 'a' }),
      containers({ name: 'c', image: '1' }, { name: 'c', image: '2' }, { $patch: 'replace' }),
      containers({ name: 'c', image: '1' }, { name: 'c', image: '2' }),
    ],
    [
      'replaces a map by directive',
      { spec: { nodeSelector: { a: '1', b: '2' } } },
      { spec: { nodeSelector: { $patch: 'replace', c: '3' } } },
      { spec: { nodeSelector: { c: '3' } } },
    ],
    [
      'removes with null',
      { metadata: { labels: { a: '1', b: '2' } } },
      { metadata: { labels: { a: null } } },
      { metadata: { labels: { b: '2' } } },
    ],
    [
      'replaces lists without a merge strategy',
      { spec: { tolerations: [{ key: 'a' }] } },
      { spec: { tolerations: [{ key: 'b' }] } },
      { spec: { tolerations: [{ key: 'b' }] } },
    ],
    [
      'unites lists of scalars',
      { metadata: { finalizers: ['x/a', 'x/b'] } },
      { metadata: { finalizers: ['x/b', 'x/c'] } },
      { metadata: { finalizers: ['x/a', 'x/b', 'x/c'] } },
    ],
    [
      'deletes from lists of scalars',
      { metadata: { finalizers: ['x/a', 'x/b'] } },
      { metadata: { '$deleteFromPrimitiveList/finalizers': ['x/a'] } },
      { metadata: { finalizers: ['x/b'] } },
    ],
    [
      'orders by $setElementOrder',
      containers({ name: 'a' }, { name: 'b' }, { name: 'server' }),
      {
        spec: {
          '$setElementOrder/containers': [{ name: 'b' }, { name: 'a' }],
          containers: [{ name: 'a', image: '2' }],
        },
      },
      containers({ name: 'b' }, { name: 'a', image: '2' }, { name: 'server' }),
    ],
    [
      'merges items with one key into the first, if the order names the key as often',
      containers({ name: 'a', image: '1' }, { name: 'a', image: '2' }),
      ordered(['a', 'a'], { name: 'a', image: '3' }, { name: 'a', tty: true }),
      containers({ name: 'a', image: '3', tty: true }, { name: 'a', image: '2' }),
    ],
    [
      'finds an item at a later place of its key in the order',
      containers({ name: 'a' }, { name: 'b' }, { name: 'a' }),
      ordered(['a', 'b', 'a'], { name: 'b', image: '1' }, { name: 'a', image: '2' }),
      containers({ name: 'a', image: '2' }, { name: 'a' }, { name: 'b', image: '1' }),
    ],
    [
      'accepts an empty order',
      containers({ name: 'a' }),
      ordered([], { name: 'a', image: '1' }),
      containers({ name: 'a', image: '1' }),
    ],
    [
      "puts the successor of a deleted item after the server's items",
      containers({ name: 'old' }, { name: 'server' }),
      ordered(['new'], { name: 'new' }, { name: 'old', $patch: 'delete' }),
      containers({ name: 'server' }, { name: 'new' }),
    ],
    [
      'keeps only $retainKeys of a union',
      { spec: { volumes: [{ name: 'v', emptyDir: {} }] } },
      { spec: { volumes: [{ name: 'v', $retainKeys: ['name', 'hostPath'], hostPath: { path: '/x' } }] } },
      { spec: { volumes: [{ name: 'v', hostPath: { path: '/x' } }] } },
    ],
    ['drops the nulls of a new field', {}, { spec: { a: null, b: [{ c: null }, null] } }, { spec: { b: [{}, null] } }],
    [
      'keeps the nulls of a list that replaces another',
      { spec: { tolerations: [{ key: 'a' }] } },
      { spec: { tolerations: [{ key: null }] } },
      { spec: { tolerations: [{ key: null }] } },
    ],
    [
      'keeps the nulls of a map that is replaced by directive',
      { spec: { nodeSelector: { a: '1' } } },
      { spec: { nodeSelector: { $patch: 'replace', a: null } } },
      { spec: { nodeSelector: { a: null } } },
    ],
    [
      'drops the nulls of a list that upstream has as null',
      containers(),
      containers({ name: 'a', image: null }, {}),
      containers({ name: 'a' }, {}),
    ],
    [
      'keeps the nulls of a new item',
      containers({ name: 'a' }),
      containers({ name: 'b', resources: { limits: { cpu: null } } }),
      containers({ name: 'b', resources: { limits: { cpu: null } } }, { name: 'a' }),
    ],
    [
      'keeps the nulls of a new list that has an order',
      { spec: {} },
      ordered(['a'], { name: 'a', image: null }),
      containers({ name: 'a', image: null }),
    ],
  ])('%s', (_name, original, patch, expected) => {
    const before = JSON.stringify(original);
    expect(merge(original, patch)).toEqual(expected);
    expect(JSON.stringify(original)).toBe(before);
  });

  it.each<[string, Json]>([
    ['an unknown directive', { spec: { $patch: 'frob' } }],
    ['an item without its key', containers({ image: 'x' })],
    [
      'an order that contradicts the list',
      {
        spec: {
          '$setElementOrder/containers': [{ name: 'a' }, { name: 'b' }],
          containers: [{ name: 'b' }, { name: 'a' }],
        },
      },
    ],
    ['a key more often than the order has it', ordered(['a'], { name: 'a' }, { name: 'a' })],
    ['a null key that another item deletes', containers({ name: null }, { name: null })],
    ['a null item', { spec: { containers: [null] } }],
    ['null for a list that has an order', { spec: { '$setElementOrder/containers': [], containers: null } }],
    ['an order without keys', { spec: { '$setElementOrder/containers': [{}] } }],
  ])('cannot merge %s', (_name, patch) => {
    expect(() => merge(containers({ name: 'a' }), patch)).toThrow(expect.objectContaining({ kind: 'unmergeable' }));
  });

  it('refuses fields outside $retainKeys', () => {
    const patch = { spec: { $retainKeys: ['a'], b: 1 } };
    expect(() => merge(containers({ name: 'a' }), patch)).toThrow(expect.objectContaining({ kind: 'malformed' }));
  });

  it('merges only the top level of free-form JSON', () => {
    const meta = patchMeta(facts.ofKind('apps', 'v1', 'ControllerRevision'));
    const original = { data: { a: 1, deep: { b: 1 } } };
    expect(applyStrategicMerge(original, { data: { a: 2 } }, meta)).toEqual({ data: { a: 2, deep: { b: 1 } } });
    expect(() => applyStrategicMerge(original, { data: { deep: { b: 2 } } }, meta)).toThrow('struct RawExtension');
  });
});

it.each([
  [{}, { probe: { $patch: 'delete' } }, {}],
  [{}, { probe: { $patch: 'replace', port: 1 } }, {}],
  [{}, { pod: { name: 'a', probe: { $patch: 'delete' } } }, { pod: { name: 'a' } }],
  [
    { atomic: [{ key: 'a' }] },
    { atomic: [{ key: 'b', $patch: 'delete' }] },
    { atomic: [{ key: 'b', $patch: 'delete' }] },
  ],
])('where %j has nothing to merge with, the directive in %j gives %j', (original, patch, expected) => {
  expect(applyStrategicMerge(original, patch, undefined)).toEqual(expected);
});

it('refuses the directive merge', () => {
  expect(() => applyStrategicMerge({}, { $patch: 'merge' }, undefined)).toThrow('unknown patch type');
});
