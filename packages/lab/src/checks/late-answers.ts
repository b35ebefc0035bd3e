import type { Pod } from '@wherry/api';
import type { Visit } from '../load/traffic.ts';
import type { Seen } from './watch-history.ts';

/** The API's times are whole seconds, and a kubelet gives every container two, whatever its grace period. */
const SLACK_MS = 3_000;

interface Life {
  readonly name: string;
  readonly createdMs: number;
  /** End of its grace period; infinite while nobody has deleted it. */
  readonly overMs: number;
}

/** Pods that got requests after their grace period. A pod is known by its name in the answer, as `wherry/echo` tells it. */
export function lateAnswers(visits: readonly Visit[], pods: readonly Seen<Pod>[]): readonly string[] {
  const byName = Map.groupBy(livesOf(pods), ({ name }) => name);
  const lateMs = new Map<string, number>();
  for (const { sentMs, answer = '' } of visits) {
    const name = answer.split(/[^\w.-]+/).find((word) => byName.has(word)) ?? '';
    // Pods of a StatefulSet take their predecessor's name.
    const life = byName.get(name)?.findLast(({ createdMs }) => createdMs <= sentMs);
    if (life !== undefined && sentMs > life.overMs + SLACK_MS) lateMs.set(name, sentMs - life.overMs);
  }
  return [...lateMs].map(([name, ms]) => `pod ${name} got a request ${ms} ms after the end of its grace period`);
}

function livesOf(pods: readonly Seen<Pod>[]): readonly Life[] {
  const lives = new Map<string, Life>();
  for (const { type, object, atMs } of pods) {
    const { uid = '', name = '', creationTimestamp = '', deletionTimestamp } = object.metadata ?? {};
    // The first word counts: the kubelet's final deletion dates the end back to when it was asked for.
    if (Number.isFinite(lives.get(uid)?.overMs)) continue;
    const unmarkedMs = type === 'DELETED' ? atMs : Number.POSITIVE_INFINITY;
    const overMs = deletionTimestamp === undefined ? unmarkedMs : Date.parse(deletionTimestamp);
    lives.set(uid, { name, createdMs: Date.parse(creationTimestamp), overMs });
  }
  return [...lives.values()];
}
