// Which cluster IPs and node ports a Service needs, and how the allocated ones are written into it. The registry
// allocates them, and releases those that the old Service held and the new one does not.
// Upstream: pkg/registry/core/service/storage/alloc.go.
import type { Service, ServiceSpec } from '@wherry/api';
import type { IpFamily } from '@wherry/formats';
import { isHeadless, mayHaveNodePort, needsClusterIp, needsHealthCheckPort, needsNodePort, specOf } from './types.ts';

export interface ServiceNeeds {
  /** The needs are in the order of `spec.clusterIPs`. There are none for headless and ExternalName Services. */
  readonly clusterIPs: readonly ClusterIpNeed[];
  readonly nodePorts: readonly NodePortNeed[];
  /** Undefined if the Service needs none or keeps the one it has. */
  readonly healthCheckNodePort?: PortNeed;
}

export type ClusterIpNeed =
  | { readonly kind: 'auto'; readonly family: IpFamily }
  /** 'kept': the Service already holds it. */
  | { readonly kind: 'fixed' | 'kept'; readonly address: string };

export type PortNeed = { readonly kind: 'auto' } | { readonly kind: 'fixed'; readonly port: number };

export interface NodePortNeed {
  /** The index in `spec.ports`. */
  readonly index: number;
  readonly protocol: string;
  readonly need: PortNeed;
  /** The index of an earlier port whose node port this one shares. */
  readonly sameAs?: number;
}

export interface ServiceGrants {
  readonly clusterIPs: readonly string[];
  /** Node ports by index in `spec.ports`. */
  readonly nodePorts: ReadonlyMap<number, number>;
  readonly healthCheckNodePort?: number;
}

export function serviceNeeds(next: Service, old: Service | undefined): ServiceNeeds {
  const spec = specOf(next);
  const oldSpec = old === undefined ? undefined : specOf(old);
  const healthCheckNodePort = healthCheckNeed(spec, oldSpec);
  return {
    clusterIPs: clusterIpNeeds(spec, oldSpec),
    nodePorts: nodePortNeeds(spec, oldSpec),
    ...(healthCheckNodePort === undefined ? {} : { healthCheckNodePort }),
  };
}

export function grantService(next: Service, grants: ServiceGrants): Service {
  const { clusterIPs, healthCheckNodePort, nodePorts } = grants;
  const [clusterIP] = clusterIPs;
  return {
    ...next,
    spec: {
      ...next.spec,
      ...(clusterIP === undefined ? {} : { clusterIP, clusterIPs }),
      ...(nodePorts.size === 0
        ? {}
        : {
            ports: (next.spec?.ports ?? []).map((port, index) => {
              const nodePort = nodePorts.get(index);
              return nodePort === undefined ? port : { ...port, nodePort };
            }),
          }),
      ...(healthCheckNodePort === undefined ? {} : { healthCheckNodePort }),
    },
  };
}

function clusterIpNeeds(spec: ServiceSpec, oldSpec: ServiceSpec | undefined): readonly ClusterIpNeed[] {
  if (!needsClusterIp(spec) || isHeadless(spec)) {
    return [];
  }
  const held = oldSpec !== undefined && needsClusterIp(oldSpec) ? (oldSpec.clusterIPs ?? []) : [];
  return (spec.ipFamilies ?? []).map((family, index) => {
    const address = spec.clusterIPs?.[index] ?? '';
    if (address === '') {
      return { kind: 'auto', family: family === 'IPv6' ? 'IPv6' : 'IPv4' };
    }
    return { kind: held[index] === address ? 'kept' : 'fixed', address };
  });
}

function nodePortNeeds(spec: ServiceSpec, oldSpec: ServiceSpec | undefined): readonly NodePortNeed[] {
  if (!mayHaveNodePort(spec)) {
    return [];
  }
  // A node port that the Service already holds may move between its ports without a new allocation.
  const held = new Set((oldSpec?.ports ?? []).flatMap((port) => (port.nodePort ? [port.nodePort] : [])));
  const needs: NodePortNeed[] = [];
  const firstIndexByKey = new Map<string, number>();
  for (const [index, port] of (spec.ports ?? []).entries()) {
    const nodePort = port.nodePort ?? 0;
    if (nodePort === 0 ? !needsNodePort(spec) : held.has(nodePort)) {
      continue;
    }
    const need: PortNeed = nodePort === 0 ? { kind: 'auto' } : { kind: 'fixed', port: nodePort };
    // Ports that differ only in protocol share one node port, and so do ports that request the same number.
    const key = nodePort === 0 ? `port ${port.port}` : `number ${nodePort}`;
    const first = firstIndexByKey.get(key);
    if (first === undefined) {
      firstIndexByKey.set(key, index);
    }
    needs.push({
      index,
      protocol: port.protocol ?? 'TCP',
      need,
      ...(first === undefined ? {} : { sameAs: first }),
    });
  }
  return needs;
}

function healthCheckNeed(spec: ServiceSpec, oldSpec: ServiceSpec | undefined): PortNeed | undefined {
  if (!needsHealthCheckPort(spec)) {
    return undefined;
  }
  const port = spec.healthCheckNodePort ?? 0;
  if (port === 0) {
    return { kind: 'auto' };
  }
  const isKept = oldSpec !== undefined && needsHealthCheckPort(oldSpec) && oldSpec.healthCheckNodePort === port;
  return isKept ? undefined : { kind: 'fixed', port };
}
