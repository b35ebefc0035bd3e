import { expect, test } from 'vitest';
import { Receiver } from './receiver.ts';

const range = (start: number, end = start + 1) => ({ start, end });

test('what arrives beyond a gap is selected, and is read when the gap closes (RFC 2018)', () => {
  const receiver = new Receiver(0);
  expect([0, 2, 4].map((start) => receiver.receive(range(start), 0))).toEqual([1, 0, 0]);
  expect(receiver.acknowledgement).toMatchObject({ next: 1, selected: [range(2), range(4)] });
  expect(receiver.receive(range(1), 0)).toBe(2);
  expect(receiver.acknowledgement).toMatchObject({ next: 3, selected: [range(4)] });
});

test('a packet without data is not selected', () => {
  const receiver = new Receiver(0);
  receiver.receive(range(3, 3), 0);
  expect(receiver.acknowledgement.selected).toEqual([]);
});

test.each([
  ['the next segment', range(2), 20],
  ['an acknowledgement', range(2, 2), 20],
  ['a segment beyond a gap', range(3), 10],
  ['an old segment', range(0), 10],
])('the timestamp that is echoed after %s (RFC 7323, 4.3)', (_, arrived, echoMs) => {
  const receiver = new Receiver(0);
  receiver.receive(range(0, 2), 10);
  receiver.receive(arrived, 20);
  expect(receiver.acknowledgement.echoMs).toBe(echoMs);
});
