import { type Finding, type InvariantId, invariantIds, invariants } from '../checks/invariants.ts';
import type { InvariantResult } from './result.ts';

/** The results in the order of the report. */
export function judgeInvariants(findings: { readonly [Id in InvariantId]?: Finding }): readonly InvariantResult[] {
  return invariantIds.flatMap((id) => {
    const finding = findings[id];
    return finding === undefined ? [] : judgeInvariant(id, finding);
  });
}

/** A problem is a violation even if the rest of the check could not be made. */
export function judgeInvariant(id: InvariantId, { problems, unchecked, judged }: Finding): InvariantResult {
  const named = { id, what: invariants[id], problems, ...(judged && { judged }) };
  if (problems.length > 0) {
    return { ...named, verdict: 'violated' };
  }
  return unchecked === undefined ? { ...named, verdict: 'held' } : { ...named, verdict: 'not-checked', unchecked };
}
