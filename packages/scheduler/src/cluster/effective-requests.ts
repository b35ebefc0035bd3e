import { type Container, type ContainerStatus, compareQuantities, getCondition, type Pod } from '@wherry/api';

type Amounts = Readonly<Record<string, string>>;

/**
 * A running pod with what its node holds for it: while containers are being resized in place that is the larger of
 * what is wanted and what they still have, and only the latter when the node can never grant the wish (KEP-1287).
 */
export function withHeldRequests(pod: Pod): Pod {
  const { spec, status } = pod;
  const statuses = [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])];
  if (spec === undefined || statuses.every((each) => each.resources === undefined && !each.allocatedResources)) {
    return pod;
  }
  const isInfeasible = getCondition(status?.conditions, 'PodResizePending')?.reason === 'Infeasible';
  const held = (container: Container): Container => {
    const own = statuses.find(({ name }) => name === container.name);
    const wanted = container.resources?.requests;
    const requests = own === undefined ? wanted : heldOf(own, isInfeasible ? undefined : wanted);
    return requests === undefined || sameAmounts(requests, wanted)
      ? container
      : { ...container, resources: { ...container.resources, requests } };
  };
  const { containers, initContainers } = spec;
  return {
    ...pod,
    spec: {
      ...spec,
      containers: containers.map(held),
      ...(initContainers !== undefined && { initContainers: initContainers.map(held) }),
    },
  };
}

function heldOf({ resources, allocatedResources }: ContainerStatus, wanted: Amounts | undefined): Amounts {
  const held: Record<string, string> = {};
  for (const amounts of [wanted, resources?.requests, allocatedResources]) {
    for (const [name, amount] of Object.entries(amounts ?? {})) {
      const known = held[name];
      if (known === undefined || compareQuantities(amount, known) > 0) held[name] = amount;
    }
  }
  return held;
}

function sameAmounts(left: Amounts, right: Amounts = {}): boolean {
  const names = Object.keys(left);
  return names.length === Object.keys(right).length && names.every((name) => left[name] === right[name]);
}
