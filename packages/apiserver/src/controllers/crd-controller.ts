// Maintains the conditions of CustomResourceDefinitions, and deletes the objects of those that are terminating.
// Upstream: k8s.io/apiextensions-apiserver/pkg/controller/status/naming_controller.go and
// k8s.io/apiextensions-apiserver/pkg/controller/finalizer/crd_finalizer.go.

import { type CustomResourceDefinition, isNotFound, resources, StatusError } from '@wherry/api';
import { type Clock, declareWait, type Logger, logWaitFromNow } from '@wherry/daemon';
import { jsonEqual, rfc3339 } from '@wherry/formats';
import {
  CLEANUP_FINALIZER,
  type CrdCondition,
  isCrdConditionTrue,
  nextCrdStatus,
  withCrdCondition,
} from '@wherry/kinds';
import { aggregated } from '../auth/authorizer.ts';
import { unreadableError } from '../cache/unreadable-objects.ts';
import { forEachConcurrently } from '../registry/concurrently.ts';
import { removeObject } from '../registry/verbs/delete.ts';
import { isFinished } from '../registry/verbs/deletion-plan.ts';
import type { StoredKind } from '../resources/served-kind.ts';
import type { ControllerContext } from './context.ts';
import { changeIfPresent } from './loopback-writes.ts';
import { Wakeups } from './wakeups.ts';

type Crd = CustomResourceDefinition;
/** The resync period; every change also wakes the controller. */
const EVERY_MS = 60_000;
/** The first retry delay after a failure; it doubles up to the maximum. */
const RETRY_MS = 50;
const RETRY_MS_MAX = 1_000;
/** Upstream looks this often whether the objects of a deleted definition have gone. */
const POLL = declareWait({
  id: 'definition-finalizer',
  kind: 'period',
  reason: 'until the next check for the objects of a deleted CustomResourceDefinition',
  ms: 5_000,
  promptMs: 100,
  upstream: {
    source: 'staging/src/k8s.io/apiextensions-apiserver/pkg/controller/finalizer/crd_finalizer.go, deleteInstances',
    length: 'every 5 s',
  },
  standing: { kind: 'checked', experiment: 'custom-resources' },
});

export async function runCrdController(
  server: ControllerContext,
  clock: Clock,
  logger: Logger,
  signal: AbortSignal,
): Promise<void> {
  const { reader, lengthOf } = server.registry;
  const wakeups = new Wakeups(clock);
  reader.onChange(resources.customresourcedefinitions, () => wakeups.wake());
  let retryMs = RETRY_MS;
  /** When each definition that waits for its objects is looked at again, by UID. */
  let polls = new Map<string, number>();
  while (!signal.aborted) {
    let isDone = true;
    const earlierPolls = polls;
    polls = new Map();
    for (const definition of [...reader.all(resources.customresourcedefinitions)]) {
      const { uid, name } = definition.metadata;
      const dueMs = earlierPolls.get(uid) ?? 0;
      if (dueMs > clock.monotonicMs()) {
        polls.set(uid, dueMs);
        continue;
      }
      try {
        const isSettled = await reconcile(server, definition, rfc3339(clock.now()));
        if (isSettled) {
          continue;
        }
        const ms = lengthOf(POLL);
        polls.set(uid, clock.monotonicMs() + ms);
        logWaitFromNow(logger, { ...POLL, ms, controller: 'crd-finalizer', key: name });
      } catch (error) {
        if (signal.aborted) {
          return;
        }
        isDone = false;
        logger.warn({ err: error, name: definition.metadata?.name }, 'cannot reconcile a CustomResourceDefinition');
      }
    }
    retryMs = isDone ? RETRY_MS : Math.min(retryMs * 2, RETRY_MS_MAX);
    const untilPollMs = Math.max(0, Math.min(...polls.values()) - clock.monotonicMs());
    await wakeups.next(Math.min(isDone ? EVERY_MS : retryMs, untilPollMs), signal);
  }
}

/** Names that a CRD already holds cannot conflict. */
function needsNames({ spec, status }: Crd): boolean {
  return !jsonEqual(spec.names, status?.acceptedNames);
}

/** The CRDs with whose names this one's may conflict. */
function othersOfGroup({ registry }: ControllerContext, { metadata, spec }: Crd): readonly Crd[] {
  const all = [...registry.reader.all(resources.customresourcedefinitions)];
  return all.filter((other) => other.spec.group === spec.group && other.metadata.name !== metadata?.name);
}

/** @returns false if the CRD needs another pass */
async function reconcile(server: ControllerContext, definition: Crd, now: string): Promise<boolean> {
  const { deletionTimestamp, finalizers = [] } = definition.metadata ?? {};
  if (deletionTimestamp !== undefined) {
    return finalizers.includes(CLEANUP_FINALIZER) ? finalize(server, definition, now) : true;
  }
  const others = needsNames(definition) ? othersOfGroup(server, definition) : [];
  if (nextCrdStatus(definition, others, now) !== undefined) {
    await updateCrd(server, definition, (current) => {
      const status = nextCrdStatus(current, othersOfGroup(server, current), now);
      return status === undefined ? undefined : { ...current, status };
    });
    // The next CRD of the group must see the names that this one has taken.
    await server.registry.objects.fresh();
  }
  return true;
}

async function finalize(server: ControllerContext, definition: Crd, now: string): Promise<boolean> {
  const { spec, status } = definition;
  if (status?.conditions?.some(({ reason }) => reason === 'InstanceDeletionPending') === true) {
    await updateCrd(server, definition, (current) => withCondition(current, deletionInProgress, now));
  }
  let condition: CrdCondition;
  if (server.kinds.isBuiltIn({ group: spec.group, resource: spec.names.plural })) {
    condition = notTerminating('OverlappingBuiltInResource', 'instances overlap with built-in resources in storage');
  } else if (!isCrdConditionTrue(definition, 'Established')) {
    condition = notTerminating('NeverEstablished', 'resource was never established');
  } else {
    await server.registry.objects.fresh();
    await server.customKinds.settled();
    const storedKind = server.customKinds.storedKindOf(definition.metadata?.name ?? '');
    const failure = storedKind === undefined ? undefined : await removeAll(server, storedKind);
    condition = failure ?? notTerminating('InstanceDeletionCompleted', 'removed all instances');
    if (failure === undefined && storedKind !== undefined && storedKind.cache.count > 0) {
      return false;
    }
  }
  await updateCrd(server, definition, (current) => {
    const next = withCondition(current, condition, now);
    return condition.status === 'True' ? next : withoutFinalizer(next);
  });
  return condition.status === 'False';
}

const deletionInProgress: CrdCondition = {
  type: 'Terminating',
  status: 'True',
  reason: 'InstanceDeletionInProgress',
  message: 'CustomResource deletion is in progress',
};

function withCondition(definition: Crd, condition: CrdCondition, now: string): Crd {
  const conditions = withCrdCondition(definition.status?.conditions ?? [], condition, now);
  return { ...definition, status: { ...definition.status, conditions } };
}

function notTerminating(reason: string, message: string): CrdCondition {
  return { type: 'Terminating', status: 'False', reason, message };
}

/** Returns a condition on failure. Objects with finalizers may remain after success. */
async function removeAll({ registry }: ControllerContext, storedKind: StoredKind): Promise<CrdCondition | undefined> {
  const unreadable = storedKind.cache.unreadable.find();
  if (unreadable !== undefined) {
    return deletionFailed(`could not list instances: ${unreadableError(unreadable, 'list').message}`);
  }
  const remaining = [...storedKind.cache.entries()].filter(
    (entry) => entry.object().metadata?.deletionTimestamp === undefined,
  );
  const problems = new Set<string>();
  await forEachConcurrently(remaining.toReversed(), async (entry) => {
    try {
      await removeObject({ registry, storedKind }, entry.namespace, entry.name, { dryRun: false });
    } catch (error) {
      if (!(error instanceof StatusError)) {
        throw error;
      }
      if (!isNotFound(error)) {
        problems.add(error.message);
      }
    }
  });
  if (problems.size === 0) {
    return undefined;
  }
  return deletionFailed(`could not issue all deletes: ${aggregated([...problems])}`);
}

function deletionFailed(message: string): CrdCondition {
  return { type: 'Terminating', status: 'True', reason: 'InstanceDeletionFailed', message };
}

function withoutFinalizer(definition: Crd): Crd {
  const { finalizers = [], ...metadata } = definition.metadata ?? {};
  const kept = finalizers.filter((finalizer) => finalizer !== CLEANUP_FINALIZER);
  return { ...definition, metadata: kept.length === 0 ? metadata : { ...metadata, finalizers: kept } };
}

function updateCrd(
  server: ControllerContext,
  { metadata }: Crd,
  next: (current: Crd) => Crd | undefined,
): Promise<void> {
  const crds = resources.customresourcedefinitions;
  return changeIfPresent(server, crds, metadata?.name ?? '', (current) => {
    // The CRD may have been deleted and recreated.
    const changed = current.metadata?.uid === metadata?.uid ? next(current) : undefined;
    return changed !== undefined && isFinished(changed) ? 'remove' : changed;
  });
}
