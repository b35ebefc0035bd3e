// Normalizes a Service on create and update, before cluster IPs and node ports are allocated.
// Upstream: pkg/registry/core/service/storage/storage.go; pkg/registry/core/service/strategy.go.
import { resources, type Service, type ServicePort, type ServiceSpec } from '@wherry/api';
import type { IpFamily } from '@wherry/formats';
import { schemaOf } from '../../validation/equality.ts';
import { resolveIpFamilies } from './families.ts';
import {
  isExternallyAccessible,
  mayHaveNodePort,
  needsClusterIp,
  needsHealthCheckPort,
  needsNodePort,
  specOf,
} from './types.ts';

const specSchema = schemaOf(resources.services).field('spec');

export function prepareNewService(service: Service, clusterFamilies: readonly IpFamily[]): Service {
  const spec = withSharedNodePorts(withClusterIps(specOf(service)));
  return { ...service, spec: withFamilies(spec, undefined, clusterFamilies) };
}

export function prepareServiceUpdate(next: Service, old: Service, clusterFamilies: readonly IpFamily[]): Service {
  const oldSpec = specOf(old);
  const spec = withoutTypeDependentFields(withAllocated(specOf(next), oldSpec), oldSpec);
  const losesIngress = spec.type !== 'LoadBalancer' && next.status?.loadBalancer?.ingress !== undefined;
  return {
    ...next,
    spec: withFamilies(withSharedNodePorts(spec), oldSpec, clusterFamilies),
    ...(losesIngress ? { status: { ...next.status, loadBalancer: {} } } : {}),
  };
}

/** Old clients set only `clusterIP`. */
function withClusterIps(spec: ServiceSpec): ServiceSpec {
  return spec.clusterIP && (spec.clusterIPs ?? []).length === 0 ? { ...spec, clusterIPs: [spec.clusterIP] } : spec;
}

/** Keeps allocated values that the client omitted, so that `kubectl replace` works. */
function withAllocated(spec: ServiceSpec, oldSpec: ServiceSpec): ServiceSpec {
  let next = withOldClusterIps(spec, oldSpec);
  if (needsNodePort(oldSpec) && needsNodePort(spec)) {
    next = withOldNodePorts(next, oldSpec);
  }
  if (needsHealthCheckPort(oldSpec) && needsHealthCheckPort(spec) && !spec.healthCheckNodePort) {
    const port = oldSpec.healthCheckNodePort;
    if (port !== undefined) {
      next = { ...next, healthCheckNodePort: port };
    }
  }
  return next;
}

function withOldClusterIps(spec: ServiceSpec, oldSpec: ServiceSpec): ServiceSpec {
  const { clusterIP: first = '', clusterIPs: all = [], ...rest } = spec;
  const old = { first: oldSpec.clusterIP ?? '', all: oldSpec.clusterIPs ?? [] };
  const isKept = needsClusterIp(oldSpec) && needsClusterIp(spec);
  const clusterIP = isKept && first === '' ? old.first : first;
  let clusterIPs = isKept && all.length === 0 ? old.all : all;
  // An old client changes `clusterIP` and sends `clusterIPs` back unchanged.
  if (clusterIP !== old.first && specSchema.field('clusterIPs').equal(clusterIPs, old.all)) {
    clusterIPs = clusterIP === '' ? [] : [clusterIP];
  }
  return { ...rest, ...(clusterIP !== '' && { clusterIP }), ...(clusterIPs.length > 0 && { clusterIPs }) };
}

function withOldNodePorts(spec: ServiceSpec, oldSpec: ServiceSpec): ServiceSpec {
  const ports = spec.ports ?? [];
  if (ports.every((port) => port.nodePort)) {
    return spec;
  }
  const known = new Map((oldSpec.ports ?? []).map((port) => [port.name ?? '', port.nodePort]));
  const used = new Set(ports.flatMap((port) => (port.nodePort ? [port.nodePort] : [])));
  return {
    ...spec,
    ports: ports.map((port) => {
      const nodePort = known.get(port.name ?? '');
      if (port.nodePort || !nodePort || used.has(nodePort)) {
        return port;
      }
      return { ...port, nodePort };
    }),
  };
}

/** Drops the fields that only apply to the old type. One that the client also changed stays, and fails validation. */
function withoutTypeDependentFields(spec: ServiceSpec, oldSpec: ServiceSpec): ServiceSpec {
  const drop = new Set<keyof ServiceSpec>();
  const dropIfUnchanged = (...fields: (keyof ServiceSpec)[]): void => {
    for (const field of fields) {
      if (specSchema.field(field).equal(spec[field], oldSpec[field])) {
        drop.add(field);
      }
    }
  };
  if (needsClusterIp(oldSpec) && !needsClusterIp(spec)) {
    dropIfUnchanged('clusterIP', 'clusterIPs', 'ipFamilies', 'ipFamilyPolicy');
  }
  if (needsHealthCheckPort(oldSpec) && !needsHealthCheckPort(spec)) {
    dropIfUnchanged('healthCheckNodePort');
  }
  if (oldSpec.type === 'LoadBalancer' && spec.type !== 'LoadBalancer') {
    dropIfUnchanged('allocateLoadBalancerNodePorts', 'loadBalancerClass');
  }
  if (isExternallyAccessible(oldSpec) && !isExternallyAccessible(spec)) {
    dropIfUnchanged('externalTrafficPolicy');
  }
  const entries = Object.entries(spec).filter(([field]) => !drop.has(field as keyof ServiceSpec));
  const kept = drop.size === 0 ? spec : (Object.fromEntries(entries) as ServiceSpec);
  if (!mayHaveNodePort(oldSpec) || mayHaveNodePort(spec) || addsNodePorts(spec, oldSpec)) {
    return kept;
  }
  return { ...kept, ports: (kept.ports ?? []).map(({ nodePort: _nodePort, ...port }) => port) };
}

/** The same port over TCP and UDP gets one node port, as DNS needs. */
function withSharedNodePorts(spec: ServiceSpec): ServiceSpec {
  const ports = spec.ports ?? [];
  if (!needsNodePort(spec) || ports.length < 2) {
    return spec;
  }
  const sharedWith = (port: ServicePort): number | undefined =>
    ports.find((other) => other.nodePort && other.port === port.port && other.protocol !== port.protocol)?.nodePort;
  if (ports.every((port) => port.nodePort || sharedWith(port) === undefined)) {
    return spec;
  }
  return {
    ...spec,
    ports: ports.map((port) => {
      const nodePort = port.nodePort ? undefined : sharedWith(port);
      return nodePort === undefined ? port : { ...port, nodePort };
    }),
  };
}

/** A spec whose families cannot be resolved is returned unchanged, and validation reports why. */
function withFamilies(
  spec: ServiceSpec,
  oldSpec: ServiceSpec | undefined,
  clusterFamilies: readonly IpFamily[],
): ServiceSpec {
  if (!needsClusterIp(spec)) {
    // An invalid policy stays, for validation to refuse it.
    const { internalTrafficPolicy: policy, ...rest } = spec;
    return policy === 'Cluster' || policy === 'Local' ? rest : spec;
  }
  const resolution = resolveIpFamilies(spec, oldSpec, clusterFamilies);
  return resolution.kind === 'resolved' ? resolution.spec : spec;
}

function addsNodePorts(spec: ServiceSpec, oldSpec: ServiceSpec): boolean {
  const old = new Set((oldSpec.ports ?? []).map((port) => port.nodePort));
  return (spec.ports ?? []).some(({ nodePort }) => nodePort && !old.has(nodePort));
}
