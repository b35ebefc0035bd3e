import { type ApiObject, isPodActive, type Node, objectKey, type Pod, type Service } from '@wherry/api';
import type { SimulatedCluster } from '@wherry/simulation';
import type { StoredObjects } from '../stored-objects.ts';
import type { Check, CheckContext } from './invariants.ts';

const clusterIpsOf = ({ spec }: Service) => (spec?.clusterIPs ?? []).filter((ip) => ip !== 'None');
const nodePortsOf = ({ spec }: Service) =>
  [...new Set([spec?.healthCheckNodePort, ...(spec?.ports ?? []).map(({ nodePort }) => nodePort)])]
    .filter((port) => port !== undefined)
    .map((port) => `port ${port}`);

/** What the objects of each kind hold exclusively. */
const holdings: Readonly<Record<string, (object: never) => readonly string[]>> = {
  Service: (service: Service) => [...clusterIpsOf(service), ...nodePortsOf(service)],
  Node: ({ spec }: Node) => spec?.podCIDRs ?? [],
};

/** No cluster IP, node port or pod CIDR has two holders. */
export function checkAllocations({ stored }: CheckContext): Check {
  return ({ kind, key, now }) => {
    const heldBy = holdings[kind] as ((object: ApiObject) => readonly string[]) | undefined;
    if (heldBy === undefined || now === undefined) {
      return;
    }
    for (const other of stored.list(kind)) {
      const shared = other === now ? undefined : heldBy(other).find((held) => heldBy(now).includes(held));
      if (shared !== undefined) {
        throw new Error(`${kind} ${key} has ${shared}, and so has ${objectKey(other)}`);
      }
    }
  };
}

/** Lists the addresses and ports that are allocated to nothing, or in use without being allocated. */
export function leaks({ nodes }: SimulatedCluster, stored: StoredObjects): readonly string[] {
  const services = stored.list<Service>('Service');
  const used = new Set([...services.flatMap(clusterIpsOf), ...services.flatMap(nodePortsOf)]);
  const allocated = new Set([...stored.list('IPAddress').map(objectKey), ...allocatedPorts(stored)]);
  const pods = stored.list<Pod>('Pod').filter((pod) => isPodActive(pod) && pod.status?.podIP !== undefined);
  const wanted = new Set(
    pods.flatMap(({ spec, status }) =>
      (spec?.containers[0]?.ports ?? []).map(({ hostPort }) => `${spec?.nodeName}:${hostPort} to ${status?.podIP}`),
    ),
  );
  const forwarded = new Set(
    nodes.machines.flatMap(({ name, hostPorts }) =>
      hostPorts.map(({ hostPort, podIp }) => `${name}:${hostPort} to ${podIp}`),
    ),
  );
  return [
    ...[...forwarded.difference(wanted)].map((rule) => `no pod has the host port ${rule}`),
    ...[...wanted.difference(forwarded)].map((rule) => `the host port ${rule} is not forwarded`),
    ...[...allocated.difference(used)].map((held) => `${held} is allocated to no Service`),
    ...[...used.difference(allocated)].map((held) => `${held} is in use, but not allocated`),
    ...[...Map.groupBy(pods, ({ status }) => status?.podIP)].flatMap(([ip, users]) =>
      users.length > 1 ? [`${users.map(objectKey).join(' and ')} have ${ip}`] : [],
    ),
  ];
}

function allocatedPorts(stored: StoredObjects): readonly string[] {
  const [{ range = '0-0', data = '' } = {}] = stored.list<ApiObject & { range: string; data: string }>(
    'RangeAllocation',
  );
  const from = Number.parseInt(range, 10);
  // The bitmap is one big-endian integer, so the first port is in its last byte.
  return [...Buffer.from(data, 'base64').reverse()].flatMap((byte, at) =>
    [0, 1, 2, 3, 4, 5, 6, 7].flatMap((bit) => ((byte >> bit) & 1 ? [`port ${from + 8 * at + bit}`] : [])),
  );
}
