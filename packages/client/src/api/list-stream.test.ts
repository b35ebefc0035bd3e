import { expect, test } from 'vitest';
import { readList } from './list-stream.ts';

async function read(text, chunkBytes) {
  const bytes = Buffer.from(text);
  const chunks = [];
  for (let at = 0; at < bytes.length; at += chunkBytes) {
    chunks.push(bytes.subarray(at, at + chunkBytes));
  }
  const items = [];
  const metadata = await readList(chunks, (item) => items.push(JSON.parse(item)));
  return { items, metadata };
}

const items = [{ a: [{ b: '}]"\\' }, []], é: '\\"{' }, {}, { items: [1] }];
const metadata = { resourceVersion: '7', more: { list: ['['] } };

test.each([
  ['metadata first', JSON.stringify({ metadata, items }), items],
  ['items first, indented', JSON.stringify({ items, metadata }, null, 1), items],
  ['no items', JSON.stringify({ metadata, items: [] }), []],
  ['null for items', JSON.stringify({ metadata, items: null }), []],
])('a list is read in chunks of any size: %s', async (_, text, expected) => {
  for (const chunkBytes of [1, 2, 3, 7, 1_000]) {
    expect(await read(text, chunkBytes)).toEqual({ items: expected, metadata });
  }
});

test('a list that is cut off anywhere is an error', async () => {
  const text = JSON.stringify({ metadata, items });
  for (let end = 0; end < text.length; end++) {
    await expect(read(text.slice(0, end), 5)).rejects.toThrow(SyntaxError);
  }
});

test('an item that never ends is an error', async () => {
  await expect(read(`{"items":[{"a":"${'x'.repeat(17 << 20)}`, 1 << 20)).rejects.toThrow('larger than');
});
