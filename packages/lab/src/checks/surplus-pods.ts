import { controllerOf, isPodActive, type Pod, type ReplicaSet } from '@wherry/api';
import { counted, getOrInsert } from '@wherry/formats';
import type { ObservedEvent } from './watch-history.ts';

/**
 * Finds ReplicaSets that got a new pod although they had as many active ones as they have ever asked for.
 * @param isJudged selects the creations before which the controller knew the outcome of all its earlier ones
 */
export function surplusPods(
  pods: readonly ObservedEvent<Pod>[],
  sets: readonly ObservedEvent<ReplicaSet>[],
  isJudged: (creation: ObservedEvent<Pod>) => boolean,
): { readonly problems: readonly string[]; readonly judged: number } {
  const versions = Map.groupBy(sets, ({ object }) => object.metadata?.uid);
  /** The keys of the active pods by their owner's UID, and the reverse. */
  const active = new Map<string, Set<string>>();
  const owners = new Map<string, string>();
  const problems = new Map<string, string>();
  let judged = 0;
  for (const event of pods) {
    const { type, key, object: pod, revision, isListed } = event;
    active.get(owners.get(key) ?? '')?.delete(key);
    const owner = controllerOf(pod.metadata);
    if (owner?.kind !== 'ReplicaSet' || type === 'DELETED' || !isPodActive(pod)) {
      continue;
    }
    const own = getOrInsert(active, owner.uid, () => new Set<string>());
    own.add(key);
    owners.set(key, owner.uid);
    if (type !== 'ADDED' || isListed || !isJudged(event)) {
      continue;
    }
    const asked = (versions.get(owner.uid) ?? []).filter((each) => each.revision < revision);
    if (asked.length === 0) {
      continue;
    }
    judged++;
    const most = asked.reduce((highest, { object }) => Math.max(highest, object.spec?.replicas ?? 1), 0);
    if (own.size > most) {
      problems.set(
        owner.uid,
        `ReplicaSet ${owner.name} asked for at most ${counted(most, 'pod')}, and had ${own.size} at ${revision}`,
      );
    }
  }
  return { problems: [...problems.values()], judged };
}
