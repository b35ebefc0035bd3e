// Helpers that cover init, regular and ephemeral containers alike.
import { allContainers, type Container, type ContainerStatus, isSidecar, type Pod } from '@wherry/api';

/** Ephemeral containers (KEP-277) are never restarted, whatever the pod's policy. */
export function ephemeralContainers(pod: Pod | undefined): readonly Container[] {
  return (pod?.spec?.ephemeralContainers ?? []).map((container) => ({ ...container, restartPolicy: 'Never' }));
}

/** Init containers, containers and ephemeral containers, in this order. Names are unique among them. */
export function everyContainer(pod: Pod | undefined): readonly Container[] {
  return [...allContainers(pod?.spec), ...ephemeralContainers(pod)];
}

/** The containers that run side by side for the pod's life: the regular ones and the sidecars. */
export function longRunningContainers({ spec }: Pod): readonly Container[] {
  return [...(spec?.containers ?? []), ...(spec?.initContainers ?? []).filter(isSidecar)];
}

export function containerNamed(pod: Pod | undefined, name: string): Container | undefined {
  return everyContainer(pod).find((container) => container.name === name);
}

/** The API's statuses of all containers. */
export function everyStatus(pod: Pod): readonly ContainerStatus[] {
  const { initContainerStatuses = [], containerStatuses = [], ephemeralContainerStatuses = [] } = pod.status ?? {};
  return [...initContainerStatuses, ...containerStatuses, ...ephemeralContainerStatuses];
}

/** The container's field path, for the `involvedObject` of events. */
export function fieldOfContainer(pod: Pod, name: string): string {
  const holds = (list: readonly { readonly name: string }[] | undefined) =>
    list?.some((container) => container.name === name);
  if (holds(pod.spec?.initContainers) === true) {
    return `spec.initContainers{${name}}`;
  }
  if (holds(pod.spec?.ephemeralContainers) === true) {
    return `spec.ephemeralContainers{${name}}`;
  }
  return `spec.containers{${name}}`;
}
