// Upstream: pkg/apis/core/pods/helpers.go, VisitContainersWithPath.
import type { Container, EphemeralContainer, PodSpec } from '@wherry/api';

export type AnyContainer = Container | EphemeralContainer;

/** Calls `visit` for the init, regular and ephemeral containers, in this order, with each one's field path. */
export function eachContainer(
  spec: PodSpec,
  path: string,
  visit: (container: AnyContainer, containerPath: string) => void,
): void {
  visitAll(spec.initContainers, `${path}.initContainers`, visit);
  visitAll(spec.containers, `${path}.containers`, visit);
  visitAll(spec.ephemeralContainers, `${path}.ephemeralContainers`, visit);
}

/** A sidecar is an init container with `restartPolicy: Always`, which runs alongside the regular containers. */
export function isSidecar(container: Container | undefined): boolean {
  return container?.restartPolicy === 'Always';
}

/** Whether any container matches. It builds no paths, so it is a cheap test before {@link eachContainer}. */
export function someContainer(spec: PodSpec, predicate: (container: AnyContainer) => boolean): boolean {
  return (
    spec.containers.some(predicate) ||
    spec.initContainers?.some(predicate) === true ||
    spec.ephemeralContainers?.some(predicate) === true
  );
}

function visitAll(
  containers: readonly AnyContainer[] | undefined,
  path: string,
  visit: (container: AnyContainer, containerPath: string) => void,
): void {
  if (containers === undefined) {
    return;
  }
  for (const [index, container] of containers.entries()) {
    visit(container, `${path}[${index}]`);
  }
}
