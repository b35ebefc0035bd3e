// Which devices a container gets. Devices are those that a plugin of this node tells of, by their ids.

/** Devices of containers: pod uid → container → resource → ids. */
export type Holdings = ReadonlyMap<string, ReadonlyMap<string, ReadonlyMap<string, readonly string[]>>>;

export interface DeviceWish {
  readonly podUid: string;
  readonly resource: string;
  readonly count: number;
  /** The pod's init containers that end before this container starts: what they had is free for it. */
  readonly predecessors: readonly string[];
}

export interface DeviceOffer {
  /** Taken first, in this order. */
  readonly mustInclude: readonly string[];
  /** All that may be taken, those included. */
  readonly available: readonly string[];
}

/** @param healthy ids of the resource's healthy devices */
export function offerDevices(wish: DeviceWish, healthy: readonly string[], holdings: Holdings): DeviceOffer {
  const taken = new Set<string>();
  const inherited = new Set<string>();
  for (const [podUid, containers] of holdings) {
    for (const [container, held] of containers) {
      const isBefore = podUid === wish.podUid && wish.predecessors.includes(container);
      for (const id of held.get(wish.resource) ?? []) (isBefore ? inherited : taken).add(id);
    }
  }
  const available = healthy.filter((id) => !taken.has(id));
  return { available, mustInclude: available.filter((id) => inherited.has(id)).slice(0, wish.count) };
}

/** @param preferred what the plugin would choose; whatever does not fit the offer is left out */
export function chooseDevices(
  { available, mustInclude }: DeviceOffer,
  count: number,
  preferred: readonly string[],
): readonly string[] | undefined {
  if (available.length < count) return undefined;
  const wanted = [...mustInclude, ...preferred.filter((id) => available.includes(id)), ...available];
  return [...new Set(wanted)].slice(0, count);
}
