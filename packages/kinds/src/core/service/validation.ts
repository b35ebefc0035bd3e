// Upstream: pkg/apis/core/validation/validation.go, ValidateServiceCreate.
import type { Service, ServicePort, ServiceSpec } from '@wherry/api';
import { duplicate, type ErrorList, forbidden, invalid, required } from '../../validation/errors.ts';
import {
  type StringMap,
  validateDnsLabel,
  validateDnsSubdomain,
  validateLabels,
  validateOneOf,
  validatePortNumber,
  validatePortNumberOrName,
  validateQualifiedName,
  validateRequired,
  validateSupported,
} from '../../validation/fields.ts';
import { validateCidr, validateIp, validateNonSpecialIp } from '../../validation/ip.ts';
import { isExternallyAccessible, isHeadless, needsHealthCheckPort, specOf } from './types.ts';

const types = ['ClusterIP', 'ExternalName', 'LoadBalancer', 'NodePort'];
const affinities = ['ClientIP', 'None'];
const protocols = ['SCTP', 'TCP', 'UDP'];
const trafficPolicies = ['Cluster', 'Local'];
const distributions = ['PreferClose', 'PreferSameZone', 'PreferSameNode'];
const AFFINITY_SECONDS_MAX = 86_400;
const ONLY_LOAD_BALANCER = "may only be used when `type` is 'LoadBalancer'";
const TOPOLOGY_MODE_ANNOTATION = 'service.kubernetes.io/topology-mode';
export const TOPOLOGY_HINTS_ANNOTATION = 'service.kubernetes.io/topology-aware-hints';
const SOURCE_RANGES_ANNOTATION = 'service.beta.kubernetes.io/load-balancer-source-ranges';

export function validateService(errors: ErrorList, service: Service): void {
  const spec = specOf(service);
  validateTopologyMode(errors, service.metadata?.annotations ?? {});
  validateTypeRules(errors, spec);
  validatePorts(errors, spec);
  validateLabels(errors, spec.selector, 'spec.selector');
  validateAffinity(errors, spec);
  for (const [index, ip] of (spec.externalIPs ?? []).entries()) {
    if (validateIp(errors, ip, `spec.externalIPs[${index}]`)) {
      validateNonSpecialIp(errors, ip, `spec.externalIPs[${index}]`);
    }
  }
  validateOneOf(errors, spec.type, types, 'spec.type');
  validateDistinctPorts(errors, spec);
  validateLoadBalancer(errors, service, spec);
  validateTraffic(errors, spec);
}

function validateTopologyMode(errors: ErrorList, annotations: StringMap): void {
  const mode = annotations[TOPOLOGY_MODE_ANNOTATION];
  const hints = annotations[TOPOLOGY_HINTS_ANNOTATION];
  if (mode === undefined || hints === undefined || mode === hints) {
    return;
  }
  const detail = `must match annotations[${TOPOLOGY_HINTS_ANNOTATION}] when both are specified`;
  errors.push(invalid(`metadata.annotations[${TOPOLOGY_MODE_ANNOTATION}]`, mode, detail));
}

function validateTypeRules(errors: ErrorList, spec: ServiceSpec): void {
  const ports = spec.ports ?? [];
  const headless = isHeadless(spec);
  if (ports.length === 0 && !headless && spec.type !== 'ExternalName') {
    errors.push(required('spec.ports'));
  }
  if (headless && (spec.type === 'LoadBalancer' || spec.type === 'NodePort')) {
    errors.push(invalid('spec.clusterIPs[0]', 'None', `may not be set to 'None' for ${spec.type} services`));
  }
  if (spec.type === 'ExternalName') {
    validateExternalName(errors, spec);
  }
}

function validateExternalName(errors: ErrorList, spec: ServiceSpec): void {
  const detail = 'may not be set for ExternalName services';
  if ((spec.clusterIPs ?? []).length > 0 || spec.clusterIP) {
    errors.push(forbidden('spec.clusterIPs', detail));
  }
  if ((spec.ipFamilies ?? []).length > 0) {
    errors.push(forbidden('spec.ipFamilies', detail));
  }
  if (spec.ipFamilyPolicy !== undefined) {
    errors.push(forbidden('spec.ipFamilyPolicy', detail));
  }
  const name = (spec.externalName ?? '').replace(/\.$/, '');
  if (validateRequired(errors, name, 'spec.externalName')) {
    validateDnsSubdomain(errors, name, 'spec.externalName');
  }
}

function validatePorts(errors: ErrorList, spec: ServiceSpec): void {
  const ports = spec.ports ?? [];
  const names = new Set<string>();
  for (const [index, port] of ports.entries()) {
    validatePort(errors, port, ports.length > 1, names, `spec.ports[${index}]`);
  }
}

function validateDistinctPorts(errors: ErrorList, spec: ServiceSpec): void {
  const ports = spec.ports ?? [];
  if (spec.type === 'ClusterIP') {
    for (const [index, port] of ports.entries()) {
      if (!port.nodePort) {
        continue;
      }
      errors.push(forbidden(`spec.ports[${index}].nodePort`, "may not be used when `type` is 'ClusterIP'"));
    }
  }
  const nodePorts = new Set<string>();
  for (const [index, port] of ports.entries()) {
    if (!port.nodePort) {
      continue;
    }
    const key = `${port.protocol}/${port.nodePort}`;
    if (nodePorts.has(key)) {
      errors.push(duplicate(`spec.ports[${index}].nodePort`, port.nodePort));
    }
    nodePorts.add(key);
  }
  const seen = new Set<string>();
  for (const [index, { port, protocol }] of ports.entries()) {
    const key = `${protocol}/${port}`;
    if (seen.has(key)) {
      errors.push(duplicate(`spec.ports[${index}]`, { protocol, port }));
    }
    seen.add(key);
  }
}

function validatePort(
  errors: ErrorList,
  port: ServicePort,
  needsName: boolean,
  names: Set<string>,
  path: string,
): void {
  if (!port.name) {
    if (needsName) {
      errors.push(required(`${path}.name`));
    }
  } else {
    validateDnsLabel(errors, port.name, `${path}.name`);
    if (names.has(port.name)) {
      errors.push(duplicate(`${path}.name`, port.name));
    }
    names.add(port.name);
  }
  validatePortNumber(errors, port.port, `${path}.port`);
  validateOneOf(errors, port.protocol, protocols, `${path}.protocol`);
  validatePortNumberOrName(errors, port.targetPort, `${path}.targetPort`);
  if (port.appProtocol !== undefined) {
    validateQualifiedName(errors, port.appProtocol, `${path}.appProtocol`);
  }
}

function validateAffinity(errors: ErrorList, spec: ServiceSpec): void {
  validateOneOf(errors, spec.sessionAffinity, affinities, 'spec.sessionAffinity');
  const config = spec.sessionAffinityConfig;
  const path = 'spec.sessionAffinityConfig';
  if (spec.sessionAffinity === 'None' && config !== undefined) {
    errors.push(forbidden(path, 'must not be set when session affinity is None'));
  }
  if (spec.sessionAffinity !== 'ClientIP') {
    return;
  }
  const detail = 'when session affinity type is ClientIP';
  const seconds = config?.clientIP?.timeoutSeconds;
  if (config === undefined) {
    errors.push(required(path, detail));
  } else if (config.clientIP === undefined) {
    errors.push(required(`${path}.clientIP`, detail));
  } else if (seconds === undefined) {
    errors.push(required(`${path}.clientIP.timeoutSeconds`, detail));
  } else if (seconds <= 0 || seconds > AFFINITY_SECONDS_MAX) {
    const range = `must be greater than 0 and less than ${AFFINITY_SECONDS_MAX}`;
    errors.push(invalid(`${path}.clientIP.timeoutSeconds`, seconds, range));
  }
}

function validateLoadBalancer(errors: ErrorList, service: Service, spec: ServiceSpec): void {
  const isLoadBalancer = spec.type === 'LoadBalancer';
  const ranges = spec.loadBalancerSourceRanges ?? [];
  const annotation = service.metadata?.annotations?.[SOURCE_RANGES_ANNOTATION];
  if (ranges.length > 0) {
    const path = 'spec.LoadBalancerSourceRanges';
    if (!isLoadBalancer) {
      errors.push(forbidden(path, ONLY_LOAD_BALANCER));
    }
    for (const [index, range] of ranges.entries()) {
      validateCidr(errors, range.trim(), `${path}[${index}]`);
    }
  } else if (annotation !== undefined) {
    const path = `metadata.annotations[${SOURCE_RANGES_ANNOTATION}]`;
    if (!isLoadBalancer) {
      errors.push(forbidden(path, ONLY_LOAD_BALANCER));
    }
    for (const range of annotation.trim() === '' ? [] : annotation.split(',')) {
      validateCidr(errors, range.trim(), path);
    }
  }
  if (spec.allocateLoadBalancerNodePorts !== undefined && !isLoadBalancer) {
    errors.push(forbidden('spec.allocateLoadBalancerNodePorts', ONLY_LOAD_BALANCER));
  }
  if (isLoadBalancer && spec.allocateLoadBalancerNodePorts === undefined) {
    errors.push(required('allocateLoadBalancerNodePorts'));
  }
  if (spec.loadBalancerClass === undefined) {
    return;
  }
  if (isLoadBalancer) {
    validateQualifiedName(errors, spec.loadBalancerClass, 'spec.loadBalancerClass');
  } else {
    errors.push(forbidden('spec.loadBalancerClass', ONLY_LOAD_BALANCER));
  }
}

function validateTraffic(errors: ErrorList, spec: ServiceSpec): void {
  const { externalTrafficPolicy: external, healthCheckNodePort } = spec;
  if (isExternallyAccessible(spec)) {
    validateOneOf(errors, external, trafficPolicies, 'spec.externalTrafficPolicy');
  } else if (external) {
    const detail = 'may only be set for externally-accessible services';
    errors.push(invalid('spec.externalTrafficPolicy', external, detail));
  }
  // A missing health check port is valid here, because it is allocated after validation.
  if (healthCheckNodePort && !needsHealthCheckPort(spec)) {
    const detail = "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'";
    errors.push(invalid('spec.healthCheckNodePort', healthCheckNodePort, detail));
  } else if (healthCheckNodePort) {
    validatePortNumber(errors, healthCheckNodePort, 'spec.healthCheckNodePort');
  }
  const internal = spec.internalTrafficPolicy;
  if (internal === undefined && spec.type !== 'ExternalName' && types.includes(spec.type ?? '')) {
    errors.push(required('spec.internalTrafficPolicy'));
  }
  validateSupported(errors, internal, trafficPolicies, 'spec.internalTrafficPolicy');
  validateSupported(errors, spec.trafficDistribution, distributions, 'spec.trafficDistribution');
}
