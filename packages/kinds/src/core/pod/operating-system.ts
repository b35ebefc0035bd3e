// What depends on the operating system a pod is for.
import type { PodSpec, SecurityContext } from '@wherry/api';
import { checkDnsSubdomain, checkRequired } from '../../validation/common.ts';
import { type Findings, forbidden, invalid, notSupported } from '../../validation/errors.ts';
import { type AnyContainer, eachContainer, someContainer } from './visit-containers.ts';

type WindowsOptions = NonNullable<SecurityContext['windowsOptions']>;

const systems = ['linux', 'windows'];
const windowsPod = 'cannot be set for a windows pod';
const credentialSpecKibMax = 64;
const domainLengthMax = 256;
const userLengthMax = 104;
const dnsLabel = '[a-zA-Z0-9](?:[a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?';
const dnsDomain = new RegExp(`^${dnsLabel}(?:\\.${dnsLabel})*$`);
const netBiosDomain = /^[^\\/:*?"<>|.][^\\/:*?"<>|]{0,14}$/;

export function checkOperatingSystem(findings: Findings, spec: PodSpec, path: string): void {
  const name = spec.os?.name ?? '';
  if (!checkRequired(findings, name, `${path}.os.name`)) return;
  if (name === 'linux') checkLinux(findings, spec, path);
  else if (name === 'windows') checkWindows(findings, spec, path);
  else findings.push(notSupported(`${path}.os`, name, systems));
}

/** On Windows, containers are processes of the host all together or not at all. */
export function checkHostProcesses(findings: Findings, spec: PodSpec, path: string): void {
  const ofPod = spec.securityContext?.windowsOptions?.hostProcess;
  const hasOwn = (container: AnyContainer): boolean => container.securityContext?.windowsOptions !== undefined;
  if (ofPod === undefined && !someContainer(spec, hasOwn)) return;
  let count = 0;
  let hostProcesses = 0;
  const visit = (options: WindowsOptions | undefined, at: string): void => {
    count++;
    const own = options?.hostProcess;
    if (ofPod !== undefined && own !== undefined && own !== ofPod) {
      const detail = `pod hostProcess value must be identical if both are specified, was ${ofPod}`;
      findings.push(invalid(`${at}.securityContext.windowsOptions.hostProcess`, own, detail));
    }
    if (own ?? ofPod ?? false) hostProcesses++;
  };
  eachContainer(spec, path, (container, at) => visit(container.securityContext?.windowsOptions, at));
  if (hostProcesses === 0) return;
  if (hostProcesses !== count) {
    const detail = 'If pod contains any hostProcess containers then all containers must be HostProcess containers';
    findings.push(invalid(path, '', detail));
  }
  if (spec.hostNetwork !== true) {
    const detail = 'hostNetwork must be true if pod contains any hostProcess containers';
    findings.push(invalid(`${path}.hostNetwork`, false, detail));
  }
}

export function checkWindowsOptions(findings: Findings, options: WindowsOptions | undefined, path: string): void {
  if (options === undefined) return;
  const { gmsaCredentialSpec, gmsaCredentialSpecName, runAsUserName } = options;
  if (gmsaCredentialSpecName !== undefined) {
    checkDnsSubdomain(findings, gmsaCredentialSpecName, `${path}.gmsaCredentialSpecName`);
  }
  if (gmsaCredentialSpec === '') {
    const detail = 'gmsaCredentialSpec cannot be an empty string';
    findings.push(invalid(`${path}.gmsaCredentialSpec`, gmsaCredentialSpec, detail));
  } else if (gmsaCredentialSpec !== undefined && gmsaCredentialSpec.length > credentialSpecKibMax * 1024) {
    const detail = `gmsaCredentialSpec size must be under ${credentialSpecKibMax} KiB`;
    findings.push(invalid(`${path}.gmsaCredentialSpec`, gmsaCredentialSpec, detail));
  }
  if (runAsUserName === undefined) return;
  for (const problem of userNameProblems(runAsUserName)) {
    findings.push(invalid(`${path}.runAsUserName`, runAsUserName, `runAsUserName${problem}`));
  }
}

/** `DOMAIN\user` or `user`, by the rules of Active Directory. */
function userNameProblems(name: string): readonly string[] {
  if (name === '') return [' cannot be an empty string'];
  if (/\p{Cc}/u.test(name)) return [' cannot contain control characters'];
  const parts = name.split('\\');
  if (parts.length > 2) return [' cannot contain more than one backslash'];
  const [user = '', domain] = parts.toReversed();
  const problems: string[] = [];
  if (domain !== undefined) {
    if (domain.length >= domainLengthMax) {
      problems.push(`'s Domain length must be under ${domainLengthMax} characters`);
    }
    if (!netBiosDomain.test(domain) && !dnsDomain.test(domain)) {
      problems.push("'s Domain doesn't match the NetBios nor the DNS format");
    }
  }
  if (user === '') problems.push("'s User cannot be empty");
  else if (user.length > userLengthMax) {
    problems.push(`'s User length must not be longer than ${userLengthMax} characters`);
  }
  if (/^[. ]+$/.test(user)) problems.push("'s User cannot contain only periods or spaces");
  if (/["/\\:;|=,+*?<>@[\]]/.test(user)) {
    problems.push(`'s User cannot contain the following characters: "/\\:;|=,+*?<>@[]`);
  }
  return problems;
}

function checkLinux(findings: Findings, spec: PodSpec, path: string): void {
  const detail = 'windows options cannot be set for a linux pod';
  if (spec.securityContext?.windowsOptions !== undefined) {
    findings.push(forbidden(`${path}.securityContext.windowsOptions`, detail));
  }
  eachContainer(spec, path, (container, at) => {
    if (container.securityContext?.windowsOptions === undefined) return;
    findings.push(forbidden(`${at}.securityContext.windowsOptions`, detail));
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

function checkWindows(findings: Findings, spec: PodSpec, path: string): void {
  const context = spec.securityContext ?? {};
  // Upstream keeps the fields about the host's namespaces in the security context, and so this order.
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
    ['securityContext.supplementalGroups', context.supplementalGroups],
    ['securityContext.supplementalGroupsPolicy', context.supplementalGroupsPolicy],
    ['securityContext.seLinuxChangePolicy', context.seLinuxChangePolicy],
  ];
  for (const [field, value] of linuxOnly) {
    if (value !== undefined) findings.push(forbidden(`${path}.${field}`, windowsPod));
  }
  eachContainer(spec, path, (container, at) => {
    for (const field of linuxOnlyContainerFields) {
      if (container.securityContext?.[field] === undefined) continue;
      findings.push(forbidden(`${at}.securityContext.${field}`, windowsPod));
    }
  });
}
