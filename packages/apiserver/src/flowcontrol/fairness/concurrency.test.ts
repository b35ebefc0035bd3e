import { mandatoryLevels, suggestedLevels } from '@wherry/kinds';
import { describe, expect, it } from 'vitest';
import { type Demand, lendSeats, seatsOf } from './concurrency.ts';

describe('seatsOf', () => {
  it("divides a server's 600 seats as upstream documents it", () => {
    const shares = new Map(
      [...mandatoryLevels, ...suggestedLevels].map(({ metadata, spec }) => [
        metadata?.name ?? '',
        {
          shares: spec?.limited?.nominalConcurrencyShares ?? 0,
          lendablePercent: spec?.limited?.lendablePercent ?? 0,
          borrowingLimitPercent: undefined,
        },
      ]),
    );
    const seats = seatsOf(shares, 600);
    expect(Object.fromEntries([...seats].map(([name, { nominal, min }]) => [name, [nominal, min]]))).toEqual({
      exempt: [0, 0],
      'catch-all': [13, 13],
      system: [74, 50],
      'node-high': [98, 73],
      'leader-election': [25, 25],
      'workload-high': [98, 49],
      'workload-low': [245, 24],
      'global-default': [49, 24],
    });
  });

  it('limits borrowing where that is configured', () => {
    const seats = seatsOf(new Map([['a', { shares: 1, lendablePercent: 50, borrowingLimitPercent: 20 }]]), 10);
    expect(seats.get('a')).toEqual({ nominal: 10, min: 5, max: 12 });
  });
});

describe('lendSeats', () => {
  const level = (wanted: number, part: Partial<Demand> = {}): Demand => ({
    nominal: 10,
    min: 5,
    max: 40,
    wanted,
    ...part,
  });

  it.each<[string, Record<string, Demand>, Record<string, number>]>([
    ['no level has demand', { a: level(0), b: level(0) }, { a: 10, b: 10 }],
    ['the busy one borrows what the idle one lends', { a: level(30), b: level(0) }, { a: 15, b: 5 }],
    ['two that want the same get the same', { a: level(40), b: level(40) }, { a: 10, b: 10 }],
    ['no level lends seats that it needs', { a: level(40), b: level(8) }, { a: 12, b: 8 }],
    ['no level borrows beyond its limit', { a: level(40, { max: 12 }), b: level(0) }, { a: 12, b: 8 }],
  ])('%s', (_name, levels, expected) => {
    expect(Object.fromEntries(lendSeats(new Map(Object.entries(levels))))).toEqual(expected);
  });
});
