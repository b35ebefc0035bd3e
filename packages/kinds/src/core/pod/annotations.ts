// Annotations of pods that other parts of the system act on.
import type { AppArmorProfile, ObjectMeta, PodSpec, SeccompProfile } from '@wherry/api';
import type { StringMap } from '../../validation/common.ts';
import { type Findings, forbidden, invalid } from '../../validation/errors.ts';
import { checkDescendingPath } from '../../validation/paths.ts';
import { type AnyContainer, eachContainer, someContainer } from './visit-containers.ts';

export const mirrorPodAnnotation = 'kubernetes.io/config.mirror';
export const podDeletionCostAnnotation = 'controller.kubernetes.io/pod-deletion-cost';
export const appArmorAnnotationPrefix = 'container.apparmor.security.beta.kubernetes.io/';
export const seccompPodAnnotation = 'seccomp.security.alpha.kubernetes.io/pod';
export const seccompContainerAnnotationPrefix = 'container.seccomp.security.alpha.kubernetes.io/';

/** Whether a key belongs to the annotations that said what fields of security contexts say now. */
export function isProfileAnnotation(key: string): boolean {
  return (
    key.startsWith(appArmorAnnotationPrefix) ||
    key.startsWith(seccompContainerAnnotationPrefix) ||
    key === seccompPodAnnotation
  );
}

export function checkPodAnnotations(
  findings: Findings,
  metadata: ObjectMeta | undefined,
  spec: PodSpec,
  path: string,
): void {
  const annotations = metadata?.annotations;
  if (annotations === undefined) return;
  const mirror = annotations[mirrorPodAnnotation];
  if (mirror !== undefined && !spec.nodeName) {
    const detail = 'must set spec.nodeName if mirror pod annotation is set';
    findings.push(invalid(`${path}[${mirrorPodAnnotation}]`, mirror, detail));
  }
  const cost = annotations[podDeletionCostAnnotation];
  if (cost !== undefined && !isInt32(cost)) {
    findings.push(invalid(`${path}[${podDeletionCostAnnotation}]`, cost, 'must be a 32bit integer'));
  }
  for (const key in annotations) {
    const value = annotations[key] ?? '';
    if (key === seccompPodAnnotation || key.startsWith(seccompContainerAnnotationPrefix)) {
      checkSeccompText(findings, value, `${path}.${key}`);
    } else if (key.startsWith(appArmorAnnotationPrefix)) {
      checkAppArmorText(findings, key, value, spec, `${path}[${key}]`);
    }
  }
}

/** Annotations older than the fields that replaced them must not contradict these. `path` is that of the spec. */
export function checkProfilesAgree(
  findings: Findings,
  metadata: ObjectMeta | undefined,
  spec: PodSpec,
  path: string,
): void {
  const annotations = metadata?.annotations;
  if (annotations === undefined || !Object.keys(annotations).some(isProfileAnnotation)) return;
  checkSeccompAgrees(
    findings,
    annotations[seccompPodAnnotation],
    spec.securityContext?.seccompProfile,
    `${path}.securityContext.seccompProfile`,
  );
  eachContainer(spec, path, (container, at) => {
    const annotation = annotations[`${seccompContainerAnnotationPrefix}${container.name}`];
    const profile = container.securityContext?.seccompProfile;
    checkSeccompAgrees(findings, annotation, profile, `${at}.securityContext.seccompProfile`);
  });
  if (spec.os?.name === 'windows') return;
  eachContainer(spec, path, (container, at) => {
    const annotation = annotations[`${appArmorAnnotationPrefix}${container.name}`];
    const profile = container.securityContext?.appArmorProfile ?? spec.securityContext?.appArmorProfile;
    checkAppArmorAgrees(findings, annotation, profile, `${at}.securityContext.appArmorProfile`);
  });
}

/** The profile that a container's AppArmor annotation asks for; undefined when there is none or it cannot be read. */
export function appArmorOfAnnotation(
  annotations: StringMap | undefined,
  container: AnyContainer,
): AppArmorProfile | undefined {
  const text = annotations?.[`${appArmorAnnotationPrefix}${container.name}`];
  if (text === 'unconfined') return { type: 'Unconfined' };
  if (text === 'runtime/default') return { type: 'RuntimeDefault' };
  const localhostProfile = text?.startsWith('localhost/') === true ? text.slice('localhost/'.length) : '';
  if (localhostProfile === '' || localhostProfile.trim() !== localhostProfile) return undefined;
  return { type: 'Localhost', localhostProfile };
}

function checkSeccompText(findings: Findings, profile: string, path: string): void {
  if (profile === 'runtime/default' || profile === 'docker/default' || profile === 'unconfined') return;
  if (profile.startsWith('localhost/')) checkDescendingPath(findings, profile.slice('localhost/'.length), path);
  else findings.push(invalid(path, profile, 'must be a valid seccomp profile'));
}

function checkAppArmorText(findings: Findings, key: string, profile: string, spec: PodSpec, path: string): void {
  const name = key.slice(appArmorAnnotationPrefix.length);
  if (!someContainer(spec, (container) => container.name === name))
    findings.push(invalid(path, name, 'container not found'));
  const isKnown = profile === '' || profile === 'runtime/default' || profile === 'unconfined';
  if (!isKnown && !profile.startsWith('localhost/')) {
    findings.push(invalid(path, profile, `invalid AppArmor profile name: "${profile}"`));
  }
}

function checkSeccompAgrees(
  findings: Findings,
  annotation: string | undefined,
  profile: SeccompProfile | undefined,
  path: string,
): void {
  if (annotation === undefined || profile === undefined) return;
  const expected = { Unconfined: ['unconfined'], RuntimeDefault: ['runtime/default', 'docker/default'] }[profile.type];
  const agrees =
    expected?.includes(annotation) ?? (profile.type !== 'Localhost' || annotation.startsWith('localhost/'));
  if (!agrees) {
    findings.push(forbidden(`${path}.type`, 'seccomp type in annotation and field must match'));
  } else if (profile.type === 'Localhost' && annotation !== `localhost/${profile.localhostProfile}`) {
    findings.push(forbidden(`${path}.localhostProfile`, 'seccomp profile in annotation and field must match'));
  }
}

function checkAppArmorAgrees(
  findings: Findings,
  annotation: string | undefined,
  profile: AppArmorProfile | undefined,
  path: string,
): void {
  if (annotation === undefined || profile === undefined) return;
  const expected = { Unconfined: 'unconfined', RuntimeDefault: 'runtime/default' }[profile.type];
  const agrees =
    expected === undefined
      ? profile.type !== 'Localhost' || annotation.startsWith('localhost/')
      : annotation === expected;
  if (!agrees) {
    findings.push(forbidden(`${path}.type`, 'apparmor type in annotation and field must match'));
  } else if (profile.type === 'Localhost' && annotation !== `localhost/${profile.localhostProfile}`) {
    findings.push(forbidden(`${path}.localhostProfile`, 'apparmor profile in annotation and field must match'));
  }
}

/** As Go's ParseInt reads it, except for a leading plus and for superfluous zeros, which upstream refuses here too. */
function isInt32(text: string): boolean {
  if (!/^(0|-\d{1,10}|[1-9]\d{0,9})$/.test(text)) return false;
  const value = Number(text);
  return value >= -2_147_483_648 && value <= 2_147_483_647;
}
