import type { Pod } from '@wherry/api';
import type { TrafficRequest } from '../load/traffic.ts';
import type { ObservedEvent } from './watch-history.ts';

/** API timestamps are whole seconds, and the kubelet gives every container at least two seconds to stop. */
const SLACK_MS = 3_000;

interface PodLifetime {
  readonly name: string;
  readonly createdMs: number;
  /** End of the grace period; infinite until the pod is deleted. */
  readonly graceEndMs: number;
}

/** Finds pods that served requests after their grace period. `wherry/echo` puts the pod's name in each response. */
export function lateResponses(
  visits: readonly TrafficRequest[],
  pods: readonly ObservedEvent<Pod>[],
): readonly string[] {
  const byName = Map.groupBy(podLifetimes(pods), ({ name }) => name);
  const lateMs = new Map<string, number>();
  for (const { sentMs, answer = '' } of visits) {
    const name = answer.split(/[^\w.-]+/).find((word) => byName.has(word)) ?? '';
    // StatefulSet pods reuse names, so pick the pod that existed when the request was sent.
    const lifetime = byName.get(name)?.findLast(({ createdMs }) => createdMs <= sentMs);
    if (lifetime !== undefined && sentMs > lifetime.graceEndMs + SLACK_MS) {
      lateMs.set(name, sentMs - lifetime.graceEndMs);
    }
  }
  return [...lateMs].map(([name, ms]) => `pod ${name} got a request ${ms} ms after the end of its grace period`);
}

function podLifetimes(pods: readonly ObservedEvent<Pod>[]): readonly PodLifetime[] {
  const lifetimes = new Map<string, PodLifetime>();
  for (const { type, object, atMs } of pods) {
    const { uid = '', name = '', creationTimestamp = '', deletionTimestamp } = object.metadata ?? {};
    // Keep the first deletionTimestamp: the kubelet's final delete moves it back to when deletion was requested.
    if (Number.isFinite(lifetimes.get(uid)?.graceEndMs)) {
      continue;
    }
    const unmarkedMs = type === 'DELETED' ? atMs : Number.POSITIVE_INFINITY;
    const graceEndMs = deletionTimestamp === undefined ? unmarkedMs : Date.parse(deletionTimestamp);
    lifetimes.set(uid, { name, createdMs: Date.parse(creationTimestamp), graceEndMs });
  }
  return [...lifetimes.values()];
}
