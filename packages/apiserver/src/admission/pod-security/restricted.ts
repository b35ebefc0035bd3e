// The checks of the restricted Pod Security Standard, which enforces hardening best practices.
// Upstream: k8s.io/pod-security-admission/policy.
import type { Volume } from '@wherry/api';
import {
  containerNamesWhere,
  containersText,
  isWindows,
  type PodCheck,
  plural,
  quoted,
  settersText,
  sortedUnique,
  usesUserNamespace,
} from './violation.ts';

function unlessWindows(check: PodCheck): PodCheck {
  return (spec, metadata) => (isWindows(spec) ? undefined : check(spec, metadata));
}

function unlessUserNamespace(check: PodCheck): PodCheck {
  return (spec, metadata) => (usesUserNamespace(spec) ? undefined : check(spec, metadata));
}

export const privilegeEscalation: PodCheck = (spec) => {
  const containers = containerNamesWhere(
    spec,
    ({ securityContext }) => securityContext?.allowPrivilegeEscalation !== false,
  );
  if (containers.length === 0) return undefined;
  return {
    reason: 'allowPrivilegeEscalation != false',
    detail: `${containersText(containers)} must set securityContext.allowPrivilegeEscalation=false`,
  };
};
export const privilegeEscalationOnLinux = unlessWindows(privilegeEscalation);

export const capabilities: PodCheck = (spec) => {
  const notDropping = containerNamesWhere(
    spec,
    ({ securityContext }) => securityContext?.capabilities?.drop?.includes('ALL') !== true,
  );
  const forbidden = new Set<string>();
  const adding = containerNamesWhere(spec, ({ securityContext }) => {
    const added = (securityContext?.capabilities?.add ?? []).filter((name) => name !== 'NET_BIND_SERVICE');
    for (const name of added) forbidden.add(name);
    return added.length > 0;
  });
  const details = [
    ...(notDropping.length > 0
      ? [`${containersText(notDropping)} must set securityContext.capabilities.drop=["ALL"]`]
      : []),
    ...(adding.length > 0
      ? [
          `${containersText(adding)} must not include ${quoted(sortedUnique(forbidden))} in securityContext.capabilities.add`,
        ]
      : []),
  ];
  return details.length === 0 ? undefined : { reason: 'unrestricted capabilities', detail: details.join('; ') };
};
export const capabilitiesOnLinux = unlessWindows(capabilities);

const allowedVolumes = [
  'configMap',
  'csi',
  'downwardAPI',
  'emptyDir',
  'ephemeral',
  'persistentVolumeClaim',
  'projected',
  'secret',
] as const satisfies readonly (keyof Volume)[];

export const volumes: PodCheck = (spec) => {
  const bad = (spec.volumes ?? []).filter((volume) => allowedVolumes.every((type) => volume[type] === undefined));
  if (bad.length === 0) return undefined;
  const types = sortedUnique(bad.map(typeOf));
  const uses = bad.length === 1 ? 'uses' : 'use';
  const named = `${plural('volume', bad.length)} ${quoted(bad.map(({ name }) => name))}`;
  return {
    reason: 'restricted volume types',
    detail: `${named} ${uses} ${plural('restricted volume type', types.length)} ${quoted(types)}`,
  };
};

/** Upstream reports an image volume as `unknown`. */
function typeOf(volume: Volume): string {
  return Object.keys(volume).find((key) => key !== 'name' && key !== 'image') ?? 'unknown';
}

export const runAsNonRoot: PodCheck = (spec) => {
  const podValue = spec.securityContext?.runAsNonRoot;
  const offending = containerNamesWhere(spec, ({ securityContext }) => securityContext?.runAsNonRoot === false);
  if (podValue === false || offending.length > 0) {
    const setters = settersText(podValue === false, offending);
    return { reason: 'runAsNonRoot != true', detail: `${setters} must not set securityContext.runAsNonRoot=false` };
  }
  const unset =
    podValue === true
      ? []
      : containerNamesWhere(spec, ({ securityContext }) => securityContext?.runAsNonRoot === undefined);
  if (unset.length === 0) return undefined;
  return {
    reason: 'runAsNonRoot != true',
    detail: `pod or ${containersText(unset)} must set securityContext.runAsNonRoot=true`,
  };
};
export const runAsNonRootWithUsers = unlessUserNamespace(runAsNonRoot);

export const runAsUser: PodCheck = (spec) => {
  const isBadPod = spec.securityContext?.runAsUser === 0;
  const containers = containerNamesWhere(spec, ({ securityContext }) => securityContext?.runAsUser === 0);
  if (!isBadPod && containers.length === 0) return undefined;
  return { reason: 'runAsUser=0', detail: `${settersText(isBadPod, containers)} must not set runAsUser=0` };
};
export const runAsUserWithUsers = unlessUserNamespace(runAsUser);

const allowedProfiles = new Set(['RuntimeDefault', 'Localhost']);

export const seccomp: PodCheck = (spec) => {
  const values = new Set<string>();
  const isBad = (type: string | undefined): boolean => {
    const bad = type !== undefined && !allowedProfiles.has(type);
    if (bad) values.add(type);
    return bad;
  };
  const podValue = spec.securityContext?.seccompProfile?.type;
  const isBadPod = isBad(podValue);
  const offending = containerNamesWhere(spec, ({ securityContext }) => isBad(securityContext?.seccompProfile?.type));
  if (isBadPod || offending.length > 0) {
    const setters = settersText(isBadPod, offending);
    const types = quoted(sortedUnique(values));
    return {
      reason: 'seccompProfile',
      detail: `${setters} must not set securityContext.seccompProfile.type to ${types}`,
    };
  }
  const unset =
    podValue === undefined
      ? containerNamesWhere(spec, ({ securityContext }) => securityContext?.seccompProfile === undefined)
      : [];
  if (unset.length === 0) return undefined;
  return {
    reason: 'seccompProfile',
    detail: `pod or ${containersText(unset)} must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"`,
  };
};
export const seccompOnLinux = unlessWindows(seccomp);
