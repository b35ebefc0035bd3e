// The pods and ControllerRevisions of a StatefulSet or DaemonSet.
import {
  type ControllerRevision,
  ignoreErrors,
  isAlreadyExists,
  isNotFound,
  type LabelSelector,
  objectKey,
  type Pod,
  resources,
  type Stored,
} from '@wherry/api';
import { adoptionPatch, claim, releasePatch } from '../pods/ownership.ts';
import { canonicalJson } from '../pods/template-hash.ts';
import type { CurrentRevision } from '../revisions/revisions.ts';
import { forEachConcurrently } from '../runtime/batches.ts';
import type { Sync } from '../runtime/sync.ts';
import { PodControl } from './pod-control.ts';
import type { Workload } from './workload.ts';

const { controllerrevisions } = resources;

/**
 * The pods and revisions that the set owns.
 * @returns undefined if it first had to adopt or release some; the key is then queued again
 */
export async function claimPodsAndRevisions(
  workload: Workload,
  selector: LabelSelector,
  candidates: readonly Stored<Pod>[],
): Promise<{ pods: readonly Stored<Pod>[]; revisions: readonly Stored<ControllerRevision>[] } | undefined> {
  const { sync, owner } = workload;
  const pods = claim(owner, selector, candidates);
  const revisions = claim(owner, selector, workload.candidates(controllerrevisions));
  // As upstream, a StatefulSet keeps the revisions that it no longer selects.
  const released = owner.kind === 'DaemonSet' ? revisions.release : [];
  const changes = pods.adopt.length + pods.release.length + revisions.adopt.length + released.length;
  if (changes === 0) {
    return { pods: pods.owned, revisions: revisions.owned };
  }
  if (revisions.adopt.length > 0) {
    await workload.confirmCanAdopt();
  }
  await new PodControl().adoptAndRelease(workload, pods);
  const patch = (revision: ControllerRevision, verb: string, body: object) =>
    sync.patch(controllerrevisions, revision, verb, body, { type: 'strategic' });
  await forEachConcurrently(revisions.adopt, (one) => patch(one, 'adopt', adoptionPatch(owner, one.metadata.uid)));
  await forEachConcurrently(released, (one) => patch(one, 'release', releasePatch(owner, one.metadata.uid)));
  return workload.requeueAfterAdoption(pods);
}

/** @returns false on a hash collision: the owner must increment its collisionCount */
export async function ensureRevision(
  sync: Sync,
  step: CurrentRevision['step'] & { readonly of: ControllerRevision },
): Promise<boolean> {
  switch (step.kind) {
    case 'none':
      return true;
    case 'renumber':
      await sync.patch(controllerrevisions, step.of, 'renumber', { revision: step.number });
      return true;
    case 'create': {
      if (await sync.create(controllerrevisions, step.of).catch(ignoreErrors(isAlreadyExists))) {
        return true;
      }
      const found = await sync.get(controllerrevisions, objectKey(step.of));
      return canonicalJson(found.data) === canonicalJson(step.of.data);
    }
  }
}

export function pruneRevisions(sync: Sync, revisions: readonly Stored<ControllerRevision>[]): Promise<void> {
  return forEachConcurrently(revisions, (revision) =>
    sync.delete(controllerrevisions, revision).catch(ignoreErrors(isNotFound)),
  );
}
