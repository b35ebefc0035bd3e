/** The metric that counts the requests that a daemon serves, by its kind. */
export const requestCounters: Readonly<Record<string, string>> = {
  apiserver: 'apiserver_request_total',
  dns: 'coredns_dns_requests_total',
  ingress: 'ingress_controller_requests',
};

/** A reading of a counter. */
export interface Count {
  readonly atMs: number;
  readonly value: number;
  /**
   * The increase per second since the previous reading. It is absent for the first reading and after a counter reset.
   */
  readonly rate?: number;
}

export function nextCount(last: Count | undefined, value: number, atMs: number): Count {
  if (last === undefined || value < last.value) {
    return { atMs, value };
  }
  if (atMs <= last.atMs) {
    return last;
  }
  const rate = Math.ceil((1000 * (value - last.value)) / (atMs - last.atMs));
  return { atMs, value, rate };
}

/** The rates that are not zero. */
export const ratesOf = (counts: ReadonlyMap<string, Count>): Readonly<Record<string, number>> =>
  Object.fromEntries([...counts].flatMap(([key, { rate = 0 }]) => (rate > 0 ? [[key, rate]] : [])));
