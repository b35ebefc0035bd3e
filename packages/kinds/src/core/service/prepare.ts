// What a Service keeps, loses and is given when it is written, before anything is allocated.
import type { Service, ServicePort, ServiceSpec } from '@wherry/api';
import type { IpFamily } from '@wherry/formats';
import { semanticEqual } from '../../validation/equality.ts';
import { settleFamilies } from './families.ts';
import {
  isExternallyAccessible,
  mayHaveNodePort,
  needsClusterIp,
  needsHealthCheckPort,
  needsNodePort,
  specOf,
} from './types.ts';

export function prepareNewService(service: Service, clusterFamilies: readonly IpFamily[]): Service {
  const spec = withSharedNodePorts(withAllAddresses(specOf(service)));
  return { ...service, spec: withFamilies(spec, undefined, clusterFamilies) };
}

export function prepareServiceUpdate(next: Service, old: Service, clusterFamilies: readonly IpFamily[]): Service {
  const before = specOf(old);
  const spec = withoutOtherTypesFields(withAllocated(specOf(next), before), before);
  return { ...next, spec: withFamilies(withSharedNodePorts(spec), before, clusterFamilies) };
}

/** Old clients know only the first of the addresses. */
function withAllAddresses(spec: ServiceSpec): ServiceSpec {
  return spec.clusterIP && (spec.clusterIPs ?? []).length === 0 ? { ...spec, clusterIPs: [spec.clusterIP] } : spec;
}

/** What was allocated once stays, when the client left it out: that is how `kubectl replace` works. */
function withAllocated(spec: ServiceSpec, before: ServiceSpec): ServiceSpec {
  let next = withAddressesOf(spec, before);
  if (needsNodePort(before) && needsNodePort(spec)) next = withNodePortsOf(next, before);
  if (needsHealthCheckPort(before) && needsHealthCheckPort(spec) && !spec.healthCheckNodePort) {
    const port = before.healthCheckNodePort;
    if (port !== undefined) next = { ...next, healthCheckNodePort: port };
  }
  return next;
}

function withAddressesOf(spec: ServiceSpec, before: ServiceSpec): ServiceSpec {
  const { clusterIP: first = '', clusterIPs: all = [], ...rest } = spec;
  const old = { first: before.clusterIP ?? '', all: before.clusterIPs ?? [] };
  const isKept = needsClusterIp(before) && needsClusterIp(spec);
  const clusterIP = isKept && first === '' ? old.first : first;
  let clusterIPs = isKept && all.length === 0 ? old.all : all;
  // An old client changes the first and sends back what it read of the others.
  if (clusterIP !== old.first && semanticEqual(clusterIPs, old.all)) clusterIPs = clusterIP === '' ? [] : [clusterIP];
  return {
    ...rest,
    ...(clusterIP === '' ? {} : { clusterIP }),
    ...(clusterIPs.length === 0 ? {} : { clusterIPs }),
  };
}

function withNodePortsOf(spec: ServiceSpec, before: ServiceSpec): ServiceSpec {
  const ports = spec.ports ?? [];
  if (ports.every((port) => port.nodePort)) return spec;
  const known = new Map((before.ports ?? []).map((port) => [port.name ?? '', port.nodePort]));
  const used = new Set(ports.flatMap((port) => (port.nodePort ? [port.nodePort] : [])));
  return {
    ...spec,
    ports: ports.map((port) => {
      const nodePort = known.get(port.name ?? '');
      if (port.nodePort || !nodePort || used.has(nodePort)) return port;
      return { ...port, nodePort };
    }),
  };
}

/** Fields that only make sense for the old type go, unless the client has set them anew: then it hears about it. */
function withoutOtherTypesFields(spec: ServiceSpec, before: ServiceSpec): ServiceSpec {
  const drop = new Set<keyof ServiceSpec>();
  const dropSame = (...fields: (keyof ServiceSpec)[]): void => {
    for (const field of fields) if (semanticEqual(spec[field], before[field])) drop.add(field);
  };
  if (needsClusterIp(before) && !needsClusterIp(spec)) {
    dropSame('clusterIP', 'clusterIPs', 'ipFamilies', 'ipFamilyPolicy');
  }
  if (needsHealthCheckPort(before) && !needsHealthCheckPort(spec)) dropSame('healthCheckNodePort');
  if (before.type === 'LoadBalancer' && spec.type !== 'LoadBalancer') {
    dropSame('allocateLoadBalancerNodePorts', 'loadBalancerClass');
  }
  if (isExternallyAccessible(before) && !isExternallyAccessible(spec)) dropSame('externalTrafficPolicy');
  const entries = Object.entries(spec).filter(([field]) => !drop.has(field as keyof ServiceSpec));
  const kept = drop.size === 0 ? spec : (Object.fromEntries(entries) as ServiceSpec);
  if (!mayHaveNodePort(before) || mayHaveNodePort(spec) || addsNodePorts(spec, before)) return kept;
  return { ...kept, ports: (kept.ports ?? []).map(({ nodePort: _nodePort, ...port }) => port) };
}

/** One service port over TCP and UDP gets one node port, as DNS needs it. */
function withSharedNodePorts(spec: ServiceSpec): ServiceSpec {
  const ports = spec.ports ?? [];
  if (!needsNodePort(spec) || ports.length < 2) return spec;
  const sharedWith = (port: ServicePort): number | undefined =>
    ports.find((other) => other.nodePort && other.port === port.port && other.protocol !== port.protocol)?.nodePort;
  if (ports.every((port) => port.nodePort || sharedWith(port) === undefined)) return spec;
  return {
    ...spec,
    ports: ports.map((port) => {
      const nodePort = port.nodePort ? undefined : sharedWith(port);
      return nodePort === undefined ? port : { ...port, nodePort };
    }),
  };
}

/** What cannot be settled stays as it came, for validation to speak of it. */
function withFamilies(
  spec: ServiceSpec,
  before: ServiceSpec | undefined,
  clusterFamilies: readonly IpFamily[],
): ServiceSpec {
  if (!needsClusterIp(spec)) {
    const { internalTrafficPolicy: _policy, ...rest } = spec;
    return rest;
  }
  const settled = settleFamilies(spec, before, clusterFamilies);
  return settled.kind === 'settled' ? settled.spec : spec;
}

function addsNodePorts(spec: ServiceSpec, before: ServiceSpec): boolean {
  const old = new Set((before.ports ?? []).map((port) => port.nodePort));
  return (spec.ports ?? []).some(({ nodePort }) => nodePort && !old.has(nodePort));
}
