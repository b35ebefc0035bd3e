import { fnv1a32 } from '@wherry/formats';

/**
 * Shuffle sharding (KEP-1040): a flow always gets the same hand of queues, and most other flows get a different one, so
 * a flow that fills its queues rarely blocks another.
 * @param deckSize number of queues
 * @param handSize at most `deckSize`
 * @returns distinct queue numbers below `deckSize`
 */
export function dealHand(flow: string, deckSize: number, handSize: number): number[] {
  let state = fnv1a32(flow);
  const hand: number[] = [];
  for (let dealt = 0; dealt < handSize; dealt++) {
    state = mixed(state);
    let card = state % deckSize;
    while (hand.includes(card)) {
      card = (card + 1) % deckSize;
    }
    hand.push(card);
  }
  return hand;
}

/** One step of splitmix32, in which every input bit affects all output bits. */
function mixed(state: number): number {
  let mix = (state + 0x9e3779b9) | 0;
  mix = Math.imul(mix ^ (mix >>> 16), 0x21f0aaad);
  mix = Math.imul(mix ^ (mix >>> 15), 0x735a2d97);
  return (mix ^ (mix >>> 15)) >>> 0;
}
