import { type Pod, quote } from '@wherry/api';
import { getOrInsert } from '@wherry/formats';
import { podViolations, reasonText } from './checks.ts';
import { type LevelVersion, policyText } from './policy.ts';
import { plural } from './violation.ts';

const PODS_MAX = 3_000;
const TIME_MS_MAX = 1_000;

/**
 * Warns about existing pods that violate a namespace's stricter enforce level. Pods with the same violations share a
 * line.
 */
export function existingPodWarnings(
  namespace: string,
  enforce: LevelVersion,
  all: Iterable<Pod>,
  exemptRuntimeClasses: ReadonlySet<string>,
  nowMs: () => number,
): readonly string[] {
  const pods = [...all];
  const endMs = nowMs() + TIME_MS_MAX;
  const namesByReason = new Map<string, string[]>();
  let checked = 0;
  for (const { spec, metadata = {} } of pods.slice(0, PODS_MAX)) {
    if (nowMs() > endMs) {
      break;
    }
    checked += 1;
    if (spec === undefined || exemptRuntimeClasses.has(spec.runtimeClassName ?? '')) {
      continue;
    }
    const reason = reasonText(podViolations(enforce, spec, metadata));
    if (reason !== '') {
      getOrInsert(namesByReason, reason, () => []).push(metadata.name ?? '');
    }
  }
  const lines = [...namesByReason].map(([reason, names]) => `${namesText(names)}: ${reason}`).sort();
  return [
    ...(checked < pods.length
      ? [`new PodSecurity enforce level only checked against the first ${checked} of ${pods.length} existing pods`]
      : []),
    ...(lines.length > 0
      ? [
          `existing pods in namespace ${quote(namespace)} violate the new PodSecurity enforce level "${policyText(enforce)}"`,
        ]
      : []),
    ...lines,
  ];
}

function namesText(names: readonly string[]): string {
  const [first = '', ...others] = names.toSorted();
  return others.length === 0 ? first : `${first} (and ${others.length} other ${plural('pod', others.length)})`;
}
