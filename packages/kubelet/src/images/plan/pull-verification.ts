// Which images on the node a pod may use without proving that it could pull them (KEP-2535).
// Upstream: pkg/kubelet/images/pullmanager/image_pull_policies.go.
import { type ImageReference, parseImageReference } from './image-reference.ts';

export const verificationPolicies = [
  'NeverVerify',
  'NeverVerifyPreloadedImages',
  'NeverVerifyAllowlistedImages',
  'AlwaysVerify',
] as const;

export interface PullVerification {
  readonly policy: (typeof verificationPolicies)[number];
  /** Full names without a tag, or prefixes that end in `/*`. */
  readonly allowlist: readonly string[];
}

export const defaultVerification: PullVerification = { policy: 'NeverVerifyPreloadedImages', allowlist: [] };

/** @throws Error for an unknown name */
export function verificationPolicyOf(name: string): PullVerification['policy'] {
  const policy = verificationPolicies.find((known) => known === name);
  if (policy === undefined) {
    throw new Error(`unknown image pull credential verification policy: ${name}`);
  }
  return policy;
}

/** @param wasPulled whether this kubelet has pulled the image */
export function needsVerification(
  { policy, allowlist }: PullVerification,
  image: ImageReference,
  wasPulled: boolean,
): boolean {
  switch (policy) {
    case 'NeverVerify':
      return false;
    case 'NeverVerifyPreloadedImages':
      return wasPulled;
    case 'NeverVerifyAllowlistedImages':
      return !allowlist.some((pattern) => matchesPattern(image, pattern));
    case 'AlwaysVerify':
      return true;
  }
}

function matchesPattern({ registry, repository }: ImageReference, pattern: string): boolean {
  const name = `${registry}/${repository}`;
  return pattern.endsWith('/*') ? name.startsWith(pattern.slice(0, -1)) : name === pattern;
}

/** Upstream's message for an invalid entry of the allowlist; undefined for a valid one. */
export function allowlistProblem(pattern: string): string | undefined {
  const prefix = pattern.replace(/\/\*$/, '/');
  if (prefix.includes('*')) {
    return `not a valid wildcard pattern, only patterns ending with '/*' are allowed: ${pattern}`;
  }
  if (prefix !== pattern) {
    return prefix === '/' ? 'at least registry hostname is required' : undefined;
  }
  const image = parseImageReference(pattern);
  if (image === undefined) {
    return `failed to parse as an image name: ${pattern}`;
  }
  if (pattern === `${image.registry}/${image.repository}`) {
    return undefined;
  }
  return `neither tag nor digest is accepted in an image reference: ${pattern}`;
}
