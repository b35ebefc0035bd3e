// What a simulated container uses: `hollow.wherry.io/usage-cpu` and `usage-memory` say so as quantities, for all containers
// of the pod or, with `.<container>` behind, for one. Else it is half of what it asked for.
import { milliValue, type Pod, quantityToNumber } from '@wherry/api';
import { hollowAnnotation, isUsage } from './behaviour.ts';

export interface HollowUsage {
  readonly cpuMillis: number;
  readonly memoryBytes: number;
}

const shareOfRequests = 0.5;

export function hollowUsage(pod: Pod, container: string): HollowUsage {
  const specs = [...(pod.spec?.containers ?? []), ...(pod.spec?.initContainers ?? [])];
  const requests = specs.find(({ name }) => name === container)?.resources?.requests ?? {};
  const read = (what: string, resource: string, numberOf: (quantity: string) => number): number => {
    const said = hollowAnnotation(pod, what, container);
    if (said !== undefined && isUsage(said)) return numberOf(said);
    const asked = requests[resource];
    return asked === undefined ? 0 : numberOf(asked) * shareOfRequests;
  };
  return {
    cpuMillis: read('usage-cpu', 'cpu', (quantity) => Number(milliValue(quantity))),
    memoryBytes: read('usage-memory', 'memory', quantityToNumber),
  };
}
