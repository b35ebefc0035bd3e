// A node lists the features of its kubelet in `status.declaredFeatures` (KEP-5328). A kubelet may be older than the
// control plane, and would otherwise be given pods and updates that it does not understand.
// Upstream: staging/src/k8s.io/component-helpers/nodedeclaredfeatures.
import { jsonEqual } from '@wherry/formats';
import type { Node, PodSpec } from '../generated/types/core-v1.ts';
import { allContainersCouldRestart } from '../pods/restart-rules.ts';
import { isSidecar } from '../pods/state.ts';

const INIT_CONTAINER_RESIZE = 'InPlacePodVerticalScalingInitContainers';
const RESTART_ALL_CONTAINERS = 'RestartAllContainersOnContainerExits';

/** What Wherry's kubelet declares. The API requires the list to be sorted. */
export const KUBELET_FEATURES: readonly string[] = [INIT_CONTAINER_RESIZE, RESTART_ALL_CONTAINERS];

/** The features that a node must declare to be given the pod. */
export function featuresForScheduling(spec: PodSpec | undefined): readonly string[] {
  return allContainersCouldRestart(spec) ? [RESTART_ALL_CONTAINERS] : [];
}

/** The features that the node of a bound pod must declare for this change of its spec. */
export function featuresForUpdate(old: PodSpec | undefined, next: PodSpec | undefined): readonly string[] {
  const resizesInitContainer = old?.initContainers?.some(
    (container, index) =>
      !isSidecar(container) && !jsonEqual(container.resources ?? {}, next?.initContainers?.[index]?.resources ?? {}),
  );
  return resizesInitContainer === true ? [INIT_CONTAINER_RESIZE] : [];
}

/** Returns the given features that the node does not declare. */
export function undeclaredFeatures(node: Node | undefined, features: readonly string[]): readonly string[] {
  return features.filter((feature) => node?.status?.declaredFeatures?.includes(feature) !== true);
}
