// Upstream: pkg/api/service/warnings.go.
import type { Service } from '@wherry/api';
import { cidrWarnings, ipWarnings } from '../../validation/ip-format.ts';
import { isHeadless, specOf } from './types.ts';
import { TOPOLOGY_HINTS_ANNOTATION } from './validation.ts';

/** Warns of fields that have no effect on this Service, of deprecated ones, and of non-canonical IPs. */
export function serviceWarnings(service: Service): readonly string[] {
  const spec = specOf(service);
  const warnings: string[] = [];
  if (service.metadata?.annotations?.[TOPOLOGY_HINTS_ANNOTATION] !== undefined) {
    const instead = 'service.kubernetes.io/topology-mode';
    warnings.push(`annotation ${TOPOLOGY_HINTS_ANNOTATION} is deprecated, please use ${instead} instead`);
  }
  const externalIps = spec.externalIPs ?? [];
  if (isHeadless(spec)) {
    const ignored = 'is ignored for headless services';
    if (spec.loadBalancerIP) {
      warnings.push(`spec.loadBalancerIP ${ignored}`);
    }
    if (externalIps.length > 0) {
      warnings.push(`spec.externalIPs ${ignored}`);
    }
    if (spec.sessionAffinity !== 'None') {
      warnings.push(`spec.SessionAffinity ${ignored}`);
    }
  } else {
    for (const [index, ip] of (spec.clusterIPs ?? []).entries()) {
      warnings.push(...ipWarnings(ip, `spec.clusterIPs[${index}]`));
    }
  }
  for (const [index, ip] of externalIps.entries()) {
    warnings.push(...ipWarnings(ip, `spec.externalIPs[${index}]`));
  }
  if (externalIps.length > 0 && !isHeadless(spec) && spec.type !== 'ExternalName') {
    warnings.push('spec.externalIPs is deprecated and may no longer be implemented in some clusters');
  }
  if (spec.loadBalancerIP) {
    warnings.push(...ipWarnings(spec.loadBalancerIP, 'spec.loadBalancerIP'));
  }
  for (const [index, range] of (spec.loadBalancerSourceRanges ?? []).entries()) {
    warnings.push(...cidrWarnings(range.trim(), `spec.loadBalancerSourceRanges[${index}]`));
  }
  if (spec.type === 'ExternalName' && externalIps.length > 0) {
    warnings.push('spec.externalIPs is ignored when spec.type is "ExternalName"');
  }
  if (spec.type !== 'ExternalName' && spec.externalName) {
    warnings.push('spec.externalName is ignored when spec.type is not "ExternalName"');
  }
  if (spec.trafficDistribution === 'PreferClose') {
    warnings.push('spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone"');
  }
  return warnings;
}
