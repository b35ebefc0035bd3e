// Upstream: pkg/apis/core/validation/validation.go, ValidatePodCreate, ValidatePodSpec, ValidatePodTemplateSpec.
import type { Container, Pod, PodSpec, PodTemplateSpec } from '@wherry/api';
import { type ErrorList, forbidden, invalid, required } from '../../validation/errors.ts';
import {
  validateAnnotations,
  validateDnsSubdomain,
  validateLabels,
  validateOneOf,
  validateRange,
} from '../../validation/fields.ts';
import { validateAffinity } from '../scheduling/affinity.ts';
import { validateGates, validateTolerations, validateTopologySpread } from '../scheduling/constraints.ts';
import { MIRROR_POD_ANNOTATION, validatePodAnnotations, validateProfilesAgree } from './annotations.ts';
import {
  type PodScope,
  validateContainers,
  validateEphemeralContainers,
  validateInitContainers,
} from './containers.ts';
import { validateFileKeyVolumes } from './environment.ts';
import { validateDns, validateHostAliases, validateHostNetworkPorts, validateNames } from './network.ts';
import { validateHostProcesses, validateOperatingSystem } from './operating-system.ts';
import { validatePodLevelResources } from './pod-resources.ts';
import { validateOverhead, validatePodClaims } from './resources.ts';
import { validatePodSecurity, validateUserNamespace } from './security.ts';
import { validateVolumes } from './volumes.ts';

const restartPolicies = ['Always', 'OnFailure', 'Never'];
const dnsPolicies = ['ClusterFirstWithHostNet', 'ClusterFirst', 'Default', 'None'];
const preemptionPolicies = ['PreemptLowerPriority', 'Never'];
const INT32_MAX = 2_147_483_647;
const noContainers: PodSpec = { containers: [] };

/** The validation that create and update share. */
export function validatePod(errors: ErrorList, pod: Pod): void {
  const spec = pod.spec ?? noContainers;
  validatePodAnnotations(errors, pod.metadata, spec, 'metadata.annotations');
  validatePodSpec(errors, spec, 'spec', pod.metadata?.name ?? '');
  if (!spec.serviceAccountName) {
    validateTokensHaveAccount(errors, spec);
  }
  if (pod.metadata?.annotations?.[MIRROR_POD_ANNOTATION] !== undefined && (spec.resourceClaims ?? []).length > 0) {
    errors.push(forbidden('', 'static pods do not support resource claims'));
  }
  validateImageWhitespace(errors, spec.containers, 'spec.containers');
  validateImageWhitespace(errors, spec.initContainers, 'spec.initContainers');
}

export function validateNewPod(errors: ErrorList, pod: Pod): void {
  validatePod(errors, pod);
  const spec = pod.spec ?? noContainers;
  if ((spec.ephemeralContainers ?? []).length > 0) {
    errors.push(forbidden('spec.ephemeralContainers', 'cannot be set on create'));
  }
  if (spec.nodeName && (spec.schedulingGates ?? []).length > 0) {
    errors.push(forbidden('spec.nodeName', 'cannot be set until all schedulingGates have been cleared'));
  }
  validateProfilesAgree(errors, pod.metadata, spec, 'spec');
}

/** Validates a workload's pod template; `path` is the template's. */
export function validatePodTemplate(errors: ErrorList, template: PodTemplateSpec | undefined, path: string): void {
  const spec = template?.spec ?? noContainers;
  const metadata = template?.metadata;
  validateLabels(errors, metadata?.labels, `${path}.labels`);
  validateAnnotations(errors, metadata?.annotations, `${path}.annotations`);
  validatePodAnnotations(errors, metadata, spec, `${path}.annotations`);
  validatePodSpec(errors, spec, `${path}.spec`, undefined);
  validateProfilesAgree(errors, metadata, spec, `${path}.spec`);
  if ((spec.ephemeralContainers ?? []).length > 0) {
    errors.push(forbidden(`${path}.spec.ephemeralContainers`, 'ephemeral containers not allowed in pod template'));
  }
}

/**
 * The order is upstream's, because clients see it in the errors. `podName` is undefined for a template, and '' for a
 * pod without a name, which is reported elsewhere.
 */
export function validatePodSpec(errors: ErrorList, spec: PodSpec, path: string, podName: string | undefined): void {
  const isPod = podName !== undefined;
  if (spec.terminationGracePeriodSeconds === undefined) {
    errors.push(required(`${path}.terminationGracePeriodSeconds`));
  }
  const volumes = validateVolumes(errors, spec.volumes, podName, `${path}.volumes`);
  const claimNames = validatePodClaims(errors, spec.resourceClaims, `${path}.resourceClaims`);
  const scope: PodScope = { spec, volumes, claimNames };
  validateContainers(errors, scope, `${path}.containers`);
  validateInitContainers(errors, scope, `${path}.initContainers`);
  validateEphemeralContainers(errors, scope, `${path}.ephemeralContainers`);
  validatePodLevelResources(errors, spec, claimNames, `${path}.resources`);
  if (spec.hostNetwork === true) {
    validateHostNetworkPorts(errors, spec, path, isPod);
  }
  validateOneOf(errors, spec.restartPolicy, restartPolicies, `${path}.restartPolicy`);
  validateOneOf(errors, spec.dnsPolicy, dnsPolicies, `${path}.dnsPolicy`);
  validateLabels(errors, spec.nodeSelector, `${path}.nodeSelector`);
  validatePodSecurity(errors, spec, path);
  validateAffinity(errors, spec.affinity, `${path}.affinity`);
  validateDns(errors, spec, `${path}.dnsConfig`);
  validateGates(errors, spec, path);
  validateTopologySpread(errors, spec.topologySpreadConstraints, `${path}.topologySpreadConstraints`);
  validateHostProcesses(errors, spec, path);
  if (spec.hostUsers === false) {
    validateUserNamespace(errors, spec, path);
  }
  validateRemainingFields(errors, spec, path);
  validateFileKeyVolumes(errors, spec, path);
}

/** The last part of the spec: references to other objects, hostnames, tolerations, overhead and OS. */
function validateRemainingFields(errors: ErrorList, spec: PodSpec, path: string): void {
  const { nodeName, priorityClassName, runtimeClassName, serviceAccountName } = spec;
  if (serviceAccountName) {
    validateDnsSubdomain(errors, serviceAccountName, `${path}.serviceAccountName`);
  }
  if (nodeName) {
    validateDnsSubdomain(errors, nodeName, `${path}.nodeName`);
  }
  validateRange(errors, spec.activeDeadlineSeconds, 1, INT32_MAX, `${path}.activeDeadlineSeconds`);
  validateNames(errors, spec, path);
  validateTolerations(errors, spec.tolerations, `${path}.tolerations`);
  if (spec.hostAliases !== undefined) {
    validateHostAliases(errors, spec.hostAliases, `${path}.hostAliases`);
  }
  if (priorityClassName) {
    validateDnsSubdomain(errors, priorityClassName, `${path}.priorityClassName`);
  }
  if (runtimeClassName !== undefined) {
    validateDnsSubdomain(errors, runtimeClassName, `${path}.runtimeClassName`);
  }
  if (spec.preemptionPolicy !== undefined) {
    validateOneOf(errors, spec.preemptionPolicy, preemptionPolicies, `${path}.preemptionPolicy`);
  }
  validateOverhead(errors, spec.overhead, `${path}.overhead`);
  if (spec.os !== undefined) {
    validateOperatingSystem(errors, spec, path);
  }
}

/** A projected token needs a service account. Admission sets one, so this only affects pods that bypass admission. */
function validateTokensHaveAccount(errors: ErrorList, spec: PodSpec): void {
  for (const [index, volume] of (spec.volumes ?? []).entries()) {
    for (const [position, source] of (volume.projected?.sources ?? []).entries()) {
      if (source.serviceAccountToken === undefined) {
        continue;
      }
      const at = `spec.volumes[${index}].projected.sources[${position}].serviceAccountToken`;
      errors.push(forbidden(at, 'must not be specified when serviceAccountName is not set'));
    }
  }
}

/** Only pods are validated this way, because a template's image may be a placeholder. */
function validateImageWhitespace(errors: ErrorList, containers: readonly Container[] | undefined, path: string): void {
  if (containers === undefined) {
    return;
  }
  for (let i = 0; i < containers.length; i++) {
    const image = containers[i]?.image;
    if (image === undefined || image.trim() === image) {
      continue;
    }
    errors.push(invalid(`${path}[${i}].image`, image, 'must not have leading or trailing whitespace'));
  }
}
