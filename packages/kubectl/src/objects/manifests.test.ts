import { describe, expect, it } from 'vitest';
import { parseManifest } from './manifests.ts';

describe('parseManifest', () => {
  it('splits documents and lists, and skips empty ones', () => {
    const text = `
apiVersion: v1
kind: ConfigMap
metadata: {name: a}
---
# nothing
---
apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Secret, metadata: {name: b}}
- {apiVersion: v1, kind: Secret, metadata: {name: c}}
`;
    expect(parseManifest(text, 'x.yaml').map(({ metadata }) => metadata?.name)).toEqual(['a', 'b', 'c']);
  });

  it('reads numbers and booleans as kubectl does', () => {
    const text =
      'apiVersion: v1\nkind: A\nspec: {mode: 0644, on: yes, off: N, text: "0644", time: 2024-01-01, ports: 22:22, big: 1_000}';
    expect(parseManifest(text, 'x')).toEqual([
      {
        apiVersion: 'v1',
        kind: 'A',
        spec: { mode: 420, true: true, false: false, text: '0644', time: '2024-01-01', ports: '22:22', big: 1000 },
      },
    ]);
  });

  it('gives the items of a typed list its type', () => {
    const text = '{"apiVersion":"apps/v1","kind":"DeploymentList","items":[{"metadata":{"name":"a"}}]}';
    expect(parseManifest(text, 'x')).toEqual([{ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'a' } }]);
  });

  it('takes a list whose items are null for an empty one', () => {
    expect(parseManifest('apiVersion: v1\nkind: List\nitems:\n', 'x')).toEqual([]);
  });

  it.each([
    ['a: b\n c: [', /error parsing x: error converting YAML to JSON: yaml: line 2: /],
    ['- a', /a document is not an object/],
    ['kind: A', /error validating "x": error validating data: apiVersion not set/],
    ['a: b', /\[apiVersion not set, kind not set\]/],
    [
      '{apiVersion: v1, kind: A, metadata: x}',
      'string into Go struct field metadataOnlyObject.metadata of type v1.ObjectMeta',
    ],
    [
      '{apiVersion: v1, kind: A, metadata: {name: 1}}',
      'number into Go struct field ObjectMeta.metadata.name of type string',
    ],
    [
      '{apiVersion: v1, kind: A, metadata: {labels: {a: yes}}}',
      'bool into Go struct field ObjectMeta.metadata.labels of type string',
    ],
    [
      '{apiVersion: v1, kind: A, metadata: {annotations: [a]}}',
      'ObjectMeta.metadata.annotations of type map[string]string',
    ],
  ])('refuses %j', (text, message) => expect(() => parseManifest(text, 'x')).toThrow(message));
});
