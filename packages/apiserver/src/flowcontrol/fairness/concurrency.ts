// Upstream: k8s.io/apiserver/pkg/util/flowcontrol/conc_alloc.go.

/** A priority level's concurrency limits, in seats. */
export interface LevelSeats {
  /** The level's share of the server's seats. */
  readonly nominal: number;
  /** The seats that it never lends. */
  readonly min: number;
  /** The level's limit, including the seats that it may borrow. */
  readonly max: number;
}

export interface LevelShares {
  readonly shares: number;
  readonly lendablePercent: number;
  /** Undefined for no limit. */
  readonly borrowingLimitPercent: number | undefined;
}

/** Divides a server's seats among levels by their shares (KEP-1040). */
export function seatsOf(levels: ReadonlyMap<string, LevelShares>, serverSeats: number): Map<string, LevelSeats> {
  const total = Math.max(
    1,
    [...levels.values()].reduce((sum, { shares }) => sum + shares, 0),
  );
  const seats = new Map<string, LevelSeats>();
  for (const [name, { shares, lendablePercent, borrowingLimitPercent }] of levels) {
    const nominal = Math.ceil((serverSeats * shares) / total);
    const lendable = Math.round((nominal * lendablePercent) / 100);
    const max =
      borrowingLimitPercent === undefined
        ? Math.max(nominal, serverSeats)
        : nominal + Math.round((nominal * borrowingLimitPercent) / 100);
    seats.set(name, { nominal, min: nominal - lendable, max });
  }
  return seats;
}

export interface Demand extends LevelSeats {
  /** The seats that would serve all its requests without queuing. */
  readonly wanted: number;
}

/**
 * Lends idle seats to the levels that need more. Each level gets the same multiple of its demand, within its limits, so
 * that the total equals the sum of the nominal limits.
 */
export function lendSeats(levels: ReadonlyMap<string, Demand>): Map<string, number> {
  const all = [...levels.values()];
  const available = all.reduce((sum, { nominal }) => sum + nominal, 0);
  const lowerBound = ({ min, nominal, wanted }: Demand) => Math.max(min, Math.min(nominal, wanted));
  const allocation = (level: Demand, fraction: number) =>
    Math.min(level.max, Math.max(lowerBound(level), fraction * Math.max(1, level.wanted)));
  const total = (fraction: number) => all.reduce((sum, level) => sum + allocation(level, fraction), 0);
  let low = 0;
  let high = Math.max(1, available);
  // The total is monotonic in the fraction, so bisection finds it; 40 steps are far more precise than one seat.
  for (let step = 0; step < 40; step++) {
    const middle = (low + high) / 2;
    if (total(middle) > available) {
      high = middle;
    } else {
      low = middle;
    }
  }
  return new Map([...levels].map(([name, level]) => [name, Math.round(allocation(level, low))]));
}
