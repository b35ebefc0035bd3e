// Upstream: pkg/apis/core/validation/validation.go, validatePodSpecSecurityContext, ValidateSecurityContext.

import type { AppArmorProfile, PodSpec, SeccompProfile, SecurityContext, Sysctl } from '@wherry/api';
import { utf8Length } from '@wherry/formats';
import { duplicate, type ErrorList, forbidden, invalid, required, tooLong } from '../../validation/errors.ts';
import { validateRange, validateRequired, validateSupported } from '../../validation/fields.ts';
import { validateDescendingPath } from '../../validation/paths.ts';
import { validateWindowsOptions } from './operating-system.ts';
import { eachContainer } from './visit-containers.ts';

/** The largest ID of a user or a group. */
export const ID_MAX = 2_147_483_647;
const profileTypes = ['Localhost', 'RuntimeDefault', 'Unconfined'];
const LOCALHOST_PROFILE_LENGTH_MAX = 4095;
const SYSCTL_LENGTH_MAX = 253;
const SYSCTL_PATTERN = '^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$';
const sysctlName = new RegExp(SYSCTL_PATTERN);
const ipcSysctl = /^kernel\.(sem|shm(all|max|mni|_rmid_forced)?|msg(max|mnb|mni)?)$|^fs\.mqueue\./;

export function validatePodSecurity(errors: ErrorList, spec: PodSpec, path: string): void {
  const context = spec.securityContext;
  const at = `${path}.securityContext`;
  if (context !== undefined) {
    validateRange(errors, context.fsGroup, 0, ID_MAX, `${at}.fsGroup`);
    validateRange(errors, context.runAsUser, 0, ID_MAX, `${at}.runAsUser`);
    validateRange(errors, context.runAsGroup, 0, ID_MAX, `${at}.runAsGroup`);
    for (const [index, group] of (context.supplementalGroups ?? []).entries()) {
      validateRange(errors, group, 0, ID_MAX, `${at}.supplementalGroups[${index}]`);
    }
  }
  if (spec.shareProcessNamespace === true && spec.hostPID === true) {
    const detail = 'ShareProcessNamespace and HostPID cannot both be enabled';
    errors.push(invalid(`${path}.shareProcessNamespace`, true, detail));
  }
  if (context !== undefined) {
    validateSysctls(errors, context.sysctls, spec, `${at}.sysctls`);
    validateSupported(errors, context.fsGroupChangePolicy, ['Always', 'OnRootMismatch'], `${at}.fsGroupChangePolicy`);
    validateSeccomp(errors, context.seccompProfile, `${at}.seccompProfile`);
    validateAppArmor(errors, context.appArmorProfile, `${at}.appArmorProfile`);
    validateWindowsOptions(errors, context.windowsOptions, `${at}.windowsOptions`);
    validateSupported(errors, context.supplementalGroupsPolicy, ['Merge', 'Strict'], `${at}.supplementalGroupsPolicy`);
    validateSupported(errors, context.seLinuxChangePolicy, ['MountOption', 'Recursive'], `${at}.seLinuxChangePolicy`);
  }
}

export function validateContainerSecurity(
  errors: ErrorList,
  context: SecurityContext | undefined,
  hostUsers: boolean,
  path: string,
): void {
  if (context === undefined) {
    return;
  }
  validateRange(errors, context.runAsUser, 0, ID_MAX, `${path}.runAsUser`);
  validateRange(errors, context.runAsGroup, 0, ID_MAX, `${path}.runAsGroup`);
  if (context.procMount !== undefined) {
    validateSupported(errors, context.procMount, ['Default', 'Unmasked'], `${path}.procMount`);
    if (hostUsers && context.procMount === 'Unmasked') {
      const detail = '`hostUsers` must be false to use `Unmasked`';
      errors.push(invalid(`${path}.procMount`, context.procMount, detail));
    }
  }
  validateSeccomp(errors, context.seccompProfile, `${path}.seccompProfile`);
  if (context.allowPrivilegeEscalation === false) {
    if (context.privileged === true) {
      const detail = 'cannot set `allowPrivilegeEscalation` to false and `privileged` to true';
      errors.push(invalid(path, context, detail));
    }
    if (context.capabilities?.add?.includes('CAP_SYS_ADMIN') === true) {
      const detail = 'cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN';
      errors.push(invalid(path, context, detail));
    }
  }
  validateWindowsOptions(errors, context.windowsOptions, `${path}.windowsOptions`);
  validateAppArmor(errors, context.appArmorProfile, `${path}.appArmorProfile`);
}

export function validateSeccomp(errors: ErrorList, profile: SeccompProfile | undefined, path: string): void {
  if (profile === undefined) {
    return;
  }
  if (validateRequired(errors, profile.type, `${path}.type`, 'type is required when seccompProfile is set')) {
    validateSupported(errors, profile.type, profileTypes, `${path}.type`);
  }
  const at = `${path}.localhostProfile`;
  if (profile.type === 'Localhost') {
    if (profile.localhostProfile === undefined) {
      errors.push(required(at, 'must be set when seccomp type is Localhost'));
    } else {
      validateDescendingPath(errors, profile.localhostProfile, at);
    }
  } else if (profile.localhostProfile !== undefined) {
    errors.push(invalid(at, profile, 'can only be set when seccomp type is Localhost'));
  }
}

function validateAppArmor(errors: ErrorList, profile: AppArmorProfile | undefined, path: string): void {
  if (profile === undefined) {
    return;
  }
  const at = `${path}.localhostProfile`;
  const { localhostProfile } = profile;
  if (!validateRequired(errors, profile.type, `${path}.type`, 'type is required when appArmorProfile is set')) {
    return;
  }
  if (!validateSupported(errors, profile.type, profileTypes, `${path}.type`)) {
    return;
  }
  if (profile.type !== 'Localhost') {
    if (localhostProfile !== undefined) {
      errors.push(invalid(at, localhostProfile, 'can only be set when AppArmor type is Localhost'));
    }
    return;
  }
  if (!localhostProfile) {
    errors.push(required(at, 'must be set when AppArmor type is Localhost'));
  } else if (localhostProfile.trim() !== localhostProfile) {
    errors.push(invalid(at, localhostProfile, 'must not be padded with whitespace'));
  }
  if (utf8Length(localhostProfile ?? '') > LOCALHOST_PROFILE_LENGTH_MAX) {
    errors.push(tooLong(at, LOCALHOST_PROFILE_LENGTH_MAX));
  }
}

function validateSysctls(errors: ErrorList, sysctls: readonly Sysctl[] | undefined, spec: PodSpec, path: string): void {
  if (sysctls === undefined) {
    return;
  }
  const seen = new Set<string>();
  for (const [index, { name }] of sysctls.entries()) {
    const at = `${path}[${index}].name`;
    if (name === '') {
      errors.push(required(at));
    } else if (name.length > SYSCTL_LENGTH_MAX || !sysctlName.test(name)) {
      const detail = `must have at most ${SYSCTL_LENGTH_MAX} characters and match regex ${SYSCTL_PATTERN}`;
      errors.push(invalid(at, name, detail));
    } else if (seen.has(name)) {
      errors.push(duplicate(at, name));
    }
    seen.add(name);
    const dotted = name.replaceAll('/', '.');
    if (spec.hostNetwork === true && dotted.startsWith('net.')) {
      errors.push(invalid(at, name, "may not be specified when 'hostNetwork' is true"));
    } else if (spec.hostIPC === true && ipcSysctl.test(dotted)) {
      errors.push(invalid(at, name, "may not be specified when 'hostIPC' is true"));
    }
  }
}

/** A pod with `hostUsers: false` cannot join the host's other namespaces or use block devices. */
export function validateUserNamespace(errors: ErrorList, spec: PodSpec, path: string): void {
  const detail = 'when `hostUsers` is false';
  if (spec.hostNetwork === true) {
    errors.push(forbidden(`${path}.hostNetwork`, detail));
  }
  if (spec.hostPID === true) {
    errors.push(forbidden(`${path}.HostPID`, detail));
  }
  if (spec.hostIPC === true) {
    errors.push(forbidden(`${path}.HostIPC`, detail));
  }
  eachContainer(spec, path, ({ volumeDevices = [] }, at) => {
    if (volumeDevices.length > 0) {
      errors.push(forbidden(`${at}.volumeDevices`, detail));
    }
  });
}
