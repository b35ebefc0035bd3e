// When a kubelet may start and stop containers. The runtimes say what ran, and the store's history what was asked for.
import { getCondition, isBeingDeleted, isPodReady, isPodTerminal, isSidecar, type Pod } from '@wherry/api';
import type { ContainerRun } from '../checks/container-runs.ts';
import type { Finding } from '../checks/invariants.ts';
import { outcomeOf } from './history/objects.ts';
import type { StoreHistory, Write } from './history/store-history.ts';

/** A period in which a fault or a command affected daemons. */
export interface Disturbance {
  readonly kind?: string;
  readonly members: readonly string[];
  readonly fromMs: number;
  readonly toMs: number;
}

interface PodRecord {
  readonly pod: Pod;
  readonly writes: readonly Write<Pod>[];
  /** Maps each container's name to its runs, in the order in which they started. */
  readonly runs: ReadonlyMap<string, readonly ContainerRun[]>;
  /** Whether the pod's node lost power before the pod's end, which ends containers. */
  readonly lostPower: boolean;
  /** Whether the pod's kubelet was disturbed before then. A new kubelet knows no back-off, and sends SIGTERM again. */
  readonly wasDisturbed: boolean;
}

/** The servers of generated pods go on for at least this long after SIGTERM. */
const LINGER_MS = 5_000;
/** A server that is younger may have no handler for SIGTERM yet. */
const START_MS = 1_000;
/** A back-off is ten seconds from a time that the API has in whole seconds. */
const BACKOFF_MS_MIN = 9_000;

export function judgeContainers(
  history: StoreHistory,
  allRuns: readonly ContainerRun[],
  disturbances: readonly Disturbance[],
): Finding {
  const uidOf = ({ before, after }: Write) => (after ?? before)?.metadata?.uid;
  const writesByPod = Map.groupBy(history.between<Pod>('Pod', 0), uidOf);
  const problems: string[] = [];
  let pods = 0;
  for (const [uid, own] of Map.groupBy(allRuns, ({ podUid }) => podUid)) {
    const writes = writesByPod.get(uid) ?? [];
    const pod = writes.findLast(({ after }) => after !== undefined)?.after;
    // What happened to a pod before the history began is not known.
    if (pod === undefined || (writes[0]?.revision ?? 0) <= history.firstRevision) {
      continue;
    }
    pods++;
    const lastMs = Math.max(writes.at(-1)?.atMs ?? 0, ...own.map(({ endedMs }) => endedMs ?? Number.POSITIVE_INFINITY));
    const hits = disturbances.filter(
      ({ members, fromMs }) => fromMs <= lastMs && members.includes(`kubelet-${pod.spec?.nodeName}`),
    );
    const lostPower = hits.some(
      ({ kind, members }) => kind === 'power-loss' || members.includes(`proxy-${pod.spec?.nodeName}`),
    );
    const runs = Map.groupBy(own, ({ identity }) => identity.split('/')[2] ?? '');
    const record = { pod, writes, runs, lostPower, wasDisturbed: hits.length > 0 };
    for (const problem of [
      ...startProblems(record),
      ...stopProblems(record),
      ...endProblems(record),
      ...outcomeProblems(record),
    ]) {
      problems.push(`pod ${writes[0]?.key} ${problem}`);
    }
  }
  return {
    problems,
    judged: { 'pods that ran containers': pods },
    unchecked: pods === 0 ? 'no pod ran a container' : undefined,
  };
}

function* startProblems({ pod, runs, lostPower, writes }: PodRecord): Generator<string> {
  const { containers = [], initContainers = [], restartPolicy } = pod.spec ?? {};
  for (const [index, container] of initContainers.entries()) {
    if (isSidecar(container)) {
      continue;
    }
    const { name } = container;
    const later = [...initContainers.slice(index + 1), ...containers];
    const firstStartMs = Math.min(...later.flatMap((each) => runs.get(each.name)?.[0]?.startedMs ?? []));
    const hasEnded = runs.get(name)?.some(({ endedMs }) => endedMs !== undefined && endedMs <= firstStartMs);
    if (Number.isFinite(firstStartMs) && !hasEnded) {
      yield `started a container before its init container ${name} had ended`;
    }
  }
  const isEdited = writes.some(({ after }) => (after?.metadata?.generation ?? 1) > 1 && !isBeingDeleted(after ?? {}));
  if (lostPower || isEdited) {
    return;
  }
  const staysUp = outcomeOf(pod) === 'ready' || outcomeOf(pod) === 'unready';
  for (const container of containers) {
    const count = runs.get(container.name)?.length ?? 0;
    const isOnce = restartPolicy === 'Never' || (restartPolicy === 'OnFailure' && outcomeOf(pod) === 'succeeds');
    if (count > 1 && container.restartPolicy === undefined && (isOnce || staysUp)) {
      yield `ran its container ${container.name} ${count} times, without a reason to restart it`;
    }
  }
}

function* stopProblems({ pod, runs, writes, wasDisturbed }: PodRecord): Generator<string> {
  if (wasDisturbed || outcomeOf(pod) !== 'ready') {
    return;
  }
  const marking = writes.find(({ after }) => after === undefined || isBeingDeleted(after));
  const removal = writes.find(({ after }) => after === undefined || after.metadata?.deletionGracePeriodSeconds === 0);
  // A later deletion can shorten the grace period.
  const shortest = writes.findLast(({ after }) => Number(after?.metadata?.deletionGracePeriodSeconds) > 0);
  const graceMs = 1000 * Number(shortest?.after?.metadata?.deletionGracePeriodSeconds ?? 0);
  for (const { name } of pod.spec?.containers ?? []) {
    const { startedMs = 0, endedMs } = runs.get(name)?.at(-1) ?? {};
    if (endedMs === undefined || (removal !== undefined && removal.atMs < endedMs)) {
      continue;
    }
    if (marking === undefined || endedMs < marking.atMs) {
      yield `lost its container ${name}, and nobody had deleted it`;
    } else if (endedMs - startedMs > START_MS && endedMs - marking.atMs < Math.min(graceMs, LINGER_MS)) {
      yield `lost its container ${name} after ${endedMs - marking.atMs} ms of a grace period of ${graceMs} ms`;
    }
  }
}

/** Controllers and the scheduler give the name and the room of a pod that has ended to another one. */
function* endProblems({ pod, runs, writes, wasDisturbed }: PodRecord): Generator<string> {
  const end = writes.find(({ after }) => after !== undefined && isPodTerminal(after));
  // The pod garbage collector fails a pod without asking its kubelet.
  const isCollected = getCondition(end?.after?.status?.conditions, 'DisruptionTarget')?.reason === 'DeletionByPodGC';
  if (end === undefined || isCollected) {
    return;
  }
  const phase = end.after?.status?.phase;
  for (const [name, own] of runs) {
    if (own.some(({ startedMs }) => startedMs > end.atMs)) {
      yield `started its container ${name} after it had ${phase}`;
    }
    // A new kubelet that rejects a pod reports that first, and stops its containers later.
    else if (!wasDisturbed && own.some(({ endedMs }) => endedMs === undefined || endedMs > end.atMs)) {
      yield `had ${phase} while its container ${name} still ran`;
    }
  }
  if (!wasDisturbed && !isPodTerminal(pod)) {
    yield `was ${pod.status?.phase} after it had ${phase}`;
  }
}

function* outcomeProblems({ pod, runs, writes, lostPower, wasDisturbed }: PodRecord): Generator<string> {
  const versions = writes.flatMap(({ after }) => after ?? []);
  const undeleted = versions.filter((version) => !isBeingDeleted(version));
  const reached = (phase: string) => undeleted.some(({ status }) => status?.phase === phase);
  switch (outcomeOf(pod)) {
    case 'unready':
      if (versions.some(isPodReady)) {
        yield 'was ready, although its readiness probe always fails';
      }
      break;
    case 'fails':
      if (reached('Succeeded')) {
        yield 'succeeded, although its container fails';
      }
      break;
    case 'succeeds':
      if (reached('Failed') && !lostPower && !wasDisturbed) {
        yield 'failed, although its container succeeds';
      }
      break;
    case 'restarts':
      if (undeleted.some(isPodTerminal) && !wasDisturbed) {
        yield 'ended, although its policy is to restart its container';
      }
      // A container that a probe has killed is restarted in the same pass, with the back-off of its predecessor.
      if (pod.spec?.containers.some(({ livenessProbe }) => livenessProbe !== undefined)) {
        break;
      }
      if (!wasDisturbed && [...runs.values()].some(skipsBackoff)) {
        yield 'was restarted without a back-off';
      }
      break;
    case 'ready':
    case undefined:
  }
}

/** The first restart is immediate. */
const skipsBackoff = (runs: readonly ContainerRun[]): boolean =>
  runs.some(({ startedMs }, index) => index >= 2 && startedMs - (runs[index - 1]?.endedMs ?? 0) < BACKOFF_MS_MIN);
