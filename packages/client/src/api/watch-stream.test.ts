import { expect, test } from 'vitest';
import { watchEvents } from './watch-stream.ts';

async function received(object, skipsManagedFields) {
  const body = [Buffer.from(`${JSON.stringify({ type: 'ADDED', object })}\n`)];
  return (await Array.fromAsync(watchEvents(body, skipsManagedFields)))[0].object;
}

const entry = { manager: 'a]"\\', fieldsV1: { 'f:spec': { 'k:{"name":"[x]\\""}': { '.': {} } } } };

test.each([
  ['brackets, quotes and backslashes in strings', {}, [entry, entry]],
  ['the same text in an annotation', { annotations: { a: ',"managedFields":[1]', managedFields: '[]' } }, [entry]],
  ['as many fields as an object can hold', {}, Array(20_000).fill(entry)],
])('a watch skips managedFields, and nothing else: %s', async (_, more, managedFields) => {
  const metadata = { name: 'a', ...more };
  const spec = { list: [1] };
  const object = { metadata: { ...metadata, managedFields }, spec };
  expect(await received(object, true)).toEqual({ metadata, spec });
  expect((await received(object, false)).metadata.managedFields).toHaveLength(managedFields.length);
});

test('managedFields with a list inside are kept whole', async () => {
  const object = { metadata: { name: 'a', managedFields: [{ fieldsV1: { a: [1] } }] } };
  expect(await received(object, true)).toEqual(object);
});
