// Keeps the conditions of CustomResourceDefinitions true, and clears away the objects of those that are being deleted.

import { type CustomResourceDefinition, isNotFound, resources, StatusError } from '@wherry/api';
import type { Clock, Logger } from '@wherry/daemon';
import { rfc3339 } from '@wherry/formats';
import {
  CLEANUP_FINALIZER,
  type CrdCondition,
  isCrdConditionTrue,
  nextCrdStatus,
  withCrdCondition,
} from '@wherry/kinds';
import { removeObject } from '../registry/verbs/delete.ts';
import { isFinished } from '../registry/verbs/update.ts';
import type { ServedKind, StoredKind } from '../resources/served-kind.ts';
import type { ControllerContext } from './context.ts';
import { changeExisting } from './loopback-writes.ts';
import { Wakes } from './wakeups.ts';

const GROUP = 'apiextensions.k8s.io';
const RESOURCE = 'customresourcedefinitions';
/** Definitions change rarely, and each change is told. */
const EVERY_MS = 60_000;
/** While objects are still to go, doubled up to a second. */
const RETRY_MS = 50;
const RETRY_MS_MAX = 1_000;
/** Deletions under way at a time. */
const WORKERS = 16;

export async function keepDefinitions(
  server: ControllerContext,
  clock: Clock,
  logger: Logger,
  signal: AbortSignal,
): Promise<void> {
  const { reader } = server.registry;
  const wakes = new Wakes(clock);
  reader.onChange(resources.customresourcedefinitions, () => wakes.wake());
  let retryMs = RETRY_MS;
  while (!signal.aborted) {
    let isDone = true;
    for (const [definition, others] of byGroup(reader.all(resources.customresourcedefinitions))) {
      try {
        isDone = (await keep(server, definition, others, rfc3339(clock.now()))) && isDone;
      } catch (error) {
        if (signal.aborted) return;
        isDone = false;
        logger.warn({ err: error, name: definition.metadata?.name }, 'upkeep of a custom resource definition failed');
      }
    }
    retryMs = isDone ? RETRY_MS : Math.min(retryMs * 2, RETRY_MS_MAX);
    await wakes.next(isDone ? EVERY_MS : retryMs, signal);
  }
}

/** Each definition with the others that it shares names with. */
function* byGroup(
  all: Iterable<CustomResourceDefinition>,
): Generator<readonly [CustomResourceDefinition, readonly CustomResourceDefinition[]]> {
  const groups = Map.groupBy(all, ({ spec }) => spec.group);
  for (const members of groups.values()) {
    for (const member of members) yield [member, members.filter((other) => other !== member)];
  }
}

/** @returns whether nothing is left to do */
async function keep(
  server: ControllerContext,
  definition: CustomResourceDefinition,
  others: readonly CustomResourceDefinition[],
  now: string,
): Promise<boolean> {
  const { deletionTimestamp, finalizers = [] } = definition.metadata ?? {};
  if (deletionTimestamp !== undefined) {
    return finalizers.includes(CLEANUP_FINALIZER) ? clear(server, definition, now) : true;
  }
  if (nextCrdStatus(definition, others, now) !== undefined) {
    await change(server, definition, (current) => {
      const status = nextCrdStatus(current, others, now);
      return status === undefined ? undefined : { ...current, status };
    });
  }
  return true;
}

async function clear(server: ControllerContext, definition: CustomResourceDefinition, now: string): Promise<boolean> {
  const { spec, status } = definition;
  const resource = status?.acceptedNames?.plural ?? '';
  const storage = spec.versions.find((version) => version.storage)?.name ?? '';
  let condition: CrdCondition;
  if (server.kinds.isBuiltIn({ group: spec.group, resource: spec.names.plural })) {
    condition = ended('OverlappingBuiltInResource', 'instances overlap with built-in resources in storage');
  } else if (!isCrdConditionTrue(definition, 'Established')) {
    condition = ended('NeverEstablished', 'resource was never established');
  } else {
    await server.registry.store.fresh();
    await server.customKinds.settled();
    const stored = storedKind(server, spec.group, resource, storage);
    const failure = stored === undefined ? undefined : await removeAll(server, stored);
    condition = failure ?? ended('InstanceDeletionCompleted', 'removed all instances');
    if (failure === undefined && stored !== undefined && stored.cache.count > 0) return false;
  }
  await change(server, definition, (current) => {
    const conditions = withCrdCondition(current.status?.conditions ?? [], condition, now);
    const next = { ...current, status: { ...current.status, conditions } };
    return condition.status === 'True' ? next : withoutFinalizer(next);
  });
  return condition.status === 'False';
}

function ended(reason: string, message: string): CrdCondition {
  return { type: 'Terminating', status: 'False', reason, message };
}

/** Any served version will do: all have the same objects. */
function storedKind(
  { kinds }: ControllerContext,
  group: string,
  resource: string,
  storage: string,
): StoredKind | undefined {
  const known = kinds.find(group, storage, resource);
  const isOther = ({ resource: one }: ServedKind): boolean => one.group === group && one.resource === resource;
  return (known ?? [...kinds.all()].find(isOther))?.stored;
}

/** Undefined: all are deleted, though some may have to wait for their finalizers. */
async function removeAll({ registry }: ControllerContext, stored: StoredKind): Promise<CrdCondition | undefined> {
  const left = [...stored.cache.entries()].filter((entry) => entry.object().metadata?.deletionTimestamp === undefined);
  const problems = new Set<string>();
  const from = { registry, stored };
  const work = async (): Promise<void> => {
    for (let entry = left.pop(); entry !== undefined; entry = left.pop()) {
      try {
        await removeObject(from, entry.namespace, entry.name, noWishes);
      } catch (error) {
        if (!(error instanceof StatusError)) throw error;
        if (!isNotFound(error)) problems.add(error.message);
      }
    }
  };
  await Promise.all(Array.from({ length: WORKERS }, work));
  if (problems.size === 0) return undefined;
  const texts = [...problems];
  const text = texts.length === 1 ? texts[0] : `[${texts.join(', ')}]`;
  const message = `could not issue all deletes: ${text}`;
  return { type: 'Terminating', status: 'True', reason: 'InstanceDeletionFailed', message };
}

const noWishes = {
  gracePeriodSeconds: undefined,
  propagation: undefined,
  uid: undefined,
  resourceVersion: undefined,
  dryRun: false,
};

function withoutFinalizer(definition: CustomResourceDefinition): CustomResourceDefinition {
  const { finalizers = [], ...metadata } = definition.metadata ?? {};
  const kept = finalizers.filter((finalizer) => finalizer !== CLEANUP_FINALIZER);
  return { ...definition, metadata: kept.length === 0 ? metadata : { ...metadata, finalizers: kept } };
}

async function change(
  { registry, kinds }: ControllerContext,
  { metadata }: CustomResourceDefinition,
  next: (current: CustomResourceDefinition) => CustomResourceDefinition | undefined,
): Promise<void> {
  try {
    await changeExisting(registry, kinds, GROUP, RESOURCE, '', metadata?.name ?? '', (object) => {
      const current = object as CustomResourceDefinition;
      // Another of that name may have taken its place.
      const changed = current.metadata?.uid === metadata?.uid ? next(current) : undefined;
      return changed !== undefined && isFinished(changed, RESOURCE) ? 'remove' : changed;
    });
  } catch (error) {
    if (!isNotFound(error)) throw error;
  }
}
