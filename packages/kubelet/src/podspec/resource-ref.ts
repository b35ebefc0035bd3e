// `resourceFieldRef`: a container's requests and limits as numbers, rounded up in units of the divisor.
import { milliValue, type Pod, quantityToNumber, type ResourceFieldSelector } from '@wherry/api';
import { containerNamed } from './pod-containers.ts';

/** The node's allocatable resources, which stand in for a limit that is not set. */
export interface NodeAllocatable {
  readonly cpuMillis: number;
  readonly memoryBytes: number;
  readonly ephemeralStorageBytes: number;
}

function amountOf(resource: string, quantity: string | undefined): number {
  if (quantity === undefined) {
    return 0;
  }
  return resource === 'cpu' ? milliValue(quantity) : quantityToNumber(quantity);
}

/** An absent or zero limit defaults to the pod-level limit, or else to the node's allocatable. */
function defaultLimit(pod: Pod, resource: string, node: NodeAllocatable): number {
  if (resource.startsWith('hugepages-')) {
    return 0;
  }
  if (resource === 'ephemeral-storage') {
    return node.ephemeralStorageBytes;
  }
  const ofPod = amountOf(resource, pod.spec?.resources?.limits?.[resource]);
  return ofPod || (resource === 'cpu' ? node.cpuMillis : node.memoryBytes);
}

/** The value as decimal text; undefined if the container or the resource name is unknown. */
export function resourceField(
  pod: Pod,
  selector: ResourceFieldSelector,
  ownContainer: string,
  node: NodeAllocatable,
): string | undefined {
  const name = selector.containerName || ownContainer;
  const container = containerNamed(pod, name);
  const cut = selector.resource.indexOf('.');
  const list = selector.resource.slice(0, cut);
  const resource = selector.resource.slice(cut + 1);
  if (container === undefined || (list !== 'limits' && list !== 'requests')) {
    return undefined;
  }
  if (!/^(?:cpu|memory|ephemeral-storage|hugepages-.+)$/.test(resource)) {
    return undefined;
  }
  const given = amountOf(resource, container.resources?.[list]?.[resource]);
  const amount = given === 0 && list === 'limits' ? defaultLimit(pod, resource, node) : given;
  return String(Math.ceil(amount / (amountOf(resource, selector.divisor || '1') || amountOf(resource, '1'))));
}
