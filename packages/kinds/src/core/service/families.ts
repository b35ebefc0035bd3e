// Which IP families a Service has, and how many addresses: what its client asks for, by what the cluster has.
import type { ServiceSpec } from '@wherry/api';
import { type IpFamily, isIpv6 } from '@wherry/formats';
import { semanticEqual } from '../../validation/equality.ts';
import { type Findings, invalid } from '../../validation/errors.ts';
import { addressFindings } from './cluster-ips.ts';
import { isHeadless, needsClusterIp } from './types.ts';

export type Settled =
  | { readonly kind: 'settled'; readonly spec: ServiceSpec }
  /** They hide all other findings, as upstream: it looks at them first. */
  | { readonly kind: 'refused'; readonly findings: Findings };

const policyPath = 'spec.ipFamilyPolicy';

/**
 * The Service with `ipFamilies` and `ipFamilyPolicy`, and without addresses that it gives back. What is settled once
 * stays as it is when it is settled again.
 * @param before undefined for a new Service
 * @param clusterFamilies those that the cluster has addresses of, the default first
 */
export function settleFamilies(
  spec: ServiceSpec,
  before: ServiceSpec | undefined,
  clusterFamilies: readonly IpFamily[],
): Settled {
  if (!needsClusterIp(spec) || (before !== undefined && isLeftAsItIs(spec, before))) return { kind: 'settled', spec };
  const isUnmanaged = isHeadless(spec) && Object.keys(spec.selector ?? {}).length === 0;
  const policy = spec.ipFamilyPolicy ?? before?.ipFamilyPolicy ?? (isUnmanaged ? 'RequireDualStack' : 'SingleStack');
  const findings = addressFindings({ ...spec, ipFamilyPolicy: policy });
  if (findings.length > 0) return { kind: 'refused', findings };
  const { clusterIPs, ipFamilies } = given(spec, before, policy, findings);
  const known = inferredFamilies(ipFamilies, clusterIPs, clusterFamilies, findings);
  if (findings.length === 0 && !isUnmanaged) checkClusterHas(findings, known, policy, clusterFamilies);
  if (findings.length > 0) return { kind: 'refused', findings };
  const own = known.length === 0 ? clusterFamilies.slice(0, 1) : known;
  // Nobody routes to those without a selector and an address: they may have endpoints of both families anywhere.
  const isDual = policy !== 'SingleStack' && (isUnmanaged || clusterFamilies.length === 2);
  return {
    kind: 'settled',
    spec: {
      ...spec,
      ...(clusterIPs.length === 0 ? {} : { clusterIPs }),
      ipFamilies: isDual && own.length === 1 ? [...own, own[0] === 'IPv4' ? 'IPv6' : 'IPv4'] : own,
      ipFamilyPolicy: policy,
    },
  };
}

/** Services that prefer two families do not change with the cluster, only when somebody changes them. */
function isLeftAsItIs(spec: ServiceSpec, before: ServiceSpec): boolean {
  return (
    spec.ipFamilyPolicy === 'PreferDualStack' &&
    [spec.ipFamilyPolicy, undefined].includes(before.ipFamilyPolicy) &&
    spec.type === before.type &&
    semanticEqual(spec.clusterIPs, before.clusterIPs) &&
    semanticEqual(spec.ipFamilies, before.ipFamilies)
  );
}

interface Given {
  readonly clusterIPs: readonly string[];
  readonly ipFamilies: readonly string[];
}

/** To ask for one family is to give back the other; to leave the other out is not. */
function given(spec: ServiceSpec, before: ServiceSpec | undefined, policy: string, findings: Findings): Given {
  let { clusterIPs = [], ipFamilies = [] } = spec;
  const old = { clusterIPs: before?.clusterIPs ?? [], ipFamilies: before?.ipFamilies ?? [] };
  const refuse = (detail: string) => findings.push(invalid(policyPath, policy, detail));
  if (policy !== 'SingleStack') {
    const isReduced = (now: readonly string[], then: readonly string[]) => now.length > 0 && now.length < then.length;
    if (isReduced(clusterIPs, old.clusterIPs)) refuse("must be 'SingleStack' to release the secondary cluster IP");
    if (isReduced(ipFamilies, old.ipFamilies)) refuse("must be 'SingleStack' to release the secondary IP family");
    return { clusterIPs, ipFamilies };
  }
  if (before !== undefined && semanticEqual(clusterIPs, old.clusterIPs)) clusterIPs = clusterIPs.slice(0, 1);
  if (before !== undefined && semanticEqual(ipFamilies, old.ipFamilies)) ipFamilies = ipFamilies.slice(0, 1);
  const several = (what: string) =>
    `must be 'RequireDualStack' or 'PreferDualStack' when multiple ${what} are specified`;
  if (clusterIPs.length === 2) refuse(several('cluster IPs'));
  if (ipFamilies.length === 2) refuse(several('IP families'));
  return { clusterIPs, ipFamilies };
}

/** Addresses that were asked for say their families. */
function inferredFamilies(
  ipFamilies: readonly string[],
  clusterIPs: readonly string[],
  clusterFamilies: readonly IpFamily[],
  findings: Findings,
): readonly string[] {
  const families = [...ipFamilies];
  for (const [index, address] of clusterIPs.entries()) {
    if (address === 'None') break;
    if (index < families.length) continue;
    const family = isIpv6(address) ? 'IPv6' : 'IPv4';
    if (clusterFamilies.includes(family)) families.push(family);
    else findings.push(invalid(`spec.clusterIPs[${index}]`, clusterIPs, `${family} is not configured on this cluster`));
  }
  return families;
}

function checkClusterHas(
  findings: Findings,
  families: readonly string[],
  policy: string,
  clusterFamilies: readonly string[],
): void {
  if (policy === 'RequireDualStack' && clusterFamilies.length < 2) {
    findings.push(invalid(policyPath, policy, 'this cluster is not configured for dual-stack services'));
  }
  for (const [index, family] of families.entries()) {
    if (clusterFamilies.includes(family)) continue;
    findings.push(invalid(`spec.ipFamilies[${index}]`, family, 'not configured on this cluster'));
  }
}
