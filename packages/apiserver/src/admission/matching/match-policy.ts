import type { NamedRuleWithOperations } from '@wherry/api';
import { type AdmissionRequest, equivalentVersions, ruleAttributes, type TargetVersion } from './admission-request.ts';
import { ruleMatches } from './rules.ts';

/**
 * The version in which the rules match the request; undefined if they do not. The client's version is tried first.
 * Then, unless matchPolicy is Exact, each rule is tried with the equivalent versions.
 */
export function matchingVersion(
  rules: readonly NamedRuleWithOperations[] = [],
  matchPolicy: string | undefined,
  request: AdmissionRequest,
): TargetVersion | undefined {
  const matches = (target: TargetVersion, candidates = rules) =>
    candidates.some((rule) => ruleMatches(rule, ruleAttributes(request, target)));
  if (matches(request.original)) {
    return request.original;
  }
  if (matchPolicy === 'Exact') {
    return undefined;
  }
  const others = equivalentVersions(request);
  for (const rule of others.length === 0 ? [] : rules) {
    const other = others.find((target) => matches(target, [rule]));
    if (other !== undefined) {
      return other;
    }
  }
  return undefined;
}
