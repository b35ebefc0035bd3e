// A container's effective security context: its own settings, or else the pod's.
// Upstream: pkg/securitycontext/util.go, DetermineEffectiveSecurityContext.
import {
  type AppArmorProfile,
  allContainers,
  type Container,
  type Pod,
  type SELinuxOptions,
  type SeccompProfile,
} from '@wherry/api';

export const USER_ID_MAX = 2 ** 31 - 1;

export interface EffectiveSecurity {
  readonly user: number | undefined;
  readonly group: number | undefined;
  readonly supplementalGroups: readonly number[];
  /**
   * The groups that the image's /etc/group gives the user are left out.
   * @default false
   */
  readonly strictGroups?: boolean;
  readonly nonRoot: boolean;
  readonly privileged: boolean;
  readonly readOnlyRoot: boolean;
  readonly noNewPrivileges: boolean;
  readonly addCapabilities: readonly string[];
  readonly dropCapabilities: readonly string[];
  /** `file` is a Localhost profile, relative to the node's seccomp directory. */
  readonly seccomp: 'runtime' | 'unconfined' | { readonly file: string };
  /** Name of a profile that the kernel knows; undefined for the engine's own. */
  readonly appArmor: string | undefined;
  /** If this is undefined, the label that the engine has chosen for the pod applies. */
  readonly seLinux?: SELinuxOptions | undefined;
  /** `procMount: Unmasked`, as nested containers need it. */
  readonly isProcUnmasked: boolean;
}

function seccompOf(profile: SeccompProfile | undefined): EffectiveSecurity['seccomp'] {
  if (profile?.type === 'RuntimeDefault') {
    return 'runtime';
  }
  return profile?.type === 'Localhost' ? { file: profile.localhostProfile ?? '' } : 'unconfined';
}

function appArmorOf(profile: AppArmorProfile | undefined): string | undefined {
  if (profile?.type === 'Unconfined') {
    return 'unconfined';
  }
  return profile?.type === 'Localhost' ? profile.localhostProfile : undefined;
}

/** @param volumeGroups the GIDs from the annotations of the pod's PersistentVolumes */
export function effectiveSecurity(
  pod: Pod,
  container: Container,
  volumeGroups: readonly number[] = [],
  hasSeccompDefault = false,
): EffectiveSecurity {
  const ofPod = pod.spec?.securityContext;
  const own = container.securityContext;
  const profile =
    own?.seccompProfile ?? ofPod?.seccompProfile ?? (hasSeccompDefault ? { type: 'RuntimeDefault' } : undefined);
  const groups = [...(ofPod?.supplementalGroups ?? []), ...(ofPod?.fsGroup !== undefined ? [ofPod.fsGroup] : [])];
  return {
    user: own?.runAsUser ?? ofPod?.runAsUser,
    group: own?.runAsGroup ?? ofPod?.runAsGroup,
    supplementalGroups: [...new Set([...groups, ...volumeGroups])],
    strictGroups: ofPod?.supplementalGroupsPolicy === 'Strict',
    nonRoot: own?.runAsNonRoot ?? ofPod?.runAsNonRoot ?? false,
    privileged: own?.privileged ?? false,
    readOnlyRoot: own?.readOnlyRootFilesystem ?? false,
    noNewPrivileges: own?.allowPrivilegeEscalation === false,
    addCapabilities: own?.capabilities?.add ?? [],
    dropCapabilities: own?.capabilities?.drop ?? [],
    seccomp: seccompOf(profile),
    appArmor: appArmorOf(own?.appArmorProfile ?? ofPod?.appArmorProfile),
    seLinux: own?.seLinuxOptions ?? ofPod?.seLinuxOptions,
    isProcUnmasked: own?.procMount === 'Unmasked',
  };
}

/** The user that all of the pod's containers run as; undefined if they differ or one uses its image's user. */
export function commonUser(pod: Pod): number | undefined {
  const [first, ...others] = new Set(
    allContainers(pod.spec).map((container) => effectiveSecurity(pod, container).user),
  );
  return others.length === 0 ? first : undefined;
}

/** Upstream's message if `runAsNonRoot` forbids the container; undefined if it may run. */
export function nonRootViolation(security: EffectiveSecurity, imageUser: string): string | undefined {
  if (!security.nonRoot) {
    return undefined;
  }
  if (security.user !== undefined) {
    return security.user === 0 ? "container's runAsUser breaks non-root policy" : undefined;
  }
  const name = imageUser.split(':')[0] ?? '';
  const uid = name === '' ? 0 : numericId(name);
  const start = 'container has runAsNonRoot and image';
  if (uid === undefined) {
    return `${start} has non-numeric user (${name}), cannot verify user is non-root`;
  }
  if (uid === 0) {
    return `${start} will run as root`;
  }
  if (uid > 0 && uid <= USER_ID_MAX) {
    return undefined;
  }
  const range = `(Must be 1-(${USER_ID_MAX})): must be between 0 and ${USER_ID_MAX}, inclusive`;
  return `${start} has an invalid user id (${name}). ${range}`;
}

/** Parses as Go does, so `00` and `+0` are root too. Undefined for a name. */
export function numericId(text: string): number | undefined {
  return /^[+-]?\d+$/.test(text) ? Number(text) : undefined;
}
