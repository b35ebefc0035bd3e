// Resolves a Service's IP families from its spec and from the families that the cluster has.
// Upstream: pkg/registry/core/service/storage/alloc.go, initIPFamilyFields.
import { resources, type ServiceSpec } from '@wherry/api';
import { type IpFamily, isIpv6 } from '@wherry/formats';
import { schemaOf } from '../../validation/equality.ts';
import { type ErrorList, invalid } from '../../validation/errors.ts';
import { clusterIpErrors } from './cluster-ips.ts';
import { isHeadless, needsClusterIp } from './types.ts';

const addressesSchema = schemaOf(resources.services).field('spec').field('clusterIPs');
const familiesSchema = schemaOf(resources.services).field('spec').field('ipFamilies');

export type Resolution =
  | { readonly kind: 'resolved'; readonly spec: ServiceSpec }
  /** Upstream resolves families before validation, so these errors hide all others. */
  | { readonly kind: 'invalid'; readonly errors: ErrorList };

const POLICY_PATH = 'spec.ipFamilyPolicy';

/**
 * Returns the spec with `ipFamilies` and `ipFamilyPolicy` set, and without the cluster IPs that it releases. Resolving
 * a resolved spec changes nothing.
 * @param oldSpec undefined on create
 * @param clusterFamilies the families of the cluster's Service ranges, the default first
 */
export function resolveIpFamilies(
  spec: ServiceSpec,
  oldSpec: ServiceSpec | undefined,
  clusterFamilies: readonly IpFamily[],
): Resolution {
  if (!needsClusterIp(spec) || (oldSpec !== undefined && isUnchangedPreferDualStack(spec, oldSpec))) {
    return { kind: 'resolved', spec };
  }
  const isHeadlessWithoutSelector = isHeadless(spec) && Object.keys(spec.selector ?? {}).length === 0;
  const policy =
    spec.ipFamilyPolicy ?? oldSpec?.ipFamilyPolicy ?? (isHeadlessWithoutSelector ? 'RequireDualStack' : 'SingleStack');
  const errors = clusterIpErrors({ ...spec, ipFamilyPolicy: policy });
  if (errors.length > 0) {
    return { kind: 'invalid', errors };
  }
  const { clusterIPs, ipFamilies } = requestedAddresses(spec, oldSpec, policy, errors);
  const inferred = inferredFamilies(ipFamilies, clusterIPs, clusterFamilies, errors);
  if (errors.length === 0 && !isHeadlessWithoutSelector) {
    validateFamiliesConfigured(errors, inferred, policy, clusterFamilies);
  }
  if (errors.length > 0) {
    return { kind: 'invalid', errors };
  }
  const families = inferred.length === 0 ? clusterFamilies.slice(0, 1) : inferred;
  // A headless Service without a selector is not proxied, so it may be dual-stack in any cluster.
  const isDual = policy !== 'SingleStack' && (isHeadlessWithoutSelector || clusterFamilies.length === 2);
  return {
    kind: 'resolved',
    spec: {
      ...spec,
      ...(clusterIPs.length === 0 ? {} : { clusterIPs }),
      ipFamilies: isDual && families.length === 1 ? [...families, families[0] === 'IPv4' ? 'IPv6' : 'IPv4'] : families,
      ipFamilyPolicy: policy,
    },
  };
}

/** A PreferDualStack Service is not upgraded or downgraded with the cluster, only when these fields are updated. */
function isUnchangedPreferDualStack(spec: ServiceSpec, oldSpec: ServiceSpec): boolean {
  return (
    spec.ipFamilyPolicy === 'PreferDualStack' &&
    (oldSpec.ipFamilyPolicy === undefined || oldSpec.ipFamilyPolicy === 'PreferDualStack') &&
    spec.type === oldSpec.type &&
    addressesSchema.equal(spec.clusterIPs, oldSpec.clusterIPs) &&
    familiesSchema.equal(spec.ipFamilies, oldSpec.ipFamilies)
  );
}

interface Requested {
  readonly clusterIPs: readonly string[];
  readonly ipFamilies: readonly string[];
}

/** SingleStack releases the secondary IP and family. Omitting them under another policy is an error. */
function requestedAddresses(
  spec: ServiceSpec,
  oldSpec: ServiceSpec | undefined,
  policy: string,
  errors: ErrorList,
): Requested {
  let { clusterIPs = [], ipFamilies = [] } = spec;
  const old = { clusterIPs: oldSpec?.clusterIPs ?? [], ipFamilies: oldSpec?.ipFamilies ?? [] };
  const addError = (detail: string) => errors.push(invalid(POLICY_PATH, policy, detail));
  if (policy !== 'SingleStack') {
    const isReduced = (next: readonly string[], last: readonly string[]) =>
      next.length > 0 && next.length < last.length;
    if (isReduced(clusterIPs, old.clusterIPs)) {
      addError("must be 'SingleStack' to release the secondary cluster IP");
    }
    if (isReduced(ipFamilies, old.ipFamilies)) {
      addError("must be 'SingleStack' to release the secondary IP family");
    }
    return { clusterIPs, ipFamilies };
  }
  if (oldSpec !== undefined && addressesSchema.equal(clusterIPs, old.clusterIPs)) {
    clusterIPs = clusterIPs.slice(0, 1);
  }
  if (oldSpec !== undefined && familiesSchema.equal(ipFamilies, old.ipFamilies)) {
    ipFamilies = ipFamilies.slice(0, 1);
  }
  const several = (plural: string) =>
    `must be 'RequireDualStack' or 'PreferDualStack' when multiple ${plural} are specified`;
  if (clusterIPs.length === 2) {
    addError(several('cluster IPs'));
  }
  if (ipFamilies.length === 2) {
    addError(several('IP families'));
  }
  return { clusterIPs, ipFamilies };
}

/** Infers the families of requested cluster IPs that `ipFamilies` does not cover. */
function inferredFamilies(
  ipFamilies: readonly string[],
  clusterIPs: readonly string[],
  clusterFamilies: readonly IpFamily[],
  errors: ErrorList,
): readonly string[] {
  const families = [...ipFamilies];
  for (const [index, address] of clusterIPs.entries()) {
    if (address === 'None') {
      break;
    }
    if (index < families.length) {
      continue;
    }
    const family = isIpv6(address) ? 'IPv6' : 'IPv4';
    if (clusterFamilies.includes(family)) {
      families.push(family);
    } else {
      errors.push(invalid(`spec.clusterIPs[${index}]`, clusterIPs, `${family} is not configured on this cluster`));
    }
  }
  return families;
}

function validateFamiliesConfigured(
  errors: ErrorList,
  families: readonly string[],
  policy: string,
  clusterFamilies: readonly string[],
): void {
  if (policy === 'RequireDualStack' && clusterFamilies.length < 2) {
    errors.push(invalid(POLICY_PATH, policy, 'this cluster is not configured for dual-stack services'));
  }
  for (const [index, family] of families.entries()) {
    if (clusterFamilies.includes(family)) {
      continue;
    }
    errors.push(invalid(`spec.ipFamilies[${index}]`, family, 'not configured on this cluster'));
  }
}
