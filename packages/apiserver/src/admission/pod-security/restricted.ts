// The checks of the restricted Pod Security Standard, which enforces hardening best practices.
// Upstream: k8s.io/pod-security-admission/policy.
import type { Volume } from '@wherry/api';
import { addedCapabilities, seccomp as baselineSeccomp } from './baseline.ts';
import {
  containerNamesWhere,
  containersText,
  type PodCheck,
  plural,
  quoted,
  settersText,
  sortedUnique,
  usersText,
} from './violation.ts';

export const privilegeEscalation: PodCheck = (spec) => {
  const containers = containerNamesWhere(
    spec,
    ({ securityContext }) => securityContext?.allowPrivilegeEscalation !== false,
  );
  if (containers.length === 0) {
    return undefined;
  }
  return {
    reason: 'allowPrivilegeEscalation != false',
    detail: `${containersText(containers)} must set securityContext.allowPrivilegeEscalation=false`,
  };
};

const allowedCapabilities = new Set(['NET_BIND_SERVICE']);

export const capabilities: PodCheck = (spec) => {
  const notDropping = containerNamesWhere(
    spec,
    ({ securityContext }) => securityContext?.capabilities?.drop?.includes('ALL') !== true,
  );
  const details = [
    notDropping.length > 0
      ? `${containersText(notDropping)} must set securityContext.capabilities.drop=["ALL"]`
      : undefined,
    addedCapabilities(spec, allowedCapabilities),
  ].filter((detail) => detail !== undefined);
  return details.length === 0 ? undefined : { reason: 'unrestricted capabilities', detail: details.join('; ') };
};

const allowedVolumes = [
  'configMap',
  'csi',
  'downwardAPI',
  'emptyDir',
  'ephemeral',
  'image',
  'persistentVolumeClaim',
  'projected',
  'secret',
] as const satisfies readonly (keyof Volume)[];

export const volumes: PodCheck = (spec) => {
  const bad = (spec.volumes ?? []).filter((volume) => allowedVolumes.every((type) => volume[type] === undefined));
  if (bad.length === 0) {
    return undefined;
  }
  const types = sortedUnique(bad.map(typeOf));
  const names = bad.map(({ name }) => name);
  return {
    reason: 'restricted volume types',
    detail: `${usersText('volume', names)} ${plural('restricted volume type', types.length)} ${quoted(types)}`,
  };
};

function typeOf(volume: Volume): string {
  return Object.keys(volume).find((key) => key !== 'name') ?? 'unknown';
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
  if (unset.length === 0) {
    return undefined;
  }
  return {
    reason: 'runAsNonRoot != true',
    detail: `pod or ${containersText(unset)} must set securityContext.runAsNonRoot=true`,
  };
};

export const runAsUser: PodCheck = (spec) => {
  const isBadPod = spec.securityContext?.runAsUser === 0;
  const containers = containerNamesWhere(spec, ({ securityContext }) => securityContext?.runAsUser === 0);
  if (!isBadPod && containers.length === 0) {
    return undefined;
  }
  return { reason: 'runAsUser=0', detail: `${settersText(isBadPod, containers)} must not set runAsUser=0` };
};

export const seccomp: PodCheck = (spec, metadata) => {
  const violation = baselineSeccomp(spec, metadata);
  if (violation !== undefined || spec.securityContext?.seccompProfile?.type !== undefined) {
    return violation;
  }
  const unset = containerNamesWhere(spec, ({ securityContext }) => securityContext?.seccompProfile === undefined);
  if (unset.length === 0) {
    return undefined;
  }
  return {
    reason: 'seccompProfile',
    detail: `pod or ${containersText(unset)} must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"`,
  };
};
