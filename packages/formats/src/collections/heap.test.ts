import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Heap } from './heap.ts';

describe('Heap', () => {
  it('stays sorted when items are removed from the middle', async () => {
    await fc.assert(
      fc.property(fc.array(fc.record({ value: fc.integer(), taken: fc.boolean() })), (items) => {
        const heap = new Heap<{ value: number; taken: boolean }>((a, b) => a.value < b.value);
        for (const item of items) {
          heap.push(item);
        }
        for (const item of items) {
          if (item.taken) {
            heap.delete(item);
          }
        }
        const out: number[] = [];
        for (let next = heap.pop(); next !== undefined; next = heap.pop()) {
          out.push(next.value);
        }
        const expected = items.filter(({ taken }) => !taken).map(({ value }) => value);
        expect(out).toEqual(expected.sort((a, b) => a - b));
      }),
    );
  });
});
