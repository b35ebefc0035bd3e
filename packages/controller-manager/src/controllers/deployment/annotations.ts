// Upstream: pkg/controller/deployment/util/deployment_util.go, SetNewReplicaSetAnnotations.
import type { Deployment, ReplicaSet } from '@wherry/api';

export const REVISION = 'deployment.kubernetes.io/revision';
export const REVISION_HISTORY = 'deployment.kubernetes.io/revision-history';
export const DESIRED_REPLICAS = 'deployment.kubernetes.io/desired-replicas';
export const MAX_REPLICAS = 'deployment.kubernetes.io/max-replicas';

/** Legacy way to request a rollback to a revision; 0 means the previous one. */
export const ROLLBACK_TO = 'deprecated.deployment.rollback.to';

/** A Deployment's annotations that its ReplicaSets do not inherit. */
const NOT_INHERITED: ReadonlySet<string> = new Set([
  'kubectl.kubernetes.io/last-applied-configuration',
  REVISION,
  REVISION_HISTORY,
  DESIRED_REPLICAS,
  MAX_REPLICAS,
  ROLLBACK_TO,
]);

export const isInherited = (annotation: string): boolean => !NOT_INHERITED.has(annotation);

/** Maximum length of the revision-history annotation. */
const REVISION_HISTORY_CHARS_MAX = 2000;

type Annotations = Readonly<Record<string, string>>;

/** A bigint, because an adopted ReplicaSet may carry any int64. */
export function revisionOf(object: Deployment | ReplicaSet): bigint {
  const text = object.metadata?.annotations?.[REVISION];
  return text !== undefined && /^\d+$/.test(text) ? BigInt(text) : 0n;
}

/** Annotations that record the Deployment's desired and maximum replicas when the ReplicaSet was scaled. */
export function sizeAnnotations(desired: number, max: number): Annotations {
  return { [DESIRED_REPLICAS]: String(desired), [MAX_REPLICAS]: String(max) };
}

/**
 * The annotations of the new ReplicaSet: those inherited from the Deployment, and its revision, which only increases.
 * After a rollback, its earlier revisions are kept in revision-history.
 * @returns only the annotations that must change
 */
export function newestAnnotations(deployment: Deployment, replicaSet: ReplicaSet, newRevision: bigint): Annotations {
  const current = replicaSet.metadata?.annotations ?? {};
  const changes: Record<string, string> = {};
  for (const [key, value] of Object.entries(deployment.metadata?.annotations ?? {})) {
    if (isInherited(key) && current[key] !== value) {
      changes[key] = value;
    }
  }
  const oldRevision = revisionOf(replicaSet);
  if (oldRevision < newRevision) {
    changes[REVISION] = String(newRevision);
    const old = current[REVISION];
    if (old !== undefined && old !== '') {
      changes[REVISION_HISTORY] = appendHistory(current[REVISION_HISTORY], old);
    }
  }
  return changes;
}

/** Drops the oldest entries while the list would be too long. */
function appendHistory(history: string | undefined, revision: string): string {
  if (history === undefined || history === '') {
    return revision;
  }
  const entries = history.split(',');
  while (entries.length > 0 && entries.join(',').length + 1 + revision.length > REVISION_HISTORY_CHARS_MAX) {
    entries.shift();
  }
  return [...entries, revision].join(',');
}
