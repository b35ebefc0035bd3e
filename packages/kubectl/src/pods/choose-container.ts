// Upstream: k8s.io/kubectl/pkg/cmd/util/podcmd/podcmd.go, FindOrDefaultContainerByName.
import type { Pod } from '@wherry/api';
import { CommandError } from '../errors/command-error.ts';

const DEFAULT_CONTAINER = 'kubectl.kubernetes.io/default-container';

/** Names of all of a pod's containers, in kubectl's order. */
export function containerNames({ spec }: Pod): readonly string[] {
  return [...(spec?.containers ?? []), ...(spec?.initContainers ?? []), ...(spec?.ephemeralContainers ?? [])].map(
    ({ name }) => name,
  );
}

/**
 * The named container, or else the one in the default-container annotation, or else the first.
 * @param notify receives kubectl's notice when the first of several is chosen
 */
export function chooseContainer(pod: Pod, requested: string | undefined, notify: (text: string) => void): string {
  const all = containerNames(pod);
  if (requested) {
    if (!all.includes(requested)) {
      throw new CommandError(`container ${requested} not found in pod ${pod.metadata?.name}`);
    }
    return requested;
  }
  const preferred = pod.metadata?.annotations?.[DEFAULT_CONTAINER];
  if (preferred !== undefined && all.includes(preferred)) {
    return preferred;
  }
  const [first = ''] = all;
  if (all.length > 1) {
    notify(`Defaulted container "${first}" out of: ${annotatedNames(pod).join(', ')}`);
  }
  return first;
}

/** The same, with the error of `exec` and `logs`, which lists the containers. */
export function chooseValidContainer(pod: Pod, requested: string | undefined, notify: (text: string) => void): string {
  if (requested && !containerNames(pod).includes(requested)) {
    const all = annotatedNames(pod).join(', ');
    throw new CommandError(`container ${requested} is not valid for pod ${pod.metadata?.name} out of: ${all}`);
  }
  return chooseContainer(pod, requested, notify);
}

function annotatedNames({ spec }: Pod): readonly string[] {
  return [
    ...(spec?.containers ?? []).map(({ name }) => name),
    ...(spec?.ephemeralContainers ?? []).map(({ name }) => `${name} (ephem)`),
    ...(spec?.initContainers ?? []).map(({ name }) => `${name} (init)`),
  ];
}
