// Upstream: pkg/controller/history/controller_history.go.

import {
  applyDefaults,
  type ControllerRevision,
  decodeObject,
  facts,
  type PodTemplateSpec,
  type StatefulSet,
} from '@wherry/api';
import { byBytes, byNumericValue, nextInt64, parseApiTime, withSortedKeys } from '@wherry/formats';
import { controllerReference, type Owner } from '../pods/ownership.ts';
import { canonicalJson, hashedName, safeHash } from '../pods/template-hash.ts';
import { comparable } from './migrate.ts';

/** The default of revisionHistoryLimit. */
export const HISTORY_LIMIT_DEFAULT = 10;

/** A strategic merge patch that restores the template on the owner; `kubectl rollout` reads it. */
interface RevisionData {
  readonly spec?: { readonly template?: PodTemplateSpec & { readonly $patch?: string } };
}

export interface RevisionInput {
  readonly owner: Owner;
  readonly template: PodTemplateSpec;
  /** The label that holds the revision's hash. */
  readonly hashLabel: string;
  readonly annotations: Readonly<Record<string, string>> | undefined;
  readonly collisionCount: number | undefined;
  /** The revisions that the owner has. */
  readonly existing: readonly ControllerRevision[];
  /**
   * Whether the latest revision also counts if it lacks only defaults, as after an upgrade that has added one.
   * Upstream: pkg/controller/statefulset/stateful_set_control.go, setMatchesLatestExistingRevision.
   */
  readonly ignoresDefaults?: boolean;
}

/** The revision of the current template, and the write that it needs. */
export interface CurrentRevision {
  readonly revision: ControllerRevision;
  readonly step:
    | { readonly kind: 'none' }
    | { readonly kind: 'create' }
    | { readonly kind: 'renumber'; readonly number: number | bigint };
}

export function byRevisionNumber(left: ControllerRevision, right: ControllerRevision): number {
  if (left.revision !== right.revision) {
    return byNumericValue(left.revision, right.revision);
  }
  const created = (revision: ControllerRevision) => parseApiTime(revision.metadata?.creationTimestamp) ?? 0;
  return created(left) - created(right) || byBytes(left.metadata?.name ?? '', right.metadata?.name ?? '');
}

/**
 * Finds the revision of the current template. An older equal revision is renumbered to be the newest; otherwise one is
 * created.
 */
export function findCurrentRevision(input: RevisionInput): CurrentRevision {
  const sorted = [...input.existing].sort(byRevisionNumber);
  const wanted = comparable(input.template);
  const equal = sorted.filter((revision) => comparable(templateOf(revision)) === wanted);
  const last = sorted.at(-1);
  const number = nextInt64(last?.revision ?? 0);
  const lacksOnlyDefaults = (revision: ControllerRevision | undefined) =>
    input.ignoresDefaults === true && revision !== undefined && comparable(withDefaults(revision)) === wanted;
  const same = equal.at(-1) ?? (lacksOnlyDefaults(last) ? last : undefined);
  // An owner that is being deleted writes no revisions: its own may just have been orphaned.
  if (input.owner.deleting) {
    return { revision: same ?? buildRevision(input, number), step: { kind: 'none' } };
  }
  if (same === undefined) {
    return { revision: buildRevision(input, number), step: { kind: 'create' } };
  }
  if (same === last) {
    return { revision: same, step: { kind: 'none' } };
  }
  return { revision: { ...same, revision: number }, step: { kind: 'renumber', number } };
}

/** The revision's template as the API server would store it today; undefined if it is none. */
function withDefaults(revision: ControllerRevision): PodTemplateSpec | undefined {
  const node = facts.ofKind('apps', 'v1', 'StatefulSet');
  const set = { spec: { template: structuredClone(templateOf(revision)) } };
  const decoded = node && decodeObject(node, set, { fieldValidation: 'Ignore' });
  if (decoded === undefined || decoded.error !== undefined) {
    return undefined;
  }
  return applyDefaults('apps', 'v1', 'StatefulSet', decoded.object as Partial<StatefulSet>).spec?.template;
}

/** Keys are in upstream's order, because kubectl compares the bytes to find the current revision. */
function templateData(template: PodTemplateSpec): Readonly<Record<string, unknown>> {
  return { spec: { template: withSortedKeys({ ...template, $patch: 'replace' }) } };
}

function buildRevision(input: RevisionInput, number: number | bigint): ControllerRevision {
  const { owner, template, hashLabel, annotations, collisionCount = 0 } = input;
  const data = templateData(template);
  // Treat 0 as unset, so that a template gets the same name before and after the first status write.
  const hash = safeHash(canonicalJson(data) + (collisionCount === 0 ? '' : `#${collisionCount}`));
  return {
    apiVersion: 'apps/v1',
    kind: 'ControllerRevision',
    metadata: {
      name: hashedName(owner.name, hash),
      namespace: owner.namespace,
      labels: { ...template.metadata?.labels, [hashLabel]: hash },
      ...(annotations !== undefined && { annotations }),
      ownerReferences: [controllerReference(owner)],
    },
    data,
    revision: number,
  };
}

/** The pod template stored in a revision. */
export function templateOf(revision: ControllerRevision): PodTemplateSpec {
  const { $patch: _, ...template } = (revision.data as RevisionData | undefined)?.spec?.template ?? {};
  return template;
}

/** The oldest unused revisions beyond the limit. A negative limit keeps all. */
export function surplusRevisions<R extends ControllerRevision>(
  existing: readonly R[],
  isLive: (revision: R) => boolean,
  limit = HISTORY_LIMIT_DEFAULT,
): readonly R[] {
  if (limit < 0) {
    return [];
  }
  const unused = existing.filter((revision) => !isLive(revision)).sort(byRevisionNumber);
  return unused.slice(0, Math.max(0, unused.length - limit));
}
