import type { ContainerResizePolicy, PodResourceClaim, ResourceRequirements } from '@wherry/api';
import { ownValue } from '@wherry/formats';
import { checkDnsLabel, checkDnsSubdomain, checkSupported, type StringMap } from '../../validation/common.ts';
import { duplicate, type Findings, forbidden, invalid, notFound, required } from '../../validation/errors.ts';
import { compareQuantities, isMultipleOf } from '../../validation/quantities.ts';
import {
  checkContainerResourceName,
  checkResourceQuantity,
  isHugePages,
  isNativeResource,
  isOvercommitAllowed,
} from '../../validation/resource-names.ts';

const resizableResources = ['cpu', 'memory'];
const restartChoices = ['NotRequired', 'RestartContainer'];

type NameCheck = (findings: Findings, name: string, path: string) => void;

/** `claimNames` are those of spec.resourceClaims; `checkResource` says which resources may be asked for here. */
export function checkResources(
  findings: Findings,
  resources: ResourceRequirements | undefined,
  claimNames: ReadonlySet<string>,
  path: string,
  checkResource: NameCheck = checkContainerResourceName,
): void {
  if (resources === undefined) return;
  const limits = resources.limits ?? {};
  const requests = resources.requests ?? {};
  for (const name in limits) {
    const at = `${path}.limits[${name}]`;
    checkResource(findings, name, at);
    checkAmount(findings, name, limits[name] ?? '', at);
  }
  for (const name in requests) {
    const quantity = requests[name] ?? '';
    const at = `${path}.requests[${name}]`;
    checkResource(findings, name, at);
    checkResourceQuantity(findings, name, quantity, at);
    checkAgainstLimit(findings, name, quantity, limits, path);
    checkHugePages(findings, name, quantity, at);
  }
  if (usesHugePagesAlone(limits, requests)) findings.push(forbidden(path, 'HugePages require cpu or memory'));
  if (resources.claims !== undefined) checkClaimNames(findings, resources.claims, claimNames, `${path}.claims`);
}

export function checkResizePolicy(
  findings: Findings,
  policies: readonly ContainerResizePolicy[] | undefined,
  podRestartPolicy: string | undefined,
  path: string,
): void {
  if (policies === undefined) return;
  const seen = new Set<string>();
  for (const [index, policy] of policies.entries()) {
    if (seen.has(policy.resourceName)) findings.push(duplicate(`${path}[${index}]`, policy.resourceName));
    seen.add(policy.resourceName);
    if (policy.resourceName === '') findings.push(required(path, ''));
    else checkSupported(findings, policy.resourceName, resizableResources, path);
    if (policy.restartPolicy === '') findings.push(required(path, ''));
    else checkSupported(findings, policy.restartPolicy, restartChoices, path);
    if (podRestartPolicy === 'Never' && policy.restartPolicy !== 'NotRequired') {
      findings.push(invalid(path, policy.restartPolicy, "must be 'NotRequired' when `restartPolicy` is 'Never'"));
    }
  }
}

/** Checks spec.resourceClaims and returns the names that containers may refer to. */
export function checkPodClaims(
  findings: Findings,
  claims: readonly PodResourceClaim[] | undefined,
  path: string,
): ReadonlySet<string> {
  if (claims === undefined || claims.length === 0) return noClaims;
  const names = new Set<string>();
  for (const [index, claim] of claims.entries()) {
    const at = `${path}[${index}]`;
    if (claim.name === '') findings.push(required(`${at}.name`, ''));
    else if (names.has(claim.name)) findings.push(duplicate(`${at}.name`, claim.name));
    else checkDnsLabel(findings, claim.name, `${at}.name`);
    if (claim.name !== '') names.add(claim.name);
    const { resourceClaimName, resourceClaimTemplateName } = claim;
    if (resourceClaimName !== undefined && resourceClaimTemplateName !== undefined) {
      const detail = 'at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified';
      findings.push(invalid(at, claim, detail));
    }
    if (resourceClaimName === undefined && resourceClaimTemplateName === undefined) {
      const detail = 'must specify one of: `resourceClaimName`, `resourceClaimTemplateName`';
      findings.push(invalid(at, claim, detail));
    }
    if (resourceClaimName !== undefined) checkDnsSubdomain(findings, resourceClaimName, `${at}.resourceClaimName`);
    if (resourceClaimTemplateName !== undefined) {
      checkDnsSubdomain(findings, resourceClaimTemplateName, `${at}.resourceClaimTemplateName`);
    }
  }
  return names;
}

/** Overhead is checked as limits, and its findings name it so. */
export function checkOverhead(findings: Findings, overhead: StringMap | undefined, path: string): void {
  if (overhead !== undefined) checkResources(findings, { limits: overhead }, noClaims, path);
}

const noClaims: ReadonlySet<string> = new Set();

function checkAmount(findings: Findings, name: string, quantity: string, path: string): void {
  checkResourceQuantity(findings, name, quantity, path);
  checkHugePages(findings, name, quantity, path);
}

function checkHugePages(findings: Findings, name: string, quantity: string, path: string): void {
  if (isHugePages(name) && !isMultipleOf(quantity, name.slice('hugepages-'.length))) {
    findings.push(invalid(path, quantity, `${quantity} is not positive integer multiple of ${name}`));
  }
}

function checkAgainstLimit(findings: Findings, name: string, request: string, limits: StringMap, path: string): void {
  const limit = ownValue(limits, name);
  if (limit === undefined) {
    if (!isOvercommitAllowed(name)) {
      findings.push(required(`${path}.limits`, 'Limit must be set for non overcommitable resources'));
    }
    return;
  }
  const order = compareQuantities(request, limit);
  if (order !== 0 && !isOvercommitAllowed(name)) {
    findings.push(invalid(`${path}.requests`, request, `must be equal to ${name} limit of ${limit}`));
  } else if (order > 0) {
    findings.push(invalid(`${path}.requests`, request, `must be less than or equal to ${name} limit of ${limit}`));
  }
}

function usesHugePagesAlone(limits: StringMap, requests: StringMap): boolean {
  const names = [...Object.keys(limits), ...Object.keys(requests)];
  return names.some((name) => isNativeResource(name) && isHugePages(name)) && !names.some(isComputeResource);
}

function isComputeResource(name: string): boolean {
  return name === 'cpu' || name === 'memory';
}

function checkClaimNames(
  findings: Findings,
  claims: NonNullable<ResourceRequirements['claims']>,
  claimNames: ReadonlySet<string>,
  path: string,
): void {
  const seen = new Set<string>();
  for (const [index, { name, request }] of claims.entries()) {
    const at = `${path}[${index}]`;
    if (name === '') {
      findings.push(required(at, ''));
      continue;
    }
    if (seen.has(name)) findings.push(duplicate(at, name));
    else {
      if (request) checkDnsLabel(findings, request, `${at}.request`);
      const key = request ? `${name}/${request}` : name;
      if (seen.has(key)) findings.push(duplicate(at, key));
      // The whole claim, after single requests of it.
      else if (!request) for (const other of seen) if (other.startsWith(`${name}/`)) findings.push(duplicate(at, name));
      seen.add(key);
    }
    if (claimNames.has(name)) continue;
    const known = claimNames.size === 0 ? ' which is empty' : `: ${[...claimNames].sort().join(', ')}`;
    findings.push(notFound(at, name, `must be one of the names in pod.spec.resourceClaims${known}`));
  }
}
