// Chooses the devices for a container.
// Upstream: pkg/kubelet/cm/devicemanager/manager.go, devicesToAllocate.

/** Devices of containers: pod uid → container → resource → ids. */
export type DeviceAssignments = ReadonlyMap<string, ReadonlyMap<string, ReadonlyMap<string, readonly string[]>>>;

export interface DeviceRequest {
  readonly podUid: string;
  readonly resource: string;
  readonly count: number;
  /** The pod's init containers that exit before this container starts. It can reuse their devices. */
  readonly predecessors: readonly string[];
}

export interface DeviceOffer {
  /** Reused devices, which are chosen first. */
  readonly mustInclude: readonly string[];
  /** All candidates, `mustInclude` among them. */
  readonly available: readonly string[];
}

/** @param healthy ids of the resource's healthy devices */
export function offerDevices(
  request: DeviceRequest,
  healthy: readonly string[],
  assignments: DeviceAssignments,
): DeviceOffer {
  const taken = new Set<string>();
  const inherited = new Set<string>();
  for (const [podUid, containers] of assignments) {
    for (const [container, held] of containers) {
      const isBefore = podUid === request.podUid && request.predecessors.includes(container);
      for (const id of held.get(request.resource) ?? []) {
        (isBefore ? inherited : taken).add(id);
      }
    }
  }
  const available = healthy.filter((id) => !taken.has(id));
  return { available, mustInclude: available.filter((id) => inherited.has(id)).slice(0, request.count) };
}

/** @param preferred the plugin's preference; unavailable devices in it are ignored */
export function chooseDevices(
  { available, mustInclude }: DeviceOffer,
  count: number,
  preferred: readonly string[],
): readonly string[] | undefined {
  if (available.length < count) {
    return undefined;
  }
  const wanted = [...mustInclude, ...preferred.filter((id) => available.includes(id)), ...available];
  return [...new Set(wanted)].slice(0, count);
}
