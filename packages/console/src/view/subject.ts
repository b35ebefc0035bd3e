/** The parts of the map, in their usual order. `machines` is the first three in another arrangement. */
export const mapParts = [
  'store',
  'api',
  'controllers',
  'clients',
  'nodes',
  'services',
  'workloads',
  'namespaces',
  'machines',
] as const;

export type MapPart = (typeof mapParts)[number];

/** What the map brings forward, in this order. It folds the other parts. */
export type Subject = readonly {
  readonly part: MapPart;
  /** Limits the controllers and Services to those whose names begin with one of these prefixes. */
  readonly only?: readonly string[];
}[];

export const isNamed = (name: string, only: readonly string[] | undefined): boolean =>
  only?.some((start) => name.startsWith(start)) ?? true;
