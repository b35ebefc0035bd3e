// All containers of a pod, wherever in its spec they stand.
import type { Container, ContainerStatus, Pod } from '@wherry/api';

/** Containers for debugging (KEP-277). They run once: whatever the pod's policy says, they are never started again. */
export function ephemeralContainers(pod: Pod | undefined): readonly Container[] {
  return (pod?.spec?.ephemeralContainers ?? []).map((container) => ({ ...container, restartPolicy: 'Never' }));
}

/** Init containers, containers and ephemeral containers, in this order. Names are unique among them. */
export function everyContainer(pod: Pod | undefined): readonly Container[] {
  return [...(pod?.spec?.initContainers ?? []), ...(pod?.spec?.containers ?? []), ...ephemeralContainers(pod)];
}

export function containerNamed(pod: Pod | undefined, name: string): Container | undefined {
  return everyContainer(pod).find((container) => container.name === name);
}

/** The API's statuses of all containers. */
export function everyStatus(pod: Pod): readonly ContainerStatus[] {
  const { initContainerStatuses = [], containerStatuses = [], ephemeralContainerStatuses = [] } = pod.status ?? {};
  return [...initContainerStatuses, ...containerStatuses, ...ephemeralContainerStatuses];
}

/** The field of a pod's spec that holds the container: events name it. */
export function fieldOfContainer(pod: Pod, name: string): string {
  const holds = (list: readonly { readonly name: string }[] | undefined) => list?.some((one) => one.name === name);
  if (holds(pod.spec?.initContainers) === true) return `spec.initContainers{${name}}`;
  if (holds(pod.spec?.ephemeralContainers) === true) return `spec.ephemeralContainers{${name}}`;
  return `spec.containers{${name}}`;
}
