// What the repair of cluster IPs and node ports finds. Upstream: the repair controllers in pkg/registry/core/service.
import type { IPAddress, Service } from '@wherry/api';
import { familyOf } from '@wherry/formats';
import type { PortRange } from './port-bitmap.ts';

/** The reason and the object are those of its Event. */
export type AllocationProblem =
  | {
      readonly reason: 'ClusterIPOutOfRange' | 'ClusterIPNotAllocated' | 'ClusterIPAlreadyAllocated';
      readonly object: Service;
      readonly address: string;
    }
  | { readonly reason: 'IPAddressNotAllocated'; readonly object: IPAddress }
  | { readonly reason: 'PortNotAllocated' | 'PortAlreadyAllocated'; readonly object: Service; readonly port: number }
  | { readonly reason: 'PortOutOfRange'; readonly object: Service; readonly port: number; readonly range: PortRange };

const RECREATE = 'please recreate service';

export function describeProblem(problem: AllocationProblem): string {
  switch (problem.reason) {
    case 'ClusterIPOutOfRange':
      return `Cluster IP [${familyOf(problem.address)}]: ${problem.address} is not within any configured Service CIDR; ${RECREATE}`;
    case 'ClusterIPNotAllocated':
      return `Cluster IP [${familyOf(problem.address)}]: ${problem.address} is not allocated; repairing`;
    case 'ClusterIPAlreadyAllocated':
      return `Cluster IP [${familyOf(problem.address)}]:${problem.address} was assigned to multiple services; ${RECREATE}`;
    case 'IPAddressNotAllocated': {
      const { metadata, spec } = problem.object;
      const service = `${spec?.parentRef?.namespace}/${spec?.parentRef?.name}`;
      return `IPAddress: ${metadata?.name} for Service ${service} appears to have leaked: cleaning up`;
    }
    case 'PortNotAllocated':
      return `Port ${problem.port} is not allocated; repairing`;
    case 'PortAlreadyAllocated':
      return `Port ${problem.port} was assigned to multiple services; ${RECREATE}`;
    case 'PortOutOfRange':
      return `Port ${problem.port} is not within the port range ${problem.range.from}-${problem.range.to}; ${RECREATE}`;
  }
}
