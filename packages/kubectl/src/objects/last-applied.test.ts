import { expect, it } from 'vitest';
import { LAST_APPLIED, lastAppliedOf, withLastApplied, withoutNullFields } from './last-applied.ts';

it('encodes the annotation byte for byte as kubectl does', () => {
  const manifest = {
    kind: 'ConfigMap',
    apiVersion: 'v1',
    metadata: { namespace: 'default', name: 'a' },
    data: { b: '<&>' },
  };
  const text = withLastApplied(manifest).metadata?.annotations?.[LAST_APPLIED];
  expect(text).toBe(
    '{"apiVersion":"v1","data":{"b":"\\u003c\\u0026\\u003e"},"kind":"ConfigMap","metadata":{"annotations":{},"name":"a","namespace":"default"}}\n',
  );
  expect(lastAppliedOf(withLastApplied(withLastApplied(manifest)))).toEqual({
    ...manifest,
    metadata: { ...manifest.metadata, annotations: {} },
  });
});

it('creates an object without its null fields, but with an empty annotation', () => {
  const manifest = { metadata: { annotations: { a: null }, labels: { b: null } }, list: [{ c: null }, null] };
  expect(withoutNullFields(withLastApplied(manifest))).toEqual({
    metadata: { annotations: { a: '', [LAST_APPLIED]: expect.stringContaining('"labels":{"b":null}') }, labels: {} },
    list: [{}, null],
  });
});

it('returns undefined for an object that was never applied', () =>
  expect(lastAppliedOf({ metadata: { name: 'a' } })).toBeUndefined());
