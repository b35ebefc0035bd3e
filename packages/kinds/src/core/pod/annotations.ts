// Pod annotations that have a meaning to Kubernetes.
// Upstream: pkg/apis/core/validation/validation.go, ValidatePodSpecificAnnotations.
import type { AppArmorProfile, ObjectMeta, PodSpec, SeccompProfile } from '@wherry/api';
import { type ErrorList, forbidden, invalid } from '../../validation/errors.ts';
import type { StringMap } from '../../validation/fields.ts';
import { validateDescendingPath } from '../../validation/paths.ts';
import { type AnyContainer, eachContainer, someContainer } from './visit-containers.ts';

export const MIRROR_POD_ANNOTATION = 'kubernetes.io/config.mirror';
export const POD_DELETION_COST_ANNOTATION = 'controller.kubernetes.io/pod-deletion-cost';
export const APP_ARMOR_ANNOTATION_PREFIX = 'container.apparmor.security.beta.kubernetes.io/';
export const SECCOMP_POD_ANNOTATION = 'seccomp.security.alpha.kubernetes.io/pod';
export const SECCOMP_CONTAINER_ANNOTATION_PREFIX = 'container.seccomp.security.alpha.kubernetes.io/';

/** Whether a key is a seccomp or AppArmor annotation. Fields of the security context have replaced both. */
export function isProfileAnnotation(key: string): boolean {
  return (
    key.startsWith(APP_ARMOR_ANNOTATION_PREFIX) ||
    key.startsWith(SECCOMP_CONTAINER_ANNOTATION_PREFIX) ||
    key === SECCOMP_POD_ANNOTATION
  );
}

export function validatePodAnnotations(
  errors: ErrorList,
  metadata: ObjectMeta | undefined,
  spec: PodSpec,
  path: string,
): void {
  const annotations = metadata?.annotations;
  if (annotations === undefined) {
    return;
  }
  const mirror = annotations[MIRROR_POD_ANNOTATION];
  if (mirror !== undefined && !spec.nodeName) {
    const detail = 'must set spec.nodeName if mirror pod annotation is set';
    errors.push(invalid(`${path}[${MIRROR_POD_ANNOTATION}]`, mirror, detail));
  }
  const cost = annotations[POD_DELETION_COST_ANNOTATION];
  if (cost !== undefined && !isInt32(cost)) {
    errors.push(invalid(`${path}[${POD_DELETION_COST_ANNOTATION}]`, cost, 'must be a 32bit integer'));
  }
  for (const key in annotations) {
    const value = annotations[key] ?? '';
    if (key === SECCOMP_POD_ANNOTATION || key.startsWith(SECCOMP_CONTAINER_ANNOTATION_PREFIX)) {
      validateSeccompAnnotation(errors, value, `${path}.${key}`);
    } else if (key.startsWith(APP_ARMOR_ANNOTATION_PREFIX)) {
      validateAppArmorAnnotation(errors, key, value, spec, `${path}[${key}]`);
    }
  }
}

/** A seccomp or AppArmor annotation must agree with the field that replaced it. `path` is the spec's. */
export function validateProfilesAgree(
  errors: ErrorList,
  metadata: ObjectMeta | undefined,
  spec: PodSpec,
  path: string,
): void {
  const annotations = metadata?.annotations;
  if (annotations === undefined || !Object.keys(annotations).some(isProfileAnnotation)) {
    return;
  }
  validateSeccompAgrees(
    errors,
    annotations[SECCOMP_POD_ANNOTATION],
    spec.securityContext?.seccompProfile,
    `${path}.securityContext.seccompProfile`,
  );
  eachContainer(spec, path, (container, at) => {
    const annotation = annotations[`${SECCOMP_CONTAINER_ANNOTATION_PREFIX}${container.name}`];
    const profile = container.securityContext?.seccompProfile;
    validateSeccompAgrees(errors, annotation, profile, `${at}.securityContext.seccompProfile`);
  });
  if (spec.os?.name === 'windows') {
    return;
  }
  eachContainer(spec, path, (container, at) => {
    const annotation = annotations[`${APP_ARMOR_ANNOTATION_PREFIX}${container.name}`];
    const profile = container.securityContext?.appArmorProfile ?? spec.securityContext?.appArmorProfile;
    validateAppArmorAgrees(errors, annotation, profile, `${at}.securityContext.appArmorProfile`);
  });
}

/** The profile in a container's AppArmor annotation; undefined if it is absent or malformed. */
export function appArmorOfAnnotation(
  annotations: StringMap | undefined,
  container: AnyContainer,
): AppArmorProfile | undefined {
  const text = annotations?.[`${APP_ARMOR_ANNOTATION_PREFIX}${container.name}`];
  if (text === 'unconfined') {
    return { type: 'Unconfined' };
  }
  if (text === 'runtime/default') {
    return { type: 'RuntimeDefault' };
  }
  const localhostProfile = text?.startsWith('localhost/') === true ? text.slice('localhost/'.length) : '';
  if (localhostProfile === '' || localhostProfile.trim() !== localhostProfile) {
    return undefined;
  }
  return { type: 'Localhost', localhostProfile };
}

function validateSeccompAnnotation(errors: ErrorList, profile: string, path: string): void {
  if (profile === 'runtime/default' || profile === 'docker/default' || profile === 'unconfined') {
    return;
  }
  if (profile.startsWith('localhost/')) {
    validateDescendingPath(errors, profile.slice('localhost/'.length), path);
  } else {
    errors.push(invalid(path, profile, 'must be a valid seccomp profile'));
  }
}

function validateAppArmorAnnotation(
  errors: ErrorList,
  key: string,
  profile: string,
  spec: PodSpec,
  path: string,
): void {
  const name = key.slice(APP_ARMOR_ANNOTATION_PREFIX.length);
  if (!someContainer(spec, (container) => container.name === name)) {
    errors.push(invalid(path, name, 'container not found'));
  }
  const isKnown = profile === '' || profile === 'runtime/default' || profile === 'unconfined';
  if (!isKnown && !profile.startsWith('localhost/')) {
    errors.push(invalid(path, profile, `invalid AppArmor profile name: "${profile}"`));
  }
}

function validateSeccompAgrees(
  errors: ErrorList,
  annotation: string | undefined,
  profile: SeccompProfile | undefined,
  path: string,
): void {
  if (annotation === undefined || profile === undefined) {
    return;
  }
  const expected = { Unconfined: ['unconfined'], RuntimeDefault: ['runtime/default', 'docker/default'] }[profile.type];
  const agrees =
    expected?.includes(annotation) ?? (profile.type !== 'Localhost' || annotation.startsWith('localhost/'));
  if (!agrees) {
    errors.push(forbidden(`${path}.type`, 'seccomp type in annotation and field must match'));
  } else if (profile.type === 'Localhost' && annotation !== `localhost/${profile.localhostProfile}`) {
    errors.push(forbidden(`${path}.localhostProfile`, 'seccomp profile in annotation and field must match'));
  }
}

function validateAppArmorAgrees(
  errors: ErrorList,
  annotation: string | undefined,
  profile: AppArmorProfile | undefined,
  path: string,
): void {
  if (annotation === undefined || profile === undefined) {
    return;
  }
  const expected = { Unconfined: 'unconfined', RuntimeDefault: 'runtime/default' }[profile.type];
  const agrees =
    expected === undefined
      ? profile.type !== 'Localhost' || annotation.startsWith('localhost/')
      : annotation === expected;
  if (!agrees) {
    errors.push(forbidden(`${path}.type`, 'apparmor type in annotation and field must match'));
  } else if (profile.type === 'Localhost' && annotation !== `localhost/${profile.localhostProfile}`) {
    errors.push(forbidden(`${path}.localhostProfile`, 'apparmor profile in annotation and field must match'));
  }
}

/** As Go's ParseInt, but without a leading plus or leading zeros, which upstream also rejects here. */
function isInt32(text: string): boolean {
  if (!/^(0|-\d{1,10}|[1-9]\d{0,9})$/.test(text)) {
    return false;
  }
  const value = Number(text);
  return value >= -2_147_483_648 && value <= 2_147_483_647;
}
