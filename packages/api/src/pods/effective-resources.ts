// Upstream: k8s.io/component-helpers/resource/helpers.go, with UseStatusResources.
import { jsonEqual } from '@wherry/formats';
import type { Container, Pod } from '../generated/types.ts';
import { compareQuantities } from '../quantity/quantity.ts';

type Amounts = Readonly<Record<string, string>>;

/**
 * The pod with the requests or limits that its node and its quotas must account for (KEP-1287). During an in-place
 * resize these are the maximum of the spec and the status; if the resize is infeasible, the status alone.
 */
export function withEffectiveResources(pod: Pod, field: 'requests' | 'limits' = 'requests'): Pod {
  const { spec, status } = pod;
  const statuses = [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])];
  if (spec === undefined || statuses.every((each) => each.resources === undefined && !each.allocatedResources)) {
    return pod;
  }
  const isInfeasible = status?.conditions?.some(
    ({ type, reason }) => type === 'PodResizePending' && reason === 'Infeasible',
  );
  const effective = (container: Container): Container => {
    const reported = statuses.find(({ name }) => name === container.name);
    const wanted = container.resources?.[field];
    const allocated = field === 'requests' ? reported?.allocatedResources : undefined;
    if (reported?.resources === undefined && allocated === undefined) {
      return container;
    }
    const amounts = largest([isInfeasible ? undefined : wanted, reported?.resources?.[field], allocated]);
    if (jsonEqual(amounts, wanted ?? {})) {
      return container;
    }
    return { ...container, resources: { ...container.resources, [field]: amounts } };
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

function largest(lists: readonly (Amounts | undefined)[]): Amounts {
  const result: Record<string, string> = {};
  for (const amounts of lists) {
    for (const [name, amount] of Object.entries(amounts ?? {})) {
      const known = result[name];
      if (known === undefined || compareQuantities(amount, known) > 0) {
        result[name] = amount;
      }
    }
  }
  return result;
}
