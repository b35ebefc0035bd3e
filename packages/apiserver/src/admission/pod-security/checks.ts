import type { ObjectMeta, PodSpec } from '@wherry/api';
import * as baseline from './baseline.ts';
import type { LevelVersion } from './policy.ts';
import * as restricted from './restricted.ts';
import { type PodCheck, unlessUserNamespace, unlessWindows, type Violation } from './violation.ts';

interface VersionedCheck {
  /** Each revision of the check, by the minor version from which it applies. */
  readonly since: Readonly<Record<number, PodCheck>>;
  /** The minor version from which a restricted check supersedes this baseline check. */
  readonly supersededFrom?: number;
}

/** The newest minor version in which a check changed. */
const NEWEST = 35;

/** The checks are listed in the order in which upstream reports them. */
const baselineChecks: readonly VersionedCheck[] = [
  { since: { 0: baseline.appArmor } },
  { since: { 0: baseline.capabilities }, supersededFrom: 22 },
  { since: { 0: baseline.hostNamespaces } },
  { since: { 0: baseline.hostPathVolumes }, supersededFrom: 0 },
  { since: { 0: baseline.hostPorts } },
  { since: { 34: baseline.hostProbes } },
  { since: { 0: baseline.privileged } },
  { since: { 0: baseline.procMount, 35: unlessUserNamespace(baseline.procMount) }, supersededFrom: 35 },
  { since: { 0: baseline.seLinux, 31: baseline.seLinuxWithEngine } },
  { since: { 0: baseline.seccompAnnotations, 19: baseline.seccomp }, supersededFrom: 19 },
  { since: baseline.sysctls },
  { since: { 0: baseline.windowsHostProcess } },
];

const restrictedChecks: readonly VersionedCheck[] = [
  ...baselineChecks,
  { since: { 8: restricted.privilegeEscalation, 25: unlessWindows(restricted.privilegeEscalation) } },
  { since: { 22: restricted.capabilities, 25: unlessWindows(restricted.capabilities) } },
  { since: { 35: baseline.procMount } },
  { since: { 0: restricted.volumes } },
  { since: { 0: restricted.runAsNonRoot, 35: unlessUserNamespace(restricted.runAsNonRoot) } },
  { since: { 23: restricted.runAsUser, 35: unlessUserNamespace(restricted.runAsUser) } },
  { since: { 19: restricted.seccomp, 25: unlessWindows(restricted.seccomp) } },
];

/** The pod's violations of a level at a policy version. */
export function podViolations(policy: LevelVersion, spec: PodSpec, metadata: ObjectMeta): readonly Violation[] {
  if (policy.level === 'privileged') {
    return [];
  }
  const version = policy.version === 'latest' ? NEWEST : Math.min(policy.version, NEWEST);
  const isRestricted = policy.level === 'restricted';
  return (isRestricted ? restrictedChecks : baselineChecks).flatMap(({ since, supersededFrom }) => {
    if (isRestricted && supersededFrom !== undefined && version >= supersededFrom) {
      return [];
    }
    const check = Object.entries(since).findLast(([minor]) => Number(minor) <= version)?.[1];
    return check?.(spec, metadata) ?? [];
  });
}

/** `host ports (8080), privileged`. */
export function detailText(violations: readonly Violation[]): string {
  return violations.map(({ reason, detail }) => (detail === '' ? reason : `${reason} (${detail})`)).join(', ');
}

export function reasonText(violations: readonly Violation[]): string {
  return violations.map(({ reason }) => reason).join(', ');
}
