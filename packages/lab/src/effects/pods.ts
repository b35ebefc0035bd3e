// What befell the pods of a workload: evictions, restarts, and the states in which they were not ready.
import {
  allContainers,
  type ContainerStatus,
  containerShouldRestart,
  getCondition,
  type Job,
  type Pod,
} from '@wherry/api';
import { unschedulableReason } from '../steps/obstacles.ts';
import { counted, enumerated, isWithin, type Period } from '../story/statement.ts';
import { type Finding, keyOf, overlapMs, totalMs, type Version, withoutDefault } from './finding.ts';
import type { Workload } from './own-objects.ts';

/** Every new pod goes through such states for a moment. */
const STATE_MS_MIN = 5_000;

/** The keys are the reasons of the pod condition DisruptionTarget. */
const disruptions: Readonly<Record<string, string>> = {
  EvictionByEvictionAPI: 'evicted through the Eviction API',
  DeletionByTaintManager: 'evicted because of a taint',
  PreemptionByScheduler: 'preempted by the scheduler',
  TerminationByKubelet: 'ended by the kubelet',
  DeletionByPodGC: 'deleted by the pod garbage collector',
};

const containersOf = ({ status }: Pod): readonly ContainerStatus[] => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
];

/** The state in which its pods were for at least half of these periods; empty if there is none. */
export function whyNotReady({ pods }: Workload, periods: readonly Period[]): string {
  const longestMs = new Map<string, number>();
  for (const versions of pods) {
    for (const [state, own] of Map.groupBy(versions, ({ object }) => unreadyState(object))) {
      const ms = own.flatMap((each) => periods.map((period) => overlapMs(each, period))).reduce((a, b) => a + b, 0);
      longestMs.set(state, Math.max(ms, longestMs.get(state) ?? 0));
    }
  }
  longestMs.delete('');
  const [state = '', ms = 0] = [...longestMs].sort(([, a], [, b]) => b - a)[0] ?? [];
  return ms >= STATE_MS_MIN && 2 * ms >= totalMs(periods) ? state : '';
}

function unreadyState(pod: Pod): string {
  const unschedulable = unschedulableReason(pod);
  const containers = containersOf(pod);
  const waiting = containers.find(({ state }) => state?.waiting)?.state?.waiting?.reason;
  if (pod.metadata?.deletionTimestamp !== undefined) {
    return '';
  }
  if (unschedulable !== undefined) {
    return `a pod could not be scheduled (${unschedulable})`;
  }
  if (pod.spec?.nodeName === undefined) {
    return 'a pod waited for the scheduler';
  }
  if (waiting !== undefined) {
    // The kubelet goes back and forth between the two.
    return `a container waited in ${waiting === 'ErrImagePull' ? 'ImagePullBackOff' : waiting}`;
  }
  // During most of this back-off, the status shows how the container has ended.
  if (containers.some((status) => awaitsRestart(pod, status))) {
    return 'a container waited in CrashLoopBackOff';
  }
  return containers.some(({ state, ready }) => state?.running && !ready) ? 'a container ran, and was not ready' : '';
}

/** The first restart comes at once, and each later one after a back-off. */
function awaitsRestart({ spec }: Pod, { name, state, ready, restartCount }: ContainerStatus): boolean {
  const container = allContainers(spec).find((each) => each.name === name);
  const exitCode = state?.terminated?.exitCode;
  if (exitCode === undefined || ready || restartCount === 0) {
    return false;
  }
  return containerShouldRestart(container, spec?.restartPolicy, exitCode);
}

export function disruptionsOf({ label, kind, pods }: Workload, main: Period): readonly Finding[] {
  const reasonOf = ({ object }: Version<Pod>) => {
    const condition = getCondition(object.status?.conditions, 'DisruptionTarget');
    return condition?.status === 'True' ? (condition.reason ?? '') : undefined;
  };
  const hit = pods.flatMap((versions) => versions.find((each) => reasonOf(each) !== undefined) ?? []);
  const inOrder = hit.filter(({ fromMs }) => isWithin(main, fromMs)).sort((a, b) => a.fromMs - b.fromMs);
  return [...Map.groupBy(inOrder, reasonOf)].map(([reason = '', all]) => {
    const subject =
      kind === 'Pod' ? withoutDefault(label) : `${counted(all.length, 'pod')} of ${withoutDefault(label)}`;
    const text = `${subject} ${all.length === 1 ? 'was' : 'were'} ${disruptions[reason] ?? `disrupted (${reason})`}.`;
    return { kind: 'eviction', text, ...momentsOf(all) };
  });
}

export function restartsOf({ label, pods }: Workload, main: Period): readonly Finding[] {
  const restartCount = (pod: Pod) => containersOf(pod).reduce((sum, each) => sum + (each.restartCount ?? 0), 0);
  const rises = pods.flatMap((versions) =>
    versions.flatMap((version, index) => {
      const more = restartCount(version.object) - restartCount(versions[index - 1]?.object ?? version.object);
      return more > 0 && isWithin(main, version.fromMs) ? { ...version, more } : [];
    }),
  );
  if (rises.length === 0) {
    return [];
  }
  const count = rises.reduce((sum, { more }) => sum + more, 0);
  const ends = rises.flatMap(({ object }) =>
    containersOf(object).flatMap(({ lastState }) => lastState?.terminated ?? []),
  );
  const reasons = new Set(
    ends.map(({ reason, exitCode }) => (reason === 'OOMKilled' ? reason : `exit code ${exitCode}`)),
  );
  const after = reasons.size === 0 ? '' : `, after ${enumerated([...reasons])}`;
  const text = `${withoutDefault(label)} had ${counted(count, 'restart')} of a container${after}.`;
  return [{ kind: 'restart', text, ...momentsOf(rises.sort((a, b) => a.fromMs - b.fromMs)) }];
}

export function failureOf({ label, kind, key, versions }: Workload, main: Period): readonly Finding[] {
  for (const { object, fromMs } of kind === 'Job' ? versions : []) {
    const failed = getCondition((object as Job).status?.conditions, 'Failed');
    if (failed?.status === 'True' && isWithin(main, fromMs)) {
      const text = `${withoutDefault(label)} failed: ${failed.reason}.`;
      return [{ kind: 'failed-job', text, fromMs, toMs: fromMs, object: key }];
    }
  }
  return [];
}

/** @param versions in the order of time, and at least one */
function momentsOf(versions: readonly Version<Pod>[]): Pick<Finding, 'fromMs' | 'toMs' | 'object'> {
  const { fromMs = 0, object = {} } = versions[0] ?? {};
  return { fromMs, toMs: versions.at(-1)?.fromMs ?? fromMs, object: keyOf('pods', object) };
}
