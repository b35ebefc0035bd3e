import { describe, expect, it } from 'vitest';
import { entriesJson, parseWithEntries } from './entries-json.ts';
import { FieldsV1 } from './fields-v1.ts';

const containers = { 'f:spec': { 'f:containers': { 'k:{"name":"a"}': { '.': {}, 'f:name': {} } }, 'f:x': {} } };
const entry = (fieldsV1, more = {}) => ({ manager: 'm', operation: 'Update', fieldsV1, ...more });
const pod = (entries) =>
  `{"kind":"Pod","apiVersion":"v1","metadata":{"resourceVersion":"7","managedFields":${entries},"name":"a"},"spec":{"n":9007199254740993}}`;

describe('parseWithEntries', () => {
  it.each([
    ['one entry', entriesJson([entry(containers)]), true],
    ['a subresource', entriesJson([entry(containers, { subresource: 'status' }), entry({})]), true],
    ['keys that look like the end', entriesJson([entry({ 'f:}},{': {}, 'f:}}]': { 'f:"}}]': {} } })]), true],
    ['a manager that looks like a field set', entriesJson([entry({}, { manager: '","fieldsV1":{}}]' })]), false],
    ['a key with a backslash', entriesJson([entry({ 'f:a\\': {} })]), false],
    ["Go's escapes", '[{"manager":"m","fieldsV1":{"f:\\u003c":{}}}]', false],
    ['a field after the set', JSON.stringify([entry(containers, { subresource: 'status' })]), false],
    ['a later entry without a set', entriesJson([entry(containers), { manager: 'n' }]), false],
    ['no entries', '[]', false],
  ])('reads %s', (_, entries, asText) => {
    const object = parseWithEntries(pod(entries));
    const { managedFields } = object.metadata;
    expect(JSON.parse(JSON.stringify(managedFields))).toEqual(JSON.parse(entries));
    expect(managedFields.some(({ fieldsV1 }) => fieldsV1 instanceof FieldsV1)).toBe(asText);
    expect([object.metadata.name, object.spec.n]).toEqual(['a', 9007199254740993n]);
  });
});
