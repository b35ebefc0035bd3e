import type { Container, EphemeralContainer, Pod } from '@wherry/api';
import { ownValue } from '@wherry/formats';
import type { UpdateRules } from '../../strategy/define.ts';
import { describeDifference, semanticEqual } from '../../validation/equality.ts';
import { type Findings, forbidden, invalid } from '../../validation/errors.ts';
import { mirrorPodAnnotation } from './annotations.ts';
import { podQosClass } from './qos.ts';
import { checkAnnotationUpdates } from './update.ts';
import { checkPod } from './validation.ts';
import { isSidecar } from './visit-containers.ts';

const none: readonly EphemeralContainer[] = [];

/** pods/ephemeralcontainers: containers for debugging may be added, never changed or taken away. */
export const ephemeralContainersRules: UpdateRules<Pod> = {
  prepare: (next, old) => withSpec(next, old, { ephemeralContainers: next.spec?.ephemeralContainers ?? none }),
  check: (findings, next, old) => {
    if (isMirror(old)) {
      findings.push(forbidden('', 'static pods do not support ephemeral containers'));
      return;
    }
    checkPod(findings, next);
    checkAnnotationUpdates(findings, next, old);
    const after = new Map((next.spec?.ephemeralContainers ?? none).map((container) => [container.name, container]));
    for (const before of old.spec?.ephemeralContainers ?? none) {
      const kept = after.get(before.name);
      const at = 'spec.ephemeralContainers';
      if (kept === undefined) {
        findings.push(forbidden(at, `existing ephemeral containers "${before.name}" may not be removed\n`));
      } else if (!semanticEqual(kept, before)) {
        const difference = describeDifference(before, kept);
        const detail = `existing ephemeral containers "${before.name}" may not be changed\n${difference}`;
        findings.push(forbidden(at, detail));
      }
    }
  },
};

/** pods/resize: CPU and memory of running containers (KEP-1287). */
export const resizeRules: UpdateRules<Pod> = {
  prepare: (next, old) => {
    const containers = withResourcesOf(old.spec?.containers, next.spec?.containers);
    const initContainers = withResourcesOf(old.spec?.initContainers, next.spec?.initContainers);
    // Containers that were added, removed or renamed are left for validation to refuse.
    if (containers === undefined || initContainers === undefined) return next;
    return withSpec(next, old, { containers, ...(initContainers.length === 0 ? {} : { initContainers }) });
  },
  check: (findings, next, old) => {
    const refusal = unresizable(next, old);
    if (refusal !== undefined) {
      findings.push(forbidden('', refusal));
      return;
    }
    checkPod(findings, next);
    if (podQosClass(next) !== (old.status?.qosClass ?? podQosClass(old))) {
      findings.push(invalid('spec', next.status?.qosClass, 'Pod QOS Class may not change as a result of resizing'));
    }
    const sidecars = checkResized(findings, next, old, 'initContainers');
    const containers = checkResized(findings, next, old, 'containers');
    if (findings.length > 0) return;
    const rest = { ...next.spec, containers, ...(sidecars.length === 0 ? {} : { initContainers: sidecars }) };
    if (!semanticEqual(rest, old.spec)) findings.push(forbidden('spec', 'only cpu and memory resources are mutable'));
  },
};

function unresizable(next: Pod, old: Pod): string | undefined {
  const asksAsWhole = ({ spec }: Pod): boolean =>
    Object.keys({ ...spec?.resources?.requests, ...spec?.resources?.limits }).length > 0;
  if (asksAsWhole(old) || asksAsWhole(next)) return 'pods with pod-level resources cannot be resized';
  if (isMirror(old)) return 'static pods cannot be resized';
  return old.spec?.os?.name === 'windows' ? 'windows pods cannot be resized' : undefined;
}

/** Checks each container against its old self and returns the new ones with what may change put back. */
function checkResized(findings: Findings, next: Pod, old: Pod, field: 'containers' | 'initContainers'): Container[] {
  const before = old.spec?.[field] ?? [];
  return (next.spec?.[field] ?? []).map((container, index) => {
    const was = before[index];
    if (was === undefined) return container;
    const isPlainInit = field === 'initContainers' && !isSidecar(container);
    if (!isPlainInit) checkNothingRemoved(findings, container, was, `spec.${field}[${index}].resources`);
    const rest = isPlainInit ? container : withOldComputeResources(container, was);
    if (!semanticEqual(rest, was)) findings.push(forbidden('spec', fixedText(field, isPlainInit)));
    return rest;
  });
}

function fixedText(field: 'containers' | 'initContainers', isPlainInit: boolean): string {
  if (isPlainInit) return 'resources for non-sidecar init containers are immutable';
  const which = field === 'containers' ? '' : ' for sidecar containers';
  return `only cpu and memory resources${which} are mutable`;
}

function checkNothingRemoved(findings: Findings, next: Container, old: Container, path: string): void {
  for (const part of ['requests', 'limits'] as const) {
    const names = Object.keys(old.resources?.[part] ?? {});
    if (names.every((name) => ownValue(next.resources?.[part], name) !== undefined)) continue;
    findings.push(forbidden(`${path}.${part}`, `resource ${part} cannot be removed`));
  }
}

function withOldComputeResources(container: Container, old: Container): Container {
  const merged = (part: 'requests' | 'limits'): Record<string, string> | undefined => {
    const was = old.resources?.[part];
    if (was === undefined) return undefined;
    const { cpu: _cpu, memory: _memory, ...others } = container.resources?.[part] ?? {};
    const { cpu, memory } = was;
    return { ...others, ...(cpu === undefined ? {} : { cpu }), ...(memory === undefined ? {} : { memory }) };
  };
  const [requests, limits] = [merged('requests'), merged('limits')];
  const claims = container.resources?.claims;
  const resources = {
    ...(requests === undefined ? {} : { requests }),
    ...(limits === undefined ? {} : { limits }),
    ...(claims === undefined ? {} : { claims }),
  };
  return { ...container, resources };
}

/** The old containers with the new resources; undefined when the lists do not hold the same ones. */
function withResourcesOf(
  old: readonly Container[] = [],
  next: readonly Container[] = [],
): readonly Container[] | undefined {
  const isSame = old.length === next.length && old.every(({ name }, index) => name === next[index]?.name);
  if (!isSame) return undefined;
  return old.map((container, index) => {
    const wanted = next[index];
    const { resources: _resources, resizePolicy: _policy, ...rest } = container;
    return {
      ...rest,
      ...(wanted?.resources === undefined ? {} : { resources: wanted.resources }),
      ...(wanted?.resizePolicy === undefined ? {} : { resizePolicy: wanted.resizePolicy }),
    };
  });
}

/** The old pod with the new metadata and these parts of the spec. */
function withSpec(next: Pod, old: Pod, changes: Partial<NonNullable<Pod['spec']>>): Pod {
  return {
    ...old,
    ...(next.metadata === undefined ? {} : { metadata: next.metadata }),
    spec: { containers: [], ...old.spec, ...changes },
  };
}

function isMirror(pod: Pod): boolean {
  return pod.metadata?.annotations?.[mirrorPodAnnotation] !== undefined;
}
