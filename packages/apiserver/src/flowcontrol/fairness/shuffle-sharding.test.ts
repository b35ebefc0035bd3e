import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { dealHand } from './shuffle-sharding.ts';

describe('dealHand', () => {
  it('deals distinct queues, the same ones each time', async () => {
    const game = fc.record({
      flow: fc.string(),
      deck: fc.integer({ min: 1, max: 200 }),
      hand: fc.integer({ min: 1, max: 8 }),
    });
    await fc.assert(
      fc.property(game, ({ flow, deck, hand }) => {
        const size = Math.min(deck, hand);
        const dealt = dealHand(flow, deck, size);
        expect(new Set(dealt).size).toBe(size);
        expect(dealt.every((card) => card >= 0 && card < deck)).toBe(true);
        expect(dealHand(flow, deck, size)).toEqual(dealt);
      }),
    );
  });

  it('leaves almost every flow a queue that a given other flow does not have', () => {
    const flood = new Set(dealHand('flood', 128, 6));
    const covered = Array.from({ length: 10_000 }, (_, i) => dealHand(`flow-${i}`, 128, 6)).filter((hand) =>
      hand.every((queue) => flood.has(queue)),
    );
    expect(covered).toHaveLength(0);
  });

  it('uses all queues about equally', () => {
    const uses = new Array<number>(64).fill(0);
    for (let i = 0; i < 6_400; i++) {
      for (const queue of dealHand(`user-${i}`, 64, 6)) {
        uses[queue] = (uses[queue] ?? 0) + 1;
      }
    }
    expect(Math.min(...uses)).toBeGreaterThan(450);
    expect(Math.max(...uses)).toBeLessThan(750);
  });
});
