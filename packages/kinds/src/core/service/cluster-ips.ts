// clusterIP, clusterIPs, ipFamilies and ipFamilyPolicy: four fields that must tell one story.
import type { Service, ServiceSpec } from '@wherry/api';
import { isIpv6 } from '@wherry/formats';
import { duplicate, type Findings, forbidden, invalid, notSupported, required } from '../../validation/errors.ts';
import { checkIp } from '../../validation/ip.ts';
import { isHeadless, needsHealthCheckPort, specOf } from './types.ts';

const families = ['IPv4', 'IPv6'];
const familyPolicies = ['PreferDualStack', 'RequireDualStack', 'SingleStack'];
const onceSet = 'may not change once set';

/** What is wrong with them by themselves, whatever the cluster has and the Service had. */
export function addressFindings(spec: ServiceSpec): Findings {
  const findings: Findings = [];
  const addresses = spec.clusterIPs ?? [];
  if (spec.clusterIP) {
    if (addresses.length === 0) findings.push(required('spec.clusterIPs', ''));
    else if (addresses[0] !== spec.clusterIP) {
      findings.push(invalid('spec.clusterIPs', addresses, 'first value must match `clusterIP`'));
    }
  } else if (addresses.length > 0) {
    findings.push(invalid('spec.clusterIPs', addresses, 'must be empty when `clusterIP` is not specified'));
  }
  checkFamilies(findings, spec);
  if (!checkAddresses(findings, addresses)) return findings;
  if (addresses.length > 1) {
    const isDualStack = addresses.some((address) => isIpv6(address)) && addresses.some((address) => !isIpv6(address));
    if (!isDualStack) {
      findings.push(invalid('spec.clusterIPs', addresses, 'may specify no more than one IP for each IP family'));
    }
  }
  if (isHeadless(spec)) return findings;
  for (const [index, address] of addresses.entries()) {
    const family = spec.ipFamilies?.[index];
    if (family === undefined || (family === 'IPv6') === isIpv6(address)) continue;
    const detail = `expected an ${family} value as indicated by \`ipFamilies[${index}]\``;
    findings.push(invalid(`spec.clusterIPs[${index}]`, address, detail));
  }
  return findings;
}

/** An address may be added or given back, but the first one stays as long as the Service has one. */
export function checkServiceUpdate(findings: Findings, next: Service, old: Service): void {
  const spec = specOf(next);
  const before = specOf(old);
  if (spec.type !== 'ExternalName' && before.type !== 'ExternalName') {
    checkAddressChange(findings, spec, before);
    checkFamilyChange(findings, spec, before);
  }
  if (spec.type === 'LoadBalancer' && before.type === 'LoadBalancer') {
    if (spec.loadBalancerClass !== before.loadBalancerClass) {
      findings.push(invalid('spec.loadBalancerClass', spec.loadBalancerClass, onceSet));
    }
  }
  const keepsHealthCheck = needsHealthCheckPort(before) && needsHealthCheckPort(spec);
  if (keepsHealthCheck && (spec.healthCheckNodePort ?? 0) !== (before.healthCheckNodePort ?? 0)) {
    findings.push(forbidden('spec.healthCheckNodePort', 'field is immutable'));
  }
}

function checkFamilies(findings: Findings, spec: ServiceSpec): void {
  const seen = new Set<string>();
  for (const [index, family] of (spec.ipFamilies ?? []).entries()) {
    const at = `spec.ipFamilies[${index}]`;
    if (!families.includes(family)) findings.push(notSupported(at, family, families));
    if (seen.has(family)) findings.push(duplicate(at, family));
    seen.add(family);
  }
  const policy = spec.ipFamilyPolicy;
  if (policy === undefined) return;
  if (!familyPolicies.includes(policy)) findings.push(notSupported('spec.ipFamilyPolicy', policy, familyPolicies));
}

function checkAddresses(findings: Findings, addresses: readonly string[]): boolean {
  let good = true;
  for (const [index, address] of addresses.entries()) {
    if (index === 0 && address === 'None') {
      if (addresses.length > 1) {
        good = false;
        findings.push(invalid('spec.clusterIPs', addresses, "'None' must be the first and only value"));
      }
      continue;
    }
    good = checkIp(findings, address, `spec.clusterIPs[${index}]`) && good;
  }
  if (addresses.length > 2) findings.push(invalid('spec.clusterIPs', addresses, 'may only hold up to 2 values'));
  return good;
}

function checkAddressChange(findings: Findings, spec: ServiceSpec, before: ServiceSpec): void {
  if (isHeadless(spec) && isHeadless(before)) return;
  const addresses = spec.clusterIPs ?? [];
  const old = before.clusterIPs ?? [];
  if (addresses.length === old.length) {
    for (const [index, address] of old.entries()) {
      if (address !== addresses[index]) findings.push(invalid(`spec.clusterIPs[${index}]`, addresses, onceSet));
    }
    return;
  }
  if (old.length === 0) return;
  if (addresses.length === 0) {
    findings.push(invalid('spec.clusterIPs[0]', addresses, 'primary clusterIP can not be unset'));
  } else if (addresses[0] !== old[0]) {
    findings.push(invalid('spec.clusterIPs[0]', addresses, onceSet));
  }
  if (addresses.length === 1) checkReleased(findings, spec, 'clusterIP');
}

function checkFamilyChange(findings: Findings, spec: ServiceSpec, before: ServiceSpec): void {
  if (isHeadless(spec) || isHeadless(before)) return;
  const next = spec.ipFamilies ?? [];
  const old = before.ipFamilies ?? [];
  if (next.length === old.length) {
    for (const [index, family] of old.entries()) {
      if (family !== next[index]) findings.push(invalid('spec.ipFamilies[0]', next, onceSet));
    }
    return;
  }
  if (old.length > next.length && (spec.clusterIPs ?? []).length === 0) {
    findings.push(invalid('spec.ipFamilies[0]', next, 'primary ipFamily can not be unset'));
  }
  if (old.length > 0 && next.length > 0 && next[0] !== old[0]) {
    findings.push(invalid('spec.ipFamilies[0]', spec.clusterIPs, onceSet));
  }
  if (next.length === 1 && old.length > 1) checkReleased(findings, spec, 'ipFamily');
}

/** The second address and family go together with the wish for them. */
function checkReleased(findings: Findings, spec: ServiceSpec, what: 'clusterIP' | 'ipFamily'): void {
  if (spec.ipFamilyPolicy === 'SingleStack') return;
  const detail = `must be set to 'SingleStack' when releasing the secondary ${what}`;
  findings.push(invalid('spec.ipFamilyPolicy', spec.ipFamilyPolicy, detail));
}
