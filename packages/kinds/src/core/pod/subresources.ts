// Upstream: pkg/apis/core/validation/validation.go, ValidatePodEphemeralContainersUpdate, ValidatePodResize.

import { type Container, type EphemeralContainer, type Pod, resources } from '@wherry/api';
import { ownValue, pick } from '@wherry/formats';
import type { SubresourceOptions } from '../../strategy/define.ts';
import { withOldMetadata } from '../../strategy/old-metadata.ts';
import { schemaOf } from '../../validation/equality.ts';
import { type ErrorList, forbidden, invalid } from '../../validation/errors.ts';
import { MIRROR_POD_ANNOTATION } from './annotations.ts';
import { podQosClass } from './qos.ts';
import { validatePod } from './validation.ts';
import { isSidecar } from './visit-containers.ts';

const specSchema = schemaOf(resources.pods).field('spec');
const containerSchema = specSchema.field('containers').item();
const ephemeralSchema = specSchema.field('ephemeralContainers').item();

const none: readonly EphemeralContainer[] = [];

/** pods/ephemeralcontainers: containers may be added, but never changed or removed. */
export const ephemeralContainersSubresource: SubresourceOptions<Pod> = {
  prepareForUpdate: (next, old) => withSpec(next, old, { ephemeralContainers: next.spec?.ephemeralContainers ?? none }),
  validateChange: (errors, next, old) => {
    if (isMirror(old)) {
      errors.push(forbidden('', 'static pods do not support ephemeral containers'));
      return;
    }
    validatePod(errors, next);
    const after = new Map((next.spec?.ephemeralContainers ?? none).map((container) => [container.name, container]));
    for (const before of old.spec?.ephemeralContainers ?? none) {
      const kept = after.get(before.name);
      const at = 'spec.ephemeralContainers';
      if (kept === undefined) {
        errors.push(forbidden(at, `existing ephemeral containers "${before.name}" may not be removed\n`));
      } else if (!ephemeralSchema.equal(kept, before)) {
        const difference = ephemeralSchema.describeDifference(before, kept);
        const detail = `existing ephemeral containers "${before.name}" may not be changed\n${difference}`;
        errors.push(forbidden(at, detail));
      }
    }
  },
};

/** pods/resize: changes the CPU and memory of running containers (KEP-1287). */
export const resizeSubresource: SubresourceOptions<Pod> = {
  prepareForUpdate: (next, old) => {
    const containers = withResourcesOf(old.spec?.containers, next.spec?.containers);
    const initContainers = withResourcesOf(old.spec?.initContainers, next.spec?.initContainers);
    // If containers were added, removed or renamed, validation rejects the pod as it was sent.
    if (containers === undefined || initContainers === undefined) {
      return next;
    }
    return withSpec(next, old, { containers, ...(initContainers.length === 0 ? {} : { initContainers }) });
  },
  validateChange: (errors, next, old) => {
    const message = unresizableMessage(next, old);
    if (message !== undefined) {
      errors.push(forbidden('', message));
      return;
    }
    validatePod(errors, next);
    if (podQosClass(next) !== (old.status?.qosClass ?? podQosClass(old))) {
      errors.push(invalid('spec', next.status?.qosClass, 'Pod QOS Class may not change as a result of resizing'));
    }
    if (!nodeSupportsResize(old)) {
      errors.push(forbidden('spec', 'Pod running on node without support for resize'));
    }
    if (!validateSameContainers(errors, next, old)) {
      return;
    }
    validateNothingRemoved(errors, next, old);
    const containers = validateResized(errors, next, old, 'containers');
    const initContainers = validateResized(errors, next, old, 'initContainers');
    if (errors.length > 0) {
      return;
    }
    const rest = { ...next.spec, containers, ...(initContainers.length === 0 ? {} : { initContainers }) };
    if (!specSchema.equal(rest, old.spec)) {
      errors.push(forbidden('spec', 'only cpu and memory resources are mutable'));
    }
  },
};

function unresizableMessage(next: Pod, old: Pod): string | undefined {
  const hasPodLevelResources = ({ spec }: Pod): boolean =>
    Object.keys({ ...spec?.resources?.requests, ...spec?.resources?.limits }).length > 0;
  if (isMirror(old)) {
    return 'static pods cannot be resized';
  }
  if (old.spec?.os?.name === 'windows') {
    return 'windows pods cannot be resized';
  }
  if (!hasPodLevelResources(old) && !hasPodLevelResources(next)) {
    return undefined;
  }
  return 'resize of pods with pod-level resources is forbidden when InPlacePodLevelResourcesVerticalScalingEnabled feature gate is disabled';
}

/** A kubelet that can resize reports the resources of a running container. Until one runs, support is assumed. */
function nodeSupportsResize(pod: Pod): boolean {
  const running = pod.status?.containerStatuses?.find(({ state }) => state?.running !== undefined);
  return running === undefined || running.resources !== undefined;
}

/** Returns false if the containers cannot be compared by index. */
function validateSameContainers(errors: ErrorList, next: Pod, old: Pod): boolean {
  const errorsBefore = errors.length;
  for (const field of ['containers', 'initContainers'] as const) {
    const after = next.spec?.[field] ?? [];
    const before = old.spec?.[field] ?? [];
    if (after.length !== before.length) {
      errors.push(forbidden(`spec.${field}`, `${field} may not be added or removed on resize`));
      continue;
    }
    for (const [index, { name }] of before.entries()) {
      if (after[index]?.name === name) {
        continue;
      }
      errors.push(forbidden(`spec.${field}[${index}].name`, `${field} may not be renamed or reordered on resize`));
    }
  }
  return errors.length === errorsBefore;
}

/**
 * Validates each container against its old version, and returns the new ones with CPU and memory reset to the old
 * values.
 */
function validateResized(errors: ErrorList, next: Pod, old: Pod, field: 'containers' | 'initContainers'): Container[] {
  const before = old.spec?.[field] ?? [];
  return (next.spec?.[field] ?? []).map((container, index) => {
    const previous = before[index];
    if (previous === undefined) {
      return container;
    }
    const rest = withOldComputeResources(container, previous);
    const changesMore = !containerSchema.equal(rest, previous);
    if (field === 'containers') {
      if (changesMore) {
        errors.push(forbidden('spec', 'only cpu and memory resources are mutable'));
      }
      return rest;
    }

    const at = `spec.initContainers[${index}]`;
    if (changesMore) {
      errors.push(forbidden(at, 'only cpu and memory resources for init or sidecar containers are mutable'));
    }
    if (isSidecar(container) || containerSchema.equal(container, previous)) {
      return rest;
    }
    for (const { restartPolicy } of container.resizePolicy ?? []) {
      if (restartPolicy !== 'RestartContainer') {
        continue;
      }
      errors.push(
        forbidden(at, 'non-sidecar init containers with a resize policy of RestartContainer cannot be resized'),
      );
    }
    return rest;
  });
}

function validateNothingRemoved(errors: ErrorList, next: Pod, old: Pod): void {
  for (const field of ['initContainers', 'containers'] as const) {
    for (const [index, before] of (old.spec?.[field] ?? []).entries()) {
      const after = next.spec?.[field]?.[index];
      for (const part of ['requests', 'limits'] as const) {
        const names = Object.keys(before.resources?.[part] ?? {});
        if (names.every((name) => ownValue(after?.resources?.[part], name) !== undefined)) {
          continue;
        }
        errors.push(forbidden(`spec.${field}[${index}].resources.${part}`, `resource ${part} cannot be removed`));
      }
    }
  }
}

function withOldComputeResources(container: Container, old: Container): Container {
  const merged = (part: 'requests' | 'limits'): Record<string, string> => {
    const { cpu: _cpu, memory: _memory, ...others } = container.resources?.[part] ?? {};
    return { ...others, ...pick(old.resources?.[part] ?? {}, 'cpu', 'memory') };
  };
  const parts = Object.entries({ requests: merged('requests'), limits: merged('limits') });
  const filled = parts.filter(([, amounts]) => Object.keys(amounts).length > 0);
  const resources = { ...Object.fromEntries(filled), ...pick(container.resources ?? {}, 'claims') };
  return { ...container, resources };
}

/** The old containers with the new resources; undefined if the lists differ in names or order. */
function withResourcesOf(
  old: readonly Container[] = [],
  next: readonly Container[] = [],
): readonly Container[] | undefined {
  const isSame = old.length === next.length && old.every(({ name }, index) => name === next[index]?.name);
  if (!isSame) {
    return undefined;
  }
  return old.map((container, index) => {
    const { resources: _resources, resizePolicy: _policy, ...rest } = container;
    return { ...rest, ...pick(next[index] ?? container, 'resources', 'resizePolicy') };
  });
}

/** The old pod with these parts of the spec. Upstream: dropNonResizeUpdates, dropNonEphemeralContainerUpdates. */
function withSpec(next: Pod, old: Pod, changes: Partial<NonNullable<Pod['spec']>>): Pod {
  const spec = { containers: [], ...old.spec, ...changes };
  return withOldMetadata({ ...old, ...pick(next, 'metadata'), spec }, old);
}

function isMirror(pod: Pod): boolean {
  return pod.metadata?.annotations?.[MIRROR_POD_ANNOTATION] !== undefined;
}
