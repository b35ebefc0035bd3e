import { isPodTerminal, isSidecar, type Pod } from '@wherry/api';

/** The containers and sidecars, each with its status. */
function longRunning({ spec, status }: Pod) {
  const statuses = [...(status.containerStatuses ?? []), ...(status.initContainerStatuses ?? [])];
  return [...spec.containers, ...(spec.initContainers ?? []).filter(isSidecar)].map((container) => ({
    container,
    status: statuses.find(({ name }) => name === container.name),
  }));
}

export const runningNames = (pod: Pod): readonly string[] =>
  longRunning(pod).flatMap(({ container, status }) => (status?.state?.running ? container.name : []));

/** Whether the kubelet has done all that the pod's spec asks for. */
export function isSettled(pod: Pod): boolean {
  const { metadata, spec, status } = pod;
  if (isPodTerminal(pod)) {
    return true;
  }
  const isDone = ({ container, status: { state, image } = {} }): boolean => {
    if (state?.running !== undefined) {
      return image.endsWith(container.image);
    }
    if (state?.terminated === undefined || isSidecar(container)) {
      return false;
    }
    return spec.restartPolicy === 'Never' || (spec.restartPolicy === 'OnFailure' && state.terminated.exitCode === 0);
  };
  const debugging = (status.ephemeralContainerStatuses ?? []).filter(({ state }) => state.waiting === undefined);
  return (
    status.observedGeneration === metadata.generation &&
    !status.conditions.some(({ type }) => type === 'PodResizeInProgress') &&
    longRunning(pod).every(isDone) &&
    // The pod is about to end otherwise.
    spec.containers.some(({ name }) => runningNames(pod).includes(name)) &&
    debugging.length === (spec.ephemeralContainers ?? []).length
  );
}
