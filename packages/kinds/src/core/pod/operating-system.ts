// Validation that depends on the pod's operating system.
// Upstream: pkg/apis/core/validation/validation.go, validateOS, validateWindowsHostProcessPod,
// validateWindowsSecurityContextOptions.

import { type PodSpec, type SecurityContext, wasSent } from '@wherry/api';
import { utf8Length } from '@wherry/formats';
import { type ErrorList, forbidden, invalid, notSupported } from '../../validation/errors.ts';
import { validateDnsSubdomain, validateRequired } from '../../validation/fields.ts';
import { type AnyContainer, eachContainer, someContainer } from './visit-containers.ts';

type WindowsOptions = NonNullable<SecurityContext['windowsOptions']>;

const systems = ['linux', 'windows'];
const WINDOWS_POD = 'cannot be set for a windows pod';
const CREDENTIAL_SPEC_KIB_MAX = 64;
const DOMAIN_LENGTH_MAX = 256;
const USER_LENGTH_MAX = 104;
const DNS_LABEL = '[a-zA-Z0-9](?:[a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?';
const dnsDomain = new RegExp(`^${DNS_LABEL}(?:\\.${DNS_LABEL})*$`);
const netBiosDomain = /^[^\\/:*?"<>|.][^\\/:*?"<>|]{0,14}$/;

export function validateOperatingSystem(errors: ErrorList, spec: PodSpec, path: string): void {
  const name = spec.os?.name ?? '';
  if (!validateRequired(errors, name, `${path}.os.name`)) {
    return;
  }
  if (name === 'linux') {
    validateLinux(errors, spec, path);
  } else if (name === 'windows') {
    validateWindows(errors, spec, path);
  } else {
    errors.push(notSupported(`${path}.os`, name, systems));
  }
}

/** Either all containers of a pod are Windows HostProcess containers, or none is. */
export function validateHostProcesses(errors: ErrorList, spec: PodSpec, path: string): void {
  const podValue = spec.securityContext?.windowsOptions?.hostProcess;
  const hasWindowsOptions = (container: AnyContainer): boolean =>
    container.securityContext?.windowsOptions !== undefined;
  if (podValue === undefined && !someContainer(spec, hasWindowsOptions)) {
    return;
  }
  let count = 0;
  let hostProcesses = 0;
  const visit = (options: WindowsOptions | undefined, at: string): void => {
    count++;
    const containerValue = options?.hostProcess;
    if (podValue !== undefined && containerValue !== undefined && containerValue !== podValue) {
      const detail = `pod hostProcess value must be identical if both are specified, was ${podValue}`;
      errors.push(invalid(`${at}.securityContext.windowsOptions.hostProcess`, containerValue, detail));
    }
    if (containerValue ?? podValue ?? false) {
      hostProcesses++;
    }
  };
  eachContainer(spec, path, (container, at) => visit(container.securityContext?.windowsOptions, at));
  if (hostProcesses === 0) {
    return;
  }
  if (hostProcesses !== count) {
    const detail = 'If pod contains any hostProcess containers then all containers must be HostProcess containers';
    errors.push(invalid(path, '', detail));
  }
  if (spec.hostNetwork !== true) {
    const detail = 'hostNetwork must be true if pod contains any hostProcess containers';
    errors.push(invalid(`${path}.hostNetwork`, false, detail));
  }
}

export function validateWindowsOptions(errors: ErrorList, options: WindowsOptions | undefined, path: string): void {
  if (options === undefined) {
    return;
  }
  const { gmsaCredentialSpec, gmsaCredentialSpecName, runAsUserName } = options;
  if (gmsaCredentialSpecName !== undefined) {
    validateDnsSubdomain(errors, gmsaCredentialSpecName, `${path}.gmsaCredentialSpecName`);
  }
  if (gmsaCredentialSpec === '') {
    const detail = 'gmsaCredentialSpec cannot be an empty string';
    errors.push(invalid(`${path}.gmsaCredentialSpec`, gmsaCredentialSpec, detail));
  } else if (gmsaCredentialSpec !== undefined && utf8Length(gmsaCredentialSpec) > CREDENTIAL_SPEC_KIB_MAX * 1024) {
    const detail = `gmsaCredentialSpec size must be under ${CREDENTIAL_SPEC_KIB_MAX} KiB`;
    errors.push(invalid(`${path}.gmsaCredentialSpec`, gmsaCredentialSpec, detail));
  }
  if (runAsUserName === undefined) {
    return;
  }
  for (const problem of userNameProblems(runAsUserName)) {
    errors.push(invalid(`${path}.runAsUserName`, runAsUserName, `runAsUserName${problem}`));
  }
}

/** `DOMAIN\user` or `user`, by the rules of Active Directory. */
function userNameProblems(name: string): readonly string[] {
  if (name === '') {
    return [' cannot be an empty string'];
  }
  if (/\p{Cc}/u.test(name)) {
    return [' cannot contain control characters'];
  }
  const parts = name.split('\\');
  if (parts.length > 2) {
    return [' cannot contain more than one backslash'];
  }
  const [user = '', domain] = parts.toReversed();
  const problems: string[] = [];
  if (domain !== undefined) {
    if (domain.length >= DOMAIN_LENGTH_MAX) {
      problems.push(`'s Domain length must be under ${DOMAIN_LENGTH_MAX} characters`);
    }
    if (!netBiosDomain.test(domain) && !dnsDomain.test(domain)) {
      problems.push("'s Domain doesn't match the NetBios nor the DNS format");
    }
  }
  if (user === '') {
    problems.push("'s User cannot be empty");
  } else if (user.length > USER_LENGTH_MAX) {
    problems.push(`'s User length must not be longer than ${USER_LENGTH_MAX} characters`);
  }
  if (/^[. ]+$/.test(user)) {
    problems.push("'s User cannot contain only periods or spaces");
  }
  if (/["/\\:;|=,+*?<>@[\]]/.test(user)) {
    problems.push(`'s User cannot contain the following characters: "/\\:;|=,+*?<>@[]`);
  }
  return problems;
}

function validateLinux(errors: ErrorList, spec: PodSpec, path: string): void {
  const detail = 'windows options cannot be set for a linux pod';
  if (spec.securityContext?.windowsOptions !== undefined) {
    errors.push(forbidden(`${path}.securityContext.windowsOptions`, detail));
  }
  eachContainer(spec, path, (container, at) => {
    if (container.securityContext?.windowsOptions === undefined) {
      return;
    }
    errors.push(forbidden(`${at}.securityContext.windowsOptions`, detail));
  });
}

const linuxOnlyContainerFields = [
  'appArmorProfile',
  'seLinuxOptions',
  'seccompProfile',
  'capabilities',
  'readOnlyRootFilesystem',
  'privileged',
  'allowPrivilegeEscalation',
  'procMount',
  'runAsUser',
  'runAsGroup',
] as const;

function validateWindows(errors: ErrorList, spec: PodSpec, path: string): void {
  const context = spec.securityContext ?? {};
  // Upstream's internal type has the host namespace fields in the security context, which explains this order.
  const linuxOnly: readonly (readonly [string, unknown])[] = [
    ['securityContext.appArmorProfile', context.appArmorProfile],
    ['securityContext.seLinuxOptions', context.seLinuxOptions],
    ['hostUsers', spec.hostUsers],
    ['hostPID', spec.hostPID || undefined],
    ['hostIPC', spec.hostIPC || undefined],
    ['securityContext.seccompProfile', context.seccompProfile],
    ['securityContext.fsGroup', context.fsGroup],
    ['securityContext.fsGroupChangePolicy', context.fsGroupChangePolicy],
    ['securityContext.sysctls', (context.sysctls ?? []).length > 0 ? context.sysctls : undefined],
    ['shareProcessNamespace', spec.shareProcessNamespace],
    ['securityContext.runAsUser', context.runAsUser],
    ['securityContext.runAsGroup', context.runAsGroup],
    ['securityContext.supplementalGroups', wasSent(context, 'supplementalGroups') || undefined],
    ['securityContext.supplementalGroupsPolicy', context.supplementalGroupsPolicy],
    ['securityContext.seLinuxChangePolicy', context.seLinuxChangePolicy],
  ];
  for (const [field, value] of linuxOnly) {
    if (value !== undefined) {
      errors.push(forbidden(`${path}.${field}`, WINDOWS_POD));
    }
  }
  eachContainer(spec, path, (container, at) => {
    for (const field of linuxOnlyContainerFields) {
      if (container.securityContext?.[field] === undefined) {
        continue;
      }
      errors.push(forbidden(`${at}.securityContext.${field}`, WINDOWS_POD));
    }
  });
}
