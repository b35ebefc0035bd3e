import { describe, expect, it } from 'vitest';
import { encodeForStorage, encodingOf, partsWithoutTypeMeta, withOtherRevision, withRevision } from './encoding.ts';

const encoding = encodingOf('ConfigMap', 'v1');
const object = { data: { a: 'ü' }, metadata: { name: 'x', resourceVersion: '7' }, kind: 'ConfigMap', apiVersion: 'v1' };

describe('encoding', () => {
  it('stores kind, apiVersion and metadata first, without a resourceVersion', () => {
    expect(encodeForStorage(encoding, object).toString()).toBe(
      '{"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"x"},"data":{"a":"ü"}}',
    );
  });

  it('escapes JSON as Go does, so that Go clients get back the bytes that they wrote', () => {
    const marked = { ...object, data: { k: '<&>' } };
    expect(encodeForStorage(encoding, marked).toString()).toContain('"data":{"k":"\\u003c\\u0026\\u003e"}');
  });

  it('splices the revision in', () => {
    const served = withRevision(encoding, encodeForStorage(encoding, object), 42);
    expect(JSON.parse(served.toString())).toEqual({ ...object, metadata: { name: 'x', resourceVersion: '42' } });
    expect(JSON.parse(withOtherRevision(served, 1000).toString())).toMatchObject({
      metadata: { name: 'x', resourceVersion: '1000' },
    });
  });

  it('leaves out kind and apiVersion for a list, without copying the object', () => {
    const served = withRevision(encoding, encodeForStorage(encoding, object), 42);
    const parts = partsWithoutTypeMeta(served);
    expect(parts.join('')).toBe('{"metadata":{"resourceVersion":"42","name":"x"},"data":{"a":"ü"}}');
    expect(parts.at(-1).buffer).toBe(served.buffer);
  });

  it.each([
    '{"metadata":{"name":"x"},"kind":"ConfigMap","apiVersion":"v1"}',
    '{"kind":"ConfigMap","apiVersion":"v1","metadata":{}}',
  ])('accepts bytes from other writers: %s', (text) => {
    const served = withRevision(encoding, Buffer.from(text), 3);
    expect(JSON.parse(served.toString())).toMatchObject({ kind: 'ConfigMap', metadata: { resourceVersion: '3' } });
  });
});
