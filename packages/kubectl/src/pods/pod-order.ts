// Upstream: ByLogging and ActivePods in k8s.io/kubectl/pkg/util/podutils/podutils.go.
import type { ContainerStatus, Pod } from '@wherry/api';
import { getCondition, isPodReady, isSidecar } from '@wherry/api';
import { parseApiTime } from '@wherry/formats';

/** Sorts the best pod first. */
export type PodOrder = (a: Pod, b: Pod) => number;

/** Among pods that are otherwise alike, the one that has restarted most has the log of interest. */
export const forLogs: PodOrder = byRanks((pod) =>
  ranks(pod, { phases: { Unknown: 1, Pending: 2 }, perRestart: -1, deletion: 0 }),
);

/** `exec`, `attach` and `port-forward` prefer the pod that a controller would delete last. */
export const forStreams: PodOrder = byRanks((pod) =>
  ranks(pod, {
    phases: { Unknown: -1, Running: -2 },
    perRestart: 1,
    deletion: -timeOf(pod.metadata?.deletionTimestamp),
  }),
);

/** What has not happened comes after all that has. */
const timeOf = (text: string | undefined): number => parseApiTime(text) ?? Number.MAX_SAFE_INTEGER;

/** Where the two orders differ. A lower rank comes first. */
interface Weights {
  /** The rank of each phase; 0 if absent. */
  readonly phases: Readonly<Record<string, number>>;
  readonly perRestart: number;
  readonly deletion: number;
}

/** A pod's rank by each criterion, the most important first. */
function ranks(pod: Pod, { phases, perRestart, deletion }: Weights): readonly number[] {
  const { metadata, spec, status } = pod;

  const restarts = (statuses: readonly ContainerStatus[] = []) =>
    perRestart * Math.max(0, ...statuses.map(({ restartCount }) => restartCount));
  const sidecars = spec?.initContainers?.filter(isSidecar).map(({ name }) => name) ?? [];
  return [
    spec?.nodeName ? 0 : 1,
    phases[status?.phase ?? ''] ?? 0,
    isPodReady(pod) ? 0 : 1,
    deletion,
    isPodReady(pod) ? timeOf(getCondition(status?.conditions, 'Ready')?.lastTransitionTime) : 0,
    restarts(status?.containerStatuses),
    restarts(status?.initContainerStatuses?.filter(({ name }) => sidecars.includes(name))),
    timeOf(metadata?.creationTimestamp),
  ];
}

function byRanks(ranksOf: (pod: Pod) => readonly number[]): PodOrder {
  return (a, b) => {
    const others = ranksOf(b);
    for (const [index, rank] of ranksOf(a).entries()) {
      const difference = rank - (others[index] ?? 0);
      if (difference !== 0) {
        return difference;
      }
    }
    return 0;
  };
}
