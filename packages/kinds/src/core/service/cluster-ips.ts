// The consistency of `clusterIP`, `clusterIPs`, `ipFamilies` and `ipFamilyPolicy`.
// Upstream: pkg/apis/core/validation/validation.go, ValidateServiceClusterIPsRelatedFields, ValidateServiceUpdate.
import type { Service, ServiceSpec } from '@wherry/api';
import { isIpv6, parseIp } from '@wherry/formats';
import { duplicate, type ErrorList, forbidden, invalid, notSupported, required } from '../../validation/errors.ts';
import { validateIp } from '../../validation/ip.ts';
import { isHeadless, needsHealthCheckPort, specOf } from './types.ts';

const families = ['IPv4', 'IPv6'];
const familyPolicies = ['PreferDualStack', 'RequireDualStack', 'SingleStack'];
const ONCE_SET = 'may not change once set';

/** The errors that depend on neither the cluster's IP families nor the old Service. */
export function clusterIpErrors(spec: ServiceSpec): ErrorList {
  const errors: ErrorList = [];
  const addresses = spec.clusterIPs ?? [];
  if (spec.clusterIP) {
    if (addresses.length === 0) {
      errors.push(required('spec.clusterIPs'));
    } else if (addresses[0] !== spec.clusterIP) {
      errors.push(invalid('spec.clusterIPs', addresses, 'first value must match `clusterIP`'));
    }
  } else if (addresses.length > 0) {
    errors.push(invalid('spec.clusterIPs', addresses, 'must be empty when `clusterIP` is not specified'));
  }
  validateFamilies(errors, spec);
  if (!validateAddresses(errors, addresses)) {
    return errors;
  }
  if (addresses.length > 1) {
    const isDualStack = addresses.some((address) => isIpv6(address)) && addresses.some((address) => !isIpv6(address));
    if (!isDualStack) {
      errors.push(invalid('spec.clusterIPs', addresses, 'may specify no more than one IP for each IP family'));
    }
  }
  if (isHeadless(spec)) {
    return errors;
  }
  for (const [index, address] of addresses.entries()) {
    const family = spec.ipFamilies?.[index];
    if (family === undefined || (family === 'IPv6') === isIpv6(address)) {
      continue;
    }
    const detail = `expected an ${family} value as indicated by \`ipFamilies[${index}]\``;
    errors.push(invalid(`spec.clusterIPs[${index}]`, address, detail));
  }
  return errors;
}

/** A secondary cluster IP may be added or released, but the primary one is immutable. */
export function validateServiceUpdate(errors: ErrorList, next: Service, old: Service): void {
  const spec = specOf(next);
  const oldSpec = specOf(old);
  if (spec.type !== 'ExternalName' && oldSpec.type !== 'ExternalName') {
    validateAddressChange(errors, spec, oldSpec);
    validateFamilyChange(errors, spec, oldSpec);
  }
  if (spec.type === 'LoadBalancer' && oldSpec.type === 'LoadBalancer') {
    if (spec.loadBalancerClass !== oldSpec.loadBalancerClass) {
      errors.push(invalid('spec.loadBalancerClass', spec.loadBalancerClass, ONCE_SET));
    }
  }
  const keepsHealthCheck = needsHealthCheckPort(oldSpec) && needsHealthCheckPort(spec);
  if (keepsHealthCheck && (spec.healthCheckNodePort ?? 0) !== (oldSpec.healthCheckNodePort ?? 0)) {
    errors.push(forbidden('spec.healthCheckNodePort', 'field is immutable'));
  }
}

function validateFamilies(errors: ErrorList, spec: ServiceSpec): void {
  const seen = new Set<string>();
  for (const [index, family] of (spec.ipFamilies ?? []).entries()) {
    const at = `spec.ipFamilies[${index}]`;
    if (!families.includes(family)) {
      errors.push(notSupported(at, family, families));
    }
    if (seen.has(family)) {
      errors.push(duplicate(at, family));
    }
    seen.add(family);
  }
  const policy = spec.ipFamilyPolicy;
  if (policy === undefined) {
    return;
  }
  if (!familyPolicies.includes(policy)) {
    errors.push(notSupported('spec.ipFamilyPolicy', policy, familyPolicies));
  }
}

function validateAddresses(errors: ErrorList, addresses: readonly string[]): boolean {
  let isValid = true;
  for (const [index, address] of addresses.entries()) {
    if (index === 0 && address === 'None') {
      if (addresses.length > 1) {
        isValid = false;
        errors.push(invalid('spec.clusterIPs', addresses, "'None' must be the first and only value"));
      }
      continue;
    }
    validateIp(errors, address, `spec.clusterIPs[${index}]`);
    // An update may keep an ambiguous address, so the other rules apply to it.
    isValid &&= parseIp(address) !== undefined;
  }
  if (addresses.length > 2) {
    errors.push(invalid('spec.clusterIPs', addresses, 'may only hold up to 2 values'));
  }
  return isValid;
}

function validateAddressChange(errors: ErrorList, spec: ServiceSpec, oldSpec: ServiceSpec): void {
  if (isHeadless(spec) && isHeadless(oldSpec)) {
    return;
  }
  const addresses = spec.clusterIPs ?? [];
  const old = oldSpec.clusterIPs ?? [];
  if (addresses.length === old.length) {
    for (const [index, address] of old.entries()) {
      if (address !== addresses[index]) {
        errors.push(invalid(`spec.clusterIPs[${index}]`, addresses, ONCE_SET));
      }
    }
    return;
  }
  if (old.length === 0) {
    return;
  }
  if (addresses.length === 0) {
    errors.push(invalid('spec.clusterIPs[0]', addresses, 'primary clusterIP can not be unset'));
  } else if (addresses[0] !== old[0]) {
    errors.push(invalid('spec.clusterIPs[0]', addresses, ONCE_SET));
  }
  if (addresses.length === 1) {
    validateReleased(errors, spec, 'clusterIP');
  }
}

function validateFamilyChange(errors: ErrorList, spec: ServiceSpec, oldSpec: ServiceSpec): void {
  if (isHeadless(spec) || isHeadless(oldSpec)) {
    return;
  }
  const next = spec.ipFamilies ?? [];
  const old = oldSpec.ipFamilies ?? [];
  if (next.length === old.length) {
    for (const [index, family] of old.entries()) {
      if (family !== next[index]) {
        errors.push(invalid('spec.ipFamilies[0]', next, ONCE_SET));
      }
    }
    return;
  }
  if (old.length > next.length && (spec.clusterIPs ?? []).length === 0) {
    errors.push(invalid('spec.ipFamilies[0]', next, 'primary ipFamily can not be unset'));
  }
  if (old.length > 0 && next.length > 0 && next[0] !== old[0]) {
    errors.push(invalid('spec.ipFamilies[0]', spec.clusterIPs, ONCE_SET));
  }
  if (next.length === 1 && old.length > 1) {
    validateReleased(errors, spec, 'ipFamily');
  }
}

/** Releasing the secondary IP or family requires `ipFamilyPolicy: SingleStack`. */
function validateReleased(errors: ErrorList, spec: ServiceSpec, field: 'clusterIP' | 'ipFamily'): void {
  if (spec.ipFamilyPolicy === 'SingleStack') {
    return;
  }
  const detail = `must be set to 'SingleStack' when releasing the secondary ${field}`;
  errors.push(invalid('spec.ipFamilyPolicy', spec.ipFamilyPolicy, detail));
}
