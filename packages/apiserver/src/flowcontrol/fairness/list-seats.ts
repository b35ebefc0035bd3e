// Upstream: k8s.io/apiserver/pkg/util/flowcontrol/request/list_work_estimator.go.

/** The list size that costs one seat. */
const BYTES_PER_SEAT = 100_000;
/** Upstream has the same limit: lists are streamed, so one never holds more than this in memory. */
const BYTES_AT_ONCE_MAX = 1_000_000;
/** The largest fraction of a level's seats that one request may take. */
export const LEVEL_FRACTION_MAX = 0.15;

/**
 * The seats of a list, by its estimated size.
 * @param limit the list's limit; 0 for none
 */
export function listSeats(
  resource: { readonly count: number; readonly sizeBytes: number },
  limit: number,
  levelSeats: number,
) {
  const items = limit > 0 ? Math.min(limit, resource.count) : resource.count;
  const sizeBytes = resource.count === 0 ? 0 : (resource.sizeBytes / resource.count) * items;
  const wanted = Math.ceil(Math.min(sizeBytes, BYTES_AT_ONCE_MAX) / BYTES_PER_SEAT);
  return Math.max(1, Math.min(wanted, Math.ceil(levelSeats * LEVEL_FRACTION_MAX)));
}
