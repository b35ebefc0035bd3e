import { isPodReady, isPodTerminal, objectKey, type Pod } from '@wherry/api';

/** One run of a container, as Docker reported it. */
export interface ContainerRun {
  readonly id: string;
  /** `namespace/pod/container`. */
  readonly identity: string;
  readonly podUid: string;
  /** Known in a simulation. */
  readonly node?: string;
  readonly startedMs: number;
  /** The end is undefined while the container runs. */
  readonly endedMs: number | undefined;
}

/** Finds containers with the same identity that ran at the same time. */
export function overlaps(runs: readonly ContainerRun[]): readonly string[] {
  const byIdentity = Map.groupBy(runs, ({ identity }) => identity);
  return [...byIdentity].flatMap(([identity, all]) => {
    const sorted = [...all].sort((a, b) => a.startedMs - b.startedMs);
    return sorted.flatMap((run, index) => {
      const next = sorted[index + 1];
      if (next === undefined || (run.endedMs !== undefined && run.endedMs <= next.startedMs)) {
        return [];
      }
      const end = run.endedMs === undefined ? 'which still runs' : `which ended at ${time(run.endedMs)}`;
      return [
        `${identity} ran twice: ${next.id.slice(0, 12)} (pod ${next.podUid}) started at ${time(next.startedMs)} beside ${run.id.slice(0, 12)} (pod ${run.podUid}) of ${time(run.startedMs)}, ${end}`,
      ];
    });
  });
}

/** Finds containers that run without a live pod, and ready pods whose containers have all ended. */
export function strayContainers(runs: readonly ContainerRun[], pods: readonly Pod[]): readonly string[] {
  const problems: string[] = [];
  for (const [uid, own] of Map.groupBy(runs, ({ podUid }) => podUid)) {
    const pod = pods.find(({ metadata }) => metadata?.uid === uid);
    const running = own.find(({ endedMs }) => endedMs === undefined);
    if (running === undefined) {
      if (pod && isPodReady(pod)) {
        problems.push(`Pod ${objectKey(pod)} is ready, and no container of it runs`);
      }
    } else if (pod === undefined || isPodTerminal(pod)) {
      problems.push(`container ${running.identity} runs, and its pod has ended`);
    }
  }
  return problems;
}

const time = (ms: number): string => new Date(ms).toISOString().slice(11, 23);
