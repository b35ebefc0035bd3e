// Warning headers for pods and pod templates: deprecated fields, and valid settings that are probably mistakes.
// Upstream: pkg/api/pod/warnings.go.
import type { EnvVar, ObjectMeta, Pod, PodAffinity, PodSpec, PodTemplateSpec } from '@wherry/api';
import type { StringMap } from '../../validation/fields.ts';
import { ipWarnings } from '../../validation/ip-format.ts';
import { dns1123Label, labelValue } from '../../validation/names.ts';
import { isWholeQuantity } from '../../validation/quantities.ts';
import { nodeLabelWarning } from '../scheduling/node-labels.ts';
import { volumeWarnings } from '../volume/warnings.ts';
import {
  APP_ARMOR_ANNOTATION_PREFIX,
  isProfileAnnotation,
  SECCOMP_CONTAINER_ANNOTATION_PREFIX,
  SECCOMP_POD_ANNOTATION,
} from './annotations.ts';
import { portWarnings } from './port-warnings.ts';
import { type AnyContainer, eachContainer } from './visit-containers.ts';

const deprecatedAnnotations: Readonly<Record<string, string>> = {
  'scheduler.alpha.kubernetes.io/critical-pod': 'non-functional in v1.16+; use the "priorityClassName" field instead',
  'security.alpha.kubernetes.io/sysctls': 'non-functional in v1.11+; use the "sysctls" field instead',
  'security.alpha.kubernetes.io/unsafe-sysctls': 'non-functional in v1.11+; use the "sysctls" field instead',
};

/** Warns only on create, because pods are rarely updated by users, and constantly by controllers. */
export function podWarnings(pod: Pod, old: Pod | undefined): readonly string[] {
  if (old !== undefined || pod.spec === undefined) {
    return none;
  }
  return [...nameWarnings(pod.metadata, "the Pod's hostname"), ...specWarnings(pod.spec, pod.metadata, '')];
}

interface HasMetadata {
  readonly metadata?: ObjectMeta;
}

/** Warns about an object with a pod template at `path`. An update that leaves the generation unchanged gets none. */
export function templateWarnings(
  next: HasMetadata,
  old: HasMetadata | undefined,
  template: PodTemplateSpec | undefined,
  path: string,
): readonly string[] {
  if (old !== undefined && next.metadata?.generation === old.metadata?.generation) {
    return none;
  }
  return template?.spec === undefined ? none : specWarnings(template.spec, template.metadata, `${path}.`);
}

/** {@link templateWarnings}, plus a warning on create if the name makes poor pod names. */
export function workloadWarnings(
  next: HasMetadata,
  old: HasMetadata | undefined,
  template: PodTemplateSpec | undefined,
  path = 'spec.template',
): readonly string[] {
  const aboutName = old === undefined ? nameWarnings(next.metadata, 'Pod names and hostnames') : none;
  return [...aboutName, ...templateWarnings(next, old, template, path)];
}

/** The name becomes part of a hostname, so it should be a DNS label. */
function nameWarnings(metadata: ObjectMeta | undefined, use: string): readonly string[] {
  const messages = dns1123Label(metadata?.name ?? '');
  if (messages.length === 0) {
    return none;
  }
  const detail = `which can result in surprising behavior; a DNS label is recommended: [${messages.join(' ')}]`;
  return [`metadata.name: this is used in ${use}, ${detail}`];
}

const none: readonly string[] = [];

/** `prefix` is '' for a pod and ends with a dot for a template. */
function specWarnings(spec: PodSpec, metadata: ObjectMeta | undefined, prefix: string): string[] {
  const warnings: string[] = [];
  const path = `${prefix}spec`;
  const annotations = metadata?.annotations ?? {};
  placementWarnings(warnings, spec, path);
  for (const key in deprecatedAnnotations) {
    if (Object.hasOwn(annotations, key)) {
      warnings.push(`${prefix}metadata.annotations[${key}]: ${deprecatedAnnotations[key]}`);
    }
  }
  if (spec.volumes !== undefined) {
    for (const warning of volumeWarnings(spec.volumes, `${path}.volumes`)) {
      warnings.push(warning);
    }
  }
  duplicateWarnings(warnings, spec, path);
  fractionalByteWarnings(warnings, spec.overhead, `${path}.overhead`);
  profileWarnings(warnings, spec, annotations, prefix);
  eachContainer(spec, path, (container, at) => containerWarnings(warnings, container, at));
  warnings.push(...portWarnings(spec, path));
  if ((spec.terminationGracePeriodSeconds ?? 0) < 0) {
    const detail = 'must be >= 0; negative values are invalid and will be treated as 1';
    warnings.push(`${path}.terminationGracePeriodSeconds: ${detail}`);
  }
  affinityWarnings(warnings, spec.affinity?.podAffinity, `${path}.affinity.podAffinity`);
  affinityWarnings(warnings, spec.affinity?.podAntiAffinity, `${path}.affinity.podAntiAffinity`);
  for (const [index, server] of (spec.dnsConfig?.nameservers ?? []).entries()) {
    warnings.push(...ipWarnings(server, `${path}.dnsConfig.nameservers[${index}]`));
  }
  for (const [index, { ip }] of (spec.hostAliases ?? []).entries()) {
    warnings.push(...ipWarnings(ip, `${path}.hostAliases[${index}].ip`));
  }
  return warnings;
}

function placementWarnings(warnings: string[], spec: PodSpec, path: string): void {
  for (const key in spec.nodeSelector) {
    const advice = nodeLabelWarning(key);
    if (advice !== undefined) {
      warnings.push(`${path}.nodeSelector[${key}]: ${advice}`);
    }
  }
  const affinity = spec.affinity?.nodeAffinity;
  const terms = [
    ...(affinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? []).map(
      (term, index) => [term, `requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[${index}]`] as const,
    ),
    ...(affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(
      ({ preference }, index) =>
        [preference, `preferredDuringSchedulingIgnoredDuringExecution[${index}].preference`] as const,
    ),
  ];
  for (const [term, at] of terms) {
    for (const [index, { key, values = [] }] of (term.matchExpressions ?? []).entries()) {
      const expression = `${path}.affinity.nodeAffinity.${at}.matchExpressions[${index}]`;
      const advice = nodeLabelWarning(key);
      if (advice !== undefined) {
        warnings.push(`${expression}.key: ${key} is ${advice}`);
      }
      for (const [position, value] of values.entries()) {
        for (const message of labelValue(value)) {
          warnings.push(`${expression}.values[${position}]: ${value} is invalid, ${message}`);
        }
      }
    }
  }
  for (const [index, { labelSelector, topologyKey }] of (spec.topologySpreadConstraints ?? []).entries()) {
    const at = `${path}.topologySpreadConstraints[${index}]`;
    const advice = nodeLabelWarning(topologyKey);
    if (advice !== undefined) {
      warnings.push(`${at}.topologyKey: ${topologyKey} is ${advice}`);
    }
    if (labelSelector === undefined) {
      warnings.push(`${at}.labelSelector: ${MATCHES_NOTHING}`);
    }
  }
}

const MATCHES_NOTHING = 'a null labelSelector results in matching no pod';

function affinityWarnings(warnings: string[], affinity: PodAffinity | undefined, path: string): void {
  for (const [index, term] of (affinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []).entries()) {
    if (term.labelSelector !== undefined) {
      continue;
    }
    warnings.push(`${path}.requiredDuringSchedulingIgnoredDuringExecution[${index}].labelSelector: ${MATCHES_NOTHING}`);
  }
  for (const [index, { podAffinityTerm }] of (
    affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []
  ).entries()) {
    if (podAffinityTerm.labelSelector !== undefined) {
      continue;
    }
    const at = `${path}.preferredDuringSchedulingIgnoredDuringExecution[${index}]`;
    warnings.push(`${at}.podAffinityTerm.labelSelector: ${MATCHES_NOTHING}`);
  }
}

function duplicateWarnings(warnings: string[], spec: PodSpec, path: string): void {
  const ips = new Set<string>();
  for (const [index, { ip }] of (spec.hostAliases ?? []).entries()) {
    if (ips.has(ip)) {
      warnings.push(`${path}.hostAliases[${index}].ip: duplicate ip "${ip}"`);
    }
    ips.add(ip);
  }
  const secrets = (spec.imagePullSecrets ?? []).map(({ name }) => name ?? '');
  const names = new Set<string>();
  for (const [index, name] of secrets.entries()) {
    if (names.has(name)) {
      warnings.push(`${path}.imagePullSecrets[${index}].name: duplicate name "${name}"`);
    }
    names.add(name);
  }
  for (const [index, name] of secrets.entries()) {
    if (name === '') {
      warnings.push(`${path}.imagePullSecrets[${index}].name: invalid empty name ""`);
    }
  }
}

/**
 * Warns of seccomp and AppArmor annotations. In a pod, the AppArmor field has already been copied from the annotation.
 */
function profileWarnings(warnings: string[], spec: PodSpec, annotations: StringMap, prefix: string): void {
  if (!Object.keys(annotations).some(isProfileAnnotation)) {
    return;
  }
  const seccomp = 'non-functional in v1.27+; use the "seccompProfile" field instead';
  if (Object.hasOwn(annotations, SECCOMP_POD_ANNOTATION) && spec.securityContext?.seccompProfile === undefined) {
    warnings.push(`${prefix}metadata.annotations[${SECCOMP_POD_ANNOTATION}]: ${seccomp}`);
  }
  eachContainer(spec, `${prefix}spec`, (container) => {
    const seccompKey = `${SECCOMP_CONTAINER_ANNOTATION_PREFIX}${container.name}`;
    if (Object.hasOwn(annotations, seccompKey) && container.securityContext?.seccompProfile === undefined) {
      warnings.push(`${prefix}metadata.annotations[${seccompKey}]: ${seccomp}`);
    }
    const appArmorKey = `${APP_ARMOR_ANNOTATION_PREFIX}${container.name}`;
    const profile = container.securityContext?.appArmorProfile ?? spec.securityContext?.appArmorProfile;
    if (Object.hasOwn(annotations, appArmorKey) && (prefix === '' || profile === undefined)) {
      const detail = 'deprecated since v1.30; use the "appArmorProfile" field instead';
      warnings.push(`${prefix}metadata.annotations[${appArmorKey}]: ${detail}`);
    }
  });
}

function fractionalByteWarnings(warnings: string[], resources: StringMap | undefined, path: string): void {
  if (resources === undefined) {
    return;
  }
  for (const name of ['memory', 'ephemeral-storage']) {
    const quantity = resources[name];
    if (quantity === undefined || isWholeQuantity(quantity)) {
      continue;
    }
    warnings.push(`${path}[${name}]: fractional byte value "${quantity}" is invalid, must be an integer`);
  }
}

function containerWarnings(warnings: string[], container: AnyContainer, path: string): void {
  fractionalByteWarnings(warnings, container.resources?.limits, `${path}.resources.limits`);
  fractionalByteWarnings(warnings, container.resources?.requests, `${path}.resources.requests`);
  const variables = container.env ?? [];
  if (variables.length < 2) {
    return;
  }
  const seen = new Set<string>();
  for (const [index, variable] of variables.entries()) {
    if (seen.has(variable.name) && !extendsPreviousValue(variable)) {
      const detail = `hides previous definition of "${variable.name}", which may be dropped when using apply`;
      warnings.push(`${path}.env[${index}]: ${detail}`);
    }
    seen.add(variable.name);
  }
}

/** `PATH=$(PATH):/more` redefines a variable on purpose. */
function extendsPreviousValue({ name, value = '', valueFrom }: EnvVar): boolean {
  const reference = `$(${name})`;
  return valueFrom === undefined && value !== reference && value.includes(reference);
}
