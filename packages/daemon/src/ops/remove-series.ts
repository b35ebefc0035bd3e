// Prometheus' clients keep a series for ever. One whose labels name an object must be removed with that object.
import type { Registry } from '@prometheus-io/client';
import { getOrInsert } from '@wherry/formats';

/** Whether the series of this metric describes something that no longer exists. */
export type IsGone = (labels: Readonly<Partial<Record<string, string | number>>>, metric: string) => boolean;

const removers = new WeakMap<Registry, ((isGone: IsGone) => void)[]>();

/** Registers a holder of series for removals: each kind of metric, and code that keeps series for a hot path. */
export function onSeriesRemoval(registry: Registry, remove: (isGone: IsGone) => void): void {
  getOrInsert(removers, registry, () => []).push(remove);
}

/**
 * Removes series from all metrics of the registry. A gauge stays until it is 0, because work that it counts may still end
 * and count it down.
 */
export function removeSeries(registry: Registry, isGone: IsGone): void {
  for (const remove of removers.get(registry) ?? []) {
    remove(isGone);
  }
}
