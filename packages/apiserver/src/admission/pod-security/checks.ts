import type { ObjectMeta, PodSpec } from '@wherry/api';
import * as baseline from './baseline.ts';
import type { LevelVersion } from './policy.ts';
import * as restricted from './restricted.ts';
import type { PodCheck, Violation } from './violation.ts';

interface VersionedCheck {
  readonly level: 'baseline' | 'restricted';
  /** Each revision of the check with the minor version from which it applies, in ascending order. */
  readonly revisions: readonly (readonly [number, PodCheck])[];
  /** For a baseline check: the minor version from which a restricted check supersedes it. */
  readonly supersededFrom?: number;
}

/** The newest minor version in which a check changed. */
const NEWEST = 35;

/** In the order in which upstream reports them. */
const checks: readonly VersionedCheck[] = [
  { level: 'baseline', revisions: [[0, baseline.appArmor]] },
  { level: 'baseline', revisions: [[0, baseline.capabilities]], supersededFrom: 22 },
  { level: 'baseline', revisions: [[0, baseline.hostNamespaces]] },
  { level: 'baseline', revisions: [[0, baseline.hostPathVolumes]], supersededFrom: 0 },
  { level: 'baseline', revisions: [[0, baseline.hostPorts]] },
  { level: 'baseline', revisions: [[34, baseline.hostProbes]] },
  { level: 'baseline', revisions: [[0, baseline.privileged]] },
  {
    level: 'baseline',
    revisions: [
      [0, baseline.procMount],
      [35, baseline.procMountWithUsers],
    ],
  },
  {
    level: 'baseline',
    revisions: [
      [0, baseline.seLinux],
      [31, baseline.seLinuxWithEngine],
    ],
  },
  {
    level: 'baseline',
    revisions: [
      [0, baseline.seccompAnnotations],
      [19, baseline.seccomp],
    ],
    supersededFrom: 19,
  },
  { level: 'baseline', revisions: baseline.sysctls },
  { level: 'baseline', revisions: [[0, baseline.windowsHostProcess]] },
  {
    level: 'restricted',
    revisions: [
      [8, restricted.privilegeEscalation],
      [25, restricted.privilegeEscalationOnLinux],
    ],
  },
  {
    level: 'restricted',
    revisions: [
      [22, restricted.capabilities],
      [25, restricted.capabilitiesOnLinux],
    ],
  },
  { level: 'restricted', revisions: [[0, restricted.volumes]] },
  {
    level: 'restricted',
    revisions: [
      [0, restricted.runAsNonRoot],
      [35, restricted.runAsNonRootWithUsers],
    ],
  },
  {
    level: 'restricted',
    revisions: [
      [23, restricted.runAsUser],
      [35, restricted.runAsUserWithUsers],
    ],
  },
  {
    level: 'restricted',
    revisions: [
      [19, restricted.seccomp],
      [25, restricted.seccompOnLinux],
    ],
  },
];

/** The pod's violations of a level at a policy version. */
export function podViolations(policy: LevelVersion, spec: PodSpec, metadata: ObjectMeta): readonly Violation[] {
  if (policy.level === 'privileged') {
    return [];
  }
  const version = policy.version === 'latest' ? NEWEST : Math.min(policy.version, NEWEST);
  const isRestricted = policy.level === 'restricted';
  return checks.flatMap(({ level, revisions, supersededFrom }) => {
    const isSuperseded = isRestricted && supersededFrom !== undefined && version >= supersededFrom;
    if (isSuperseded || (level === 'restricted' && !isRestricted)) {
      return [];
    }
    const check = revisions.findLast(([since]) => since <= version)?.[1];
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
