// Has the API server write each object of a resource again, in today's storage version and with today's encryption key.
// An empty patch does that. An object that was written after the migration began needs none.
// Upstream: pkg/controller/storageversionmigrator, whose three controllers are the steps here.
import {
  groupVersion,
  ignoreErrors,
  isConflict,
  isNotFound,
  type ObjectMeta,
  type Resource,
  resources,
  statusErrorOf,
} from '@wherry/api';
import { messageOf, parseApiTime, pick, rfc3339, withoutUndefined } from '@wherry/formats';
import type { ControllerContext } from '../../runtime/context.ts';
import { discover } from '../../runtime/discovery.ts';
import type { Sync } from '../../runtime/sync.ts';
import {
  definitionStatus,
  ended,
  type Migration,
  type MigrationStep,
  nextStep,
  resourceOf,
  runningMessage,
  withStage,
} from './plan.ts';

const NEEDED_VERBS = ['update', 'patch', 'list'];
/** How long a migration waits for its resource to be served. */
const DISCOVERY_MS_MAX = 60_000;
const PAGE_SIZE = 500;

/** A key is a resource with its group. */
export function startStorageVersionMigrator(context: ControllerContext): void {
  const { caches, clock, controller } = context;
  const migrations = caches.of(resources.storageversionmigrations);
  controller.watch(migrations, ({ object }) => [resourceOf(object)]);
  controller.run([migrations], async (key, sync) => {
    const step = nextStep(migrations.list().filter((each) => resourceOf(each) === key));
    if (step === undefined) {
      return undefined;
    }
    const { kind, migration } = step;
    const now = (): string => rfc3339(clock.now());
    if (kind === 'begin' || kind === 'end') {
      await markDefinition(step, sync, now());
      await writeStatus(
        kind === 'end' ? ended(migration, now()) : withStage(migration, 'Running', runningMessage(), now()),
        sync,
      );
    } else {
      await writeStatus(await migrate(step, sync, now), sync);
    }
    sync.logPlan([migration], `the next step of the migration is to ${kind}`);
    return undefined;
  });
}

async function writeStatus(migration: Migration, sync: Sync): Promise<void> {
  await sync.updateStatus(resources.storageversionmigrations, migration);
}

async function markDefinition(step: MigrationStep, { context: { client }, signal }: Sync, now: string): Promise<void> {
  const resource = resources.customresourcedefinitions;
  const definition = await client.get(resource, resourceOf(step.migration), { signal }).catch(ignoreErrors(isNotFound));
  if (definition !== undefined) {
    const config = {
      apiVersion: groupVersion(resource),
      kind: resource.kind,
      metadata: pick(definition.metadata, 'name', 'resourceVersion'),
      status: definitionStatus(definition, step, now),
    };
    await client.apply(resource, config, {
      subresource: 'status',
      fieldManager: 'migration-runner-controller',
      force: true,
      signal,
    });
  }
}

/** @returns the migration with its next status */
async function migrate({ kind, migration }: MigrationStep, sync: Sync, now: () => string): Promise<Migration> {
  const { client, clock } = sync.context;
  const { signal } = sync;
  const { group = '', resource: plural } = migration.spec?.resource ?? {};
  const resource = (await discover(client, signal)).resources.find(
    (each) => each.group === group && each.resource === plural,
  );
  if (resource === undefined) {
    if (clock.now() < (parseApiTime(migration.metadata.creationTimestamp) ?? 0) + DISCOVERY_MS_MAX) {
      throw new Error('resource does not exist in our rest mapper, requeuing to attempt again');
    }
    return withStage(migration, 'Failed', 'resource does not exist in discovery', now());
  }
  if (!NEEDED_VERBS.every((verb) => resource.verbs.includes(verb))) {
    const name = `${group}/${resource.version}, Resource=${plural}`;
    return withStage(
      migration,
      'Failed',
      `resource "${name}" does not support discovery operations: [${NEEDED_VERBS.join(' ')}]`,
      now(),
    );
  }
  if (kind === 'rewrite') {
    return rewrite(migration, resource, sync, now);
  }
  const { metadata } = await client.list(resource, { limit: 1, signal });
  return { ...migration, status: { ...migration.status, resourceVersion: metadata?.resourceVersion ?? '' } };
}

async function rewrite(migration: Migration, resource: Resource, sync: Sync, now: () => string): Promise<Migration> {
  const { context, signal } = sync;
  const all = await listMetadata(resource, sync);
  const beganAt = BigInt(migration.status?.resourceVersion ?? 0);
  const due = all.filter(({ resourceVersion = '0' }) => BigInt(resourceVersion) <= beganAt);
  const withProgress = (leftCount: number, more = ''): Migration =>
    withStage(migration, 'Running', runningMessage({ leftCount, totalCount: all.length }) + more, now());
  for (const [index, { name = '', namespace, resourceVersion }] of due.entries()) {
    try {
      // After a conflict, another client has written the object.
      await context.client
        .patch(resource, name, { metadata: { resourceVersion } }, { ...withoutUndefined({ namespace }), signal })
        .catch(ignoreErrors(isConflict, isNotFound));
    } catch (error) {
      const leftCount = due.length - index;
      if (!isTransient(error)) {
        const message = `${leftCount}/${all.length} not yet migrated. migration encountered unhandled error: ${messageOf(error)}`;
        return withStage(withProgress(leftCount), 'Failed', message, now());
      }
      const waiting = withProgress(leftCount, `; transient error: ${messageOf(error)}`);
      if (waiting.status?.conditions !== migration.status?.conditions) {
        await writeStatus(waiting, sync);
      }
      throw error;
    }
  }
  return withStage(withProgress(0), 'Succeeded', 'Migration completed', now());
}

async function listMetadata(resource: Resource, { context, signal }: Sync): Promise<readonly ObjectMeta[]> {
  const found: ObjectMeta[] = [];
  let token: string | undefined;
  do {
    const options = { limit: PAGE_SIZE, ...withoutUndefined({ continue: token }), signal, skipsManagedFields: true };
    const page = await context.client.listEach(resource, options, ({ metadata }) => {
      found.push(pick(metadata, 'name', 'namespace', 'resourceVersion'));
    });
    token = page?.continue || undefined;
  } while (token !== undefined);
  return found;
}

/** A lost connection, or an answer that asks for another attempt. */
function isTransient(error: unknown): boolean {
  const code = statusErrorOf(error)?.code;
  return code === undefined || [429, 500, 503, 504].includes(code);
}
