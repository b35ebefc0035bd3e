import type { Container, Pod, PodSpec, PodTemplateSpec } from '@wherry/api';
import { checkAnnotations, checkDnsSubdomain, checkLabels, checkOneOf, checkRange } from '../../validation/common.ts';
import { type Findings, forbidden, invalid, required } from '../../validation/errors.ts';
import { checkAffinity } from '../scheduling/affinity.ts';
import { checkGates, checkTolerations, checkTopologySpread } from '../scheduling/constraints.ts';
import { checkPodAnnotations, checkProfilesAgree } from './annotations.ts';
import { checkContainers, checkEphemeralContainers, checkInitContainers, type PodScope } from './containers.ts';
import { checkFileKeyVolumes } from './environment.ts';
import { checkDns, checkHostAliases, checkHostNetworkPorts, checkNames } from './network.ts';
import { checkHostProcesses, checkOperatingSystem } from './operating-system.ts';
import { checkPodLevelResources } from './pod-resources.ts';
import { checkOverhead, checkPodClaims } from './resources.ts';
import { checkPodSecurity, checkUserNamespace } from './security.ts';
import { checkVolumes } from './volumes.ts';

const restartPolicies = ['Always', 'OnFailure', 'Never'];
const dnsPolicies = ['ClusterFirstWithHostNet', 'ClusterFirst', 'Default', 'None'];
const preemptionPolicies = ['PreemptLowerPriority', 'Never'];
const int32Max = 2_147_483_647;
const noContainers: PodSpec = { containers: [] };

/** What holds for a pod at any time; creating and updating have rules of their own. */
export function checkPod(findings: Findings, pod: Pod): void {
  const spec = pod.spec ?? noContainers;
  checkPodAnnotations(findings, pod.metadata, spec, 'metadata.annotations');
  checkPodSpec(findings, spec, 'spec', pod.metadata?.name ?? '');
  if (!spec.serviceAccountName) checkTokensHaveAccount(findings, spec);
  checkImageBlanks(findings, spec.containers, 'spec.containers');
  checkImageBlanks(findings, spec.initContainers, 'spec.initContainers');
}

export function checkNewPod(findings: Findings, pod: Pod): void {
  checkPod(findings, pod);
  const spec = pod.spec ?? noContainers;
  if ((spec.ephemeralContainers ?? []).length > 0) {
    findings.push(forbidden('spec.ephemeralContainers', 'cannot be set on create'));
  }
  if (spec.nodeName && (spec.schedulingGates ?? []).length > 0) {
    findings.push(forbidden('spec.nodeName', 'cannot be set until all schedulingGates have been cleared'));
  }
  checkProfilesAgree(findings, pod.metadata, spec, 'spec');
}

/** The pod template of a controller; `path` is that of the template. */
export function checkPodTemplate(findings: Findings, template: PodTemplateSpec | undefined, path: string): void {
  const spec = template?.spec ?? noContainers;
  const metadata = template?.metadata;
  checkLabels(findings, metadata?.labels, `${path}.labels`);
  checkAnnotations(findings, metadata?.annotations, `${path}.annotations`);
  checkPodAnnotations(findings, metadata, spec, `${path}.annotations`);
  checkPodSpec(findings, spec, `${path}.spec`, undefined);
  checkProfilesAgree(findings, metadata, spec, `${path}.spec`);
  if ((spec.ephemeralContainers ?? []).length > 0) {
    findings.push(forbidden(`${path}.spec.ephemeralContainers`, 'ephemeral containers not allowed in pod template'));
  }
}

/**
 * In upstream's order, which clients see. `podName` is undefined for a template's pod, '' for a pod whose name is bad
 * and reported elsewhere.
 */
export function checkPodSpec(findings: Findings, spec: PodSpec, path: string, podName: string | undefined): void {
  const isPod = podName !== undefined;
  if (spec.terminationGracePeriodSeconds === undefined) {
    findings.push(required(`${path}.terminationGracePeriodSeconds`, ''));
  }
  const volumes = checkVolumes(findings, spec.volumes, podName, `${path}.volumes`);
  const claimNames = checkPodClaims(findings, spec.resourceClaims, `${path}.resourceClaims`);
  const scope: PodScope = { spec, volumes, claimNames };
  checkContainers(findings, scope, `${path}.containers`);
  checkInitContainers(findings, scope, `${path}.initContainers`);
  checkEphemeralContainers(findings, scope, `${path}.ephemeralContainers`);
  checkPodLevelResources(findings, spec, claimNames, `${path}.resources`);
  if (spec.hostNetwork === true) checkHostNetworkPorts(findings, spec, path, isPod);
  checkOneOf(findings, spec.restartPolicy, restartPolicies, `${path}.restartPolicy`);
  checkOneOf(findings, spec.dnsPolicy, dnsPolicies, `${path}.dnsPolicy`);
  checkLabels(findings, spec.nodeSelector, `${path}.nodeSelector`);
  checkPodSecurity(findings, spec, path);
  checkAffinity(findings, spec.affinity, `${path}.affinity`);
  checkDns(findings, spec, `${path}.dnsConfig`);
  checkGates(findings, spec, path);
  checkTopologySpread(findings, spec.topologySpreadConstraints, `${path}.topologySpreadConstraints`);
  checkHostProcesses(findings, spec, path);
  if (spec.hostUsers === false) checkUserNamespace(findings, spec, path);
  checkPlace(findings, spec, path);
  checkFileKeyVolumes(findings, spec, path);
}

/** Names of what the pod belongs to, runs on and is called, and how it is treated there. */
function checkPlace(findings: Findings, spec: PodSpec, path: string): void {
  const { nodeName, priorityClassName, runtimeClassName, serviceAccountName } = spec;
  if (serviceAccountName) checkDnsSubdomain(findings, serviceAccountName, `${path}.serviceAccountName`);
  if (nodeName) checkDnsSubdomain(findings, nodeName, `${path}.nodeName`);
  checkRange(findings, spec.activeDeadlineSeconds, 1, int32Max, `${path}.activeDeadlineSeconds`);
  checkNames(findings, spec, path);
  checkTolerations(findings, spec.tolerations, `${path}.tolerations`);
  if (spec.hostAliases !== undefined) checkHostAliases(findings, spec.hostAliases, `${path}.hostAliases`);
  if (priorityClassName) checkDnsSubdomain(findings, priorityClassName, `${path}.priorityClassName`);
  if (runtimeClassName !== undefined) checkDnsSubdomain(findings, runtimeClassName, `${path}.runtimeClassName`);
  if (spec.preemptionPolicy !== undefined) {
    checkOneOf(findings, spec.preemptionPolicy, preemptionPolicies, `${path}.preemptionPolicy`);
  }
  checkOverhead(findings, spec.overhead, `${path}.overhead`);
  if (spec.os !== undefined) checkOperatingSystem(findings, spec, path);
}

/** A projected token is some account's. Admission fills the account in, so this meets only pods that bypass it. */
function checkTokensHaveAccount(findings: Findings, spec: PodSpec): void {
  for (const [index, volume] of (spec.volumes ?? []).entries()) {
    for (const [position, source] of (volume.projected?.sources ?? []).entries()) {
      if (source.serviceAccountToken === undefined) continue;
      const at = `spec.volumes[${index}].projected.sources[${position}].serviceAccountToken`;
      findings.push(forbidden(at, 'must not be specified when serviceAccountName is not set'));
    }
  }
}

/** Templates may hold placeholders, so only pods are this strict. */
function checkImageBlanks(findings: Findings, containers: readonly Container[] | undefined, path: string): void {
  if (containers === undefined) return;
  for (let i = 0; i < containers.length; i++) {
    const image = containers[i]?.image;
    if (image === undefined || image.trim() === image) continue;
    findings.push(invalid(`${path}[${i}].image`, image, 'must not have leading or trailing whitespace'));
  }
}
