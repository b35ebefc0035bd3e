import { type Container, type ContainerStatus, compareQuantities, getCondition, type Pod } from '@wherry/api';
import { jsonEqual } from '@wherry/formats';

type Amounts = Readonly<Record<string, string>>;

/**
 * The pod with the requests that its node must account for (KEP-1287). During an in-place resize these are the maximum
 * of the spec and the status; if the resize is infeasible, the status alone.
 */
export function withEffectiveRequests(pod: Pod): Pod {
  const { spec, status } = pod;
  const statuses = [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])];
  if (spec === undefined || statuses.every((each) => each.resources === undefined && !each.allocatedResources)) {
    return pod;
  }
  const isInfeasible = getCondition(status?.conditions, 'PodResizePending')?.reason === 'Infeasible';
  const effective = (container: Container): Container => {
    const containerStatus = statuses.find(({ name }) => name === container.name);
    const wanted = container.resources?.requests;
    const requests =
      containerStatus === undefined ? wanted : maxRequests(containerStatus, isInfeasible ? undefined : wanted);
    return requests === undefined || jsonEqual(requests, wanted ?? {})
      ? container
      : { ...container, resources: { ...container.resources, requests } };
  };
  const { containers, initContainers } = spec;
  return {
    ...pod,
    spec: {
      ...spec,
      containers: containers.map(effective),
      ...(initContainers !== undefined && { initContainers: initContainers.map(effective) }),
    },
  };
}

function maxRequests({ resources, allocatedResources }: ContainerStatus, wanted: Amounts | undefined): Amounts {
  const effective: Record<string, string> = {};
  for (const amounts of [wanted, resources?.requests, allocatedResources]) {
    for (const [name, amount] of Object.entries(amounts ?? {})) {
      const known = effective[name];
      if (known === undefined || compareQuantities(amount, known) > 0) effective[name] = amount;
    }
  }
  return effective;
}
