// How long a workload took from a change of its pods' template until all its pods had it, and were available.
import type { ApiObject, DaemonSet, Deployment, StatefulSet } from '@wherry/api';
import { jsonEqual } from '@wherry/formats';
import { type Period, roughly } from '../story/statement.ts';
import { type Finding, type Version, withoutDefault } from './finding.ts';
import type { Workload } from './own-objects.ts';
import { whyNotReady } from './pods.ts';

/** A rollout that is cut short sooner than this has not stalled. */
const STALLED_MS_MIN = 10_000;

const templateOf = ({ object }: Version<ApiObject>) => (object as Deployment).spec?.template;

export function rolloutsOf(workload: Workload, main: Period): readonly Finding[] {
  const { kind, versions } = workload;
  const starts = versions.filter((version, index) => {
    const before = versions[index - 1];
    const isSameObject = before !== undefined && before.object.metadata?.uid === version.object.metadata?.uid;
    return isSameObject && rollsOut(kind, version.object) && !jsonEqual(templateOf(before), templateOf(version));
  });
  const subject = `The rollout of ${withoutDefault(workload.label)}`;
  return starts.flatMap(({ fromMs, object: { metadata } }, index): readonly Finding[] => {
    const own = versions.filter((each) => each.fromMs >= fromMs && each.object.metadata?.uid === metadata?.uid);
    const nextMs = starts[index + 1]?.fromMs ?? Infinity;
    const untilMs = Math.min(nextMs, own.at(-1)?.toMs ?? Infinity, main.toMs);
    const done = own.find((each) => each.fromMs <= untilMs && each.fromMs < nextMs && isComplete(kind, each.object));
    const period = { fromMs, toMs: done?.fromMs ?? untilMs };
    const took = roughly(period.toMs - fromMs);
    if (fromMs < main.fromMs || fromMs >= main.toMs || (done === undefined && untilMs - fromMs < STALLED_MS_MIN)) {
      return [];
    }
    if (done !== undefined) {
      return [{ kind: 'rollout', text: `${subject} took ${took}.`, ...period, object: workload.key }];
    }
    const why = whyNotReady(workload, [period]);
    const end = untilMs === nextMs ? 'when another replaced it' : 'at the end';
    const text = `${subject} was unfinished ${end}, after ${took}${why && `: ${why}`}.`;
    return [{ kind: 'stalled-rollout', text, ...period, object: workload.key }];
  });
}

function rollsOut(kind: string, object: ApiObject): boolean {
  const waitsForDeletions = (object as StatefulSet).spec?.updateStrategy?.type === 'OnDelete';
  return ['Deployment', 'StatefulSet', 'DaemonSet'].includes(kind) && !waitsForDeletions;
}

/** Decides as `kubectl rollout status` does. See k8s.io/kubectl/pkg/polymorphichelpers/rollout_status.go. */
function isComplete(kind: string, object: ApiObject): boolean {
  if (((object as Deployment).status?.observedGeneration ?? 0) < (object.metadata?.generation ?? 0)) {
    return false;
  }
  if (kind === 'DaemonSet') {
    const {
      desiredNumberScheduled = 0,
      updatedNumberScheduled = 0,
      numberAvailable = 0,
    } = (object as DaemonSet).status ?? {};
    return Math.min(updatedNumberScheduled, numberAvailable) >= desiredNumberScheduled;
  }
  const wanted = (object as Deployment).spec?.replicas ?? 1;
  const {
    replicas = 0,
    updatedReplicas = 0,
    readyReplicas = 0,
    availableReplicas = 0,
  } = (object as Deployment).status ?? {};
  if (kind === 'StatefulSet') {
    const { partition = 0 } = (object as StatefulSet).spec?.updateStrategy?.rollingUpdate ?? {};
    return readyReplicas >= wanted && updatedReplicas >= wanted - partition;
  }
  return updatedReplicas >= wanted && replicas <= updatedReplicas && availableReplicas >= updatedReplicas;
}
