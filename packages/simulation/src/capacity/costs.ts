import { measuredCosts } from './generated/measured-costs.ts';

/** What a daemon's work costs. A cost that its kind does not have is absent. */
export interface Costs {
  readonly startMs: number;
  /** The percentage of one core that the daemon uses without any request. */
  readonly idlePercent: number;
  /** The cost of each request that arrives, even if it is refused. */
  readonly arrivalMs?: number;
  /** The cost of serving a request, or of sending one. */
  readonly requestMs: number;
  readonly objectMs?: number;
  readonly megabyteMs: number;
  readonly eventMs?: number;
  readonly idleMegabytes: number;
  readonly cachedObjectKilobytes?: number;
  /** Bytes of memory for each byte in the watch cache. */
  readonly cachedByteFactor?: number;
  readonly listedObjectKilobytes?: number;
  /** A list in progress has buffers for one object. This is their size, as a multiple of the object's. */
  readonly listBufferFactor?: number;
  readonly watchKilobytes?: number;
}

export interface CostTable {
  /** The programs and the machine on which they were measured. */
  readonly measuredOn: string;
  readonly apiserver: Costs;
  readonly store: Costs;
  /** Measured on the scheduler, and used for every client of the API. */
  readonly client: Costs;
}

export const MEGABYTE = 1_000_000;
export const KILOBYTE = 1_000;

const table: CostTable = measuredCosts;

/** @param kind of a daemon */
export const costsOf = (kind: string): Costs => (kind === 'apiserver' || kind === 'store' ? table[kind] : table.client);

const labels: Readonly<Record<keyof Costs, readonly [what: string, unit: string]>> = {
  startMs: ['CPU to start', 'ms'],
  idlePercent: ['CPU while idle', '% of a core'],
  arrivalMs: ['CPU for a request that arrives', 'ms'],
  requestMs: ['CPU for a request', 'ms'],
  objectMs: ['CPU for a listed object', 'ms'],
  megabyteMs: ['CPU for a megabyte that is sent or received', 'ms'],
  eventMs: ['CPU for a watch event', 'ms'],
  idleMegabytes: ['Memory while idle', 'MB'],
  cachedObjectKilobytes: ['Memory for a cached object', 'kB'],
  cachedByteFactor: ['Memory for a cached megabyte', 'MB'],
  listedObjectKilobytes: ['Memory for an object of a list in progress', 'kB'],
  listBufferFactor: ['Memory for the buffers of a list in progress', 'times the size of an object'],
  watchKilobytes: ['Memory for an open watch', 'kB'],
};

/** The table as a report shows it. */
export function describeCosts(): { readonly measuredOn: string; readonly rows: readonly (readonly string[])[] } {
  const columns = [table.apiserver, table.store, table.client];
  const rows = (Object.keys(labels) as (keyof Costs)[]).map((key) => {
    const [what, unit] = labels[key];
    return [what, ...columns.map((costs) => (costs[key] === undefined ? '' : `${costs[key]} ${unit}`))];
  });
  return { measuredOn: table.measuredOn, rows: [['What', 'API server', 'Store', 'Other daemons'], ...rows] };
}
