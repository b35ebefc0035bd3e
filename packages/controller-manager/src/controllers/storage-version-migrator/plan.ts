// The order and the conditions of StorageVersionMigrations.
// Upstream: pkg/controller/storageversionmigrator/migrationrunner.go and util.go.
import {
  type CustomResourceDefinition,
  type CustomResourceDefinitionStatus,
  getCondition,
  isConditionTrue,
  qualified,
  type StorageVersionMigration,
  type Stored,
  setCondition,
} from '@wherry/api';
import { byBytes } from '@wherry/formats';

export type Migration = Stored<StorageVersionMigration>;

export interface MigrationStep {
  readonly kind: 'begin' | 'note revision' | 'rewrite' | 'end';
  readonly migration: Migration;
}

/** Returns a name such as `secrets` or `widgets.example.com`, which is also the name of a CRD. */
export function resourceOf({ spec }: Migration): string {
  return qualified({ group: spec?.resource.group ?? '', resource: spec?.resource.resource ?? '' });
}

/** Only one migration of a resource runs at a time, and the oldest is next. */
export function nextStep(migrations: readonly Migration[]): MigrationStep | undefined {
  const has = ({ status }: Migration, type: string): boolean => isConditionTrue(status?.conditions, type);
  const hasOutcome = (migration: Migration): boolean => has(migration, 'Succeeded') || has(migration, 'Failed');
  const running = migrations.find((migration) => has(migration, 'Running'));
  if (running !== undefined) {
    const kind = running.status?.resourceVersion ? 'rewrite' : 'note revision';
    return { kind: hasOutcome(running) ? 'end' : kind, migration: running };
  }
  const order = ({ metadata }: Migration): string => `${metadata.creationTimestamp} ${metadata.name}`;
  const [oldest] = migrations.filter((each) => !hasOutcome(each)).sort((a, b) => byBytes(order(a), order(b)));
  return oldest && { kind: 'begin', migration: oldest };
}

export interface Progress {
  readonly leftCount: number;
  readonly totalCount: number;
}

const reasons = {
  Running: 'MigrationRunning',
  Succeeded: 'StorageVersionMigrationSucceeded',
  Failed: 'StorageVersionMigrationFailed',
} as const;

export function withStage(migration: Migration, type: keyof typeof reasons, message: string, now: string): Migration {
  const condition = { type, status: 'True', reason: reasons[type], message, lastTransitionTime: now };
  return {
    ...migration,
    status: { ...migration.status, conditions: setCondition(migration.status?.conditions, condition) },
  };
}

export function ended(migration: Migration, now: string): Migration {
  const condition = {
    type: 'Running',
    status: 'False',
    reason: 'MigrationCompleted',
    message: 'Migration completed',
    lastTransitionTime: now,
  };
  return {
    ...migration,
    status: { ...migration.status, conditions: setCondition(migration.status?.conditions, condition) },
  };
}

export function runningMessage({ leftCount, totalCount }: Progress = { leftCount: 0, totalCount: 0 }): string {
  if (totalCount === 0) {
    return 'The migration is running';
  }
  return leftCount > 0
    ? `The migration is running, ${leftCount}/${totalCount} objects not yet migrated`
    : `The migration is running, ${totalCount} objects verified migrated`;
}

/** What the status of the migrated resource's CRD gets when the migration begins or ends. */
export function definitionStatus(
  { metadata, spec, status }: CustomResourceDefinition,
  { kind, migration }: MigrationStep,
  now: string,
): CustomResourceDefinitionStatus {
  const conditions = (value: string, reason: string, message: string) => [
    {
      type: 'StorageMigrating',
      status: value,
      reason,
      message,
      lastTransitionTime: now,
      observedGeneration: metadata?.generation ?? 0,
    },
  ];
  if (kind === 'begin') {
    return { conditions: conditions('True', 'MigrationRunning', `Migration ${migration.metadata.name} is running`) };
  }
  // Upstream shortens `storedVersions` after a failure too. That would let a version go in which objects are still stored.
  if (!isConditionTrue(migration.status?.conditions, 'Succeeded')) {
    return { conditions: conditions('False', 'MigrationFailed', 'The migration has failed') };
  }
  const succeeded = (rest: string) => conditions('False', 'MigrationSucceeded', `The migration has succeeded ${rest}`);
  // A change of the CRD during the migration may have changed its storage version.
  if (getCondition(status?.conditions, 'StorageMigrating')?.observedGeneration !== metadata?.generation) {
    return { conditions: succeeded('but the stored versions have not been updated due to a generation mismatch') };
  }
  return {
    conditions: succeeded('and the stored versions have been updated'),
    storedVersions: spec.versions.filter(({ storage }) => storage).map(({ name }) => name),
  };
}
