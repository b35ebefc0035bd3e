import type { Event, Pod } from '@wherry/api';
import type { ObservedEvent } from './watch-history.ts';

/** Checks that no pod changes its node, and that no name is reused before its pod was deleted. */
export function podProblems(events: readonly ObservedEvent<Pod>[]): readonly string[] {
  const nodes = new Map<string, string>();
  const uids = new Map<string, string>();
  const problems: string[] = [];
  for (const { type, key, object, revision } of events) {
    const uid = object.metadata?.uid ?? '';
    const node = object.spec?.nodeName ?? '';
    const before = nodes.get(uid) ?? '';
    if (before !== '' && node !== before) {
      problems.push(`pod ${key} (${uid}) was bound to ${before} and then to "${node}" at ${revision}`);
    }
    nodes.set(uid, node);
    const owner = uids.get(key);
    if (owner !== undefined && owner !== uid) {
      problems.push(`pod ${key} is ${uid} at ${revision}, and ${owner} was never deleted`);
    }
    if (type === 'DELETED') {
      uids.delete(key);
    } else {
      uids.set(key, uid);
    }
  }
  return problems;
}

/** Checks that each pod has Scheduled events for only one node. */
export function schedulingProblems(events: readonly ObservedEvent<Event>[]): readonly string[] {
  const messages = new Map<string, Set<string>>();
  for (const { object } of events) {
    if (object.reason !== 'Scheduled') {
      continue;
    }
    const uid = object.involvedObject?.uid ?? '';
    messages.set(uid, (messages.get(uid) ?? new Set()).add(object.message ?? ''));
  }
  return [...messages.values()]
    .filter((distinct) => distinct.size > 1)
    .map((distinct) => `a pod was scheduled twice: ${[...distinct].join(' | ')}`);
}
