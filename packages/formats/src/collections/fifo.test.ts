import { expect, it } from 'vitest';
import { Fifo } from './fifo.ts';

it('shift follows additions and deletions, also after the queue was empty', () => {
  const queue = new Fifo().set('a', 1).set('b', 2).set('c', 3).set('a', 4);
  queue.delete('b');
  expect(queue.shift()).toBe(4);
  queue.set('a', 5);
  expect([queue.shift(), queue.shift(), queue.shift(), queue.size]).toEqual([3, 5, undefined, 0]);
  queue.set('d', 6).set('e', 7);
  expect(queue.shift()).toBe(6);
  queue.clear();
  queue.set('f', 8);
  expect([queue.shift(), queue.shift()]).toEqual([8, undefined]);
});
