import { emptyValue, facts, resources, resourceTable } from '@wherry/api';
import { expect, test } from 'vitest';
import { schemaOf } from './equality.ts';

const podSpec = schemaOf(resources.pods).field('spec');
const container = podSpec.field('containers').item();
const configMap = schemaOf(resources.configmaps);
const revision = schemaOf(resources.controllerrevisions);
const request = schemaOf(resources.resourceclaims).field('spec').field('devices').field('requests').item();

test.each([
  [{ priority: 1 }, { priority: 1 }, true, podSpec],
  [{ priority: 1 }, { priority: 2 }, false, podSpec],
  [{ volumes: [] }, {}, true, podSpec],
  [{ affinity: null }, {}, true, podSpec],
  [{ affinity: {} }, {}, false, podSpec],
  [{ nodeSelector: {} }, {}, true, podSpec],
  [{ hostNetwork: false }, {}, true, podSpec],
  [{ automountServiceAccountToken: false }, {}, false, podSpec],
  [{ overhead: { cpu: '1' } }, { overhead: { cpu: '1000m' } }, true, podSpec],
  [{ overhead: { cpu: '1' } }, { overhead: { cpu: '2' } }, false, podSpec],
  [{ overhead: { cpu: '0' } }, {}, false, podSpec],
  [{ env: [{ name: 'a', value: '1' }] }, { env: [{ name: 'a', value: '1000m' }] }, false, container],
  [{ args: ['a', 'b'] }, { args: ['b', 'a'] }, false, container],
  // Fields of one name are a pointer in one struct, and not in another.
  [{ resources: {} }, {}, true, container],
  [{ resources: {} }, {}, false, podSpec],
  [{ volumes: [{ nfs: { readOnly: false } }] }, { volumes: [{ nfs: {} }] }, true, podSpec],
  [{ volumes: [{ csi: { readOnly: false } }] }, { volumes: [{ csi: {} }] }, false, podSpec],
  [{ dnsConfig: { options: [{ value: '' }] } }, { dnsConfig: { options: [{}] } }, false, podSpec],
  [{ exactly: { capacity: {} } }, { exactly: {} }, false, request],
  // The keys of maps and of raw JSON are the user's.
  [{ data: { capacity: '1Gi' } }, { data: { capacity: '1024Mi' } }, false, configMap],
  [{ data: { a: '', hostname: '' } }, { data: { a: '' } }, false, configMap],
  [{ data: { constructor: '' } }, {}, false, configMap],
  [{ data: { paused: false } }, { data: {} }, false, revision],
  [{ data: { list: [] } }, { data: {} }, false, revision],
])('%j and %j: %s', (left, right, expected, schema) => {
  expect(schema.equal(left, right)).toBe(expected);
  expect(schema.equal(right, left)).toBe(expected);
});

/** For each map below a node, a function that builds a value in which the map has the given keys. */
function* mapsBelow(node, ancestors = []) {
  if (node.type === 'map') {
    yield (...keys) => Object.fromEntries(keys.map((key) => [key, emptyValue(node.values) ?? '']));
  }
  if (node.type === 'array') {
    for (const build of mapsBelow(node.items, ancestors)) {
      yield (...keys) => [build(...keys)];
    }
  }
  if (node.type !== 'object' || ancestors.includes(node)) {
    return;
  }
  for (const [name, field] of node.fields) {
    for (const build of mapsBelow(field.node, [...ancestors, node])) {
      yield (...keys) => ({ [name]: build(...keys) });
    }
  }
}

test('a new key is a change in every map of every kind, also if it is spelled like a field', () => {
  const compared = resourceTable.flatMap((resource) =>
    [...mapsBelow(facts.ofKind(resource.group, resource.version, resource.kind))].map((build) => ({
      object: build('a', 'paused'),
      isEqual: schemaOf(resource).equal(build('a'), build('a', 'paused')),
    })),
  );
  expect(compared.length).toBeGreaterThan(400);
  expect(compared.filter(({ isEqual }) => isEqual)).toEqual([]);
});

test('differences by path', () => {
  const before = { containers: [{ args: ['a', 'b'] }], hostname: 'x', nodeSelector: {} };
  const after = { containers: [{ args: ['a', 'c'] }], nodeSelector: { tty: '' }, hostPID: false };
  expect(podSpec.describeDifference(before, after).split('\n')).toEqual([
    'containers[0].args[1]: "b" -> "c"',
    'hostname: "x" -> (none)',
    'nodeSelector.tty: (none) -> ""',
  ]);
});
