// Generated from the source of Kubernetes v1.37.3 by `npm run generate`. Do not edit.
import type * as metaV1 from './meta-v1.ts';

export interface StorageVersionMigration {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: metaV1.ObjectMeta;
  readonly spec?: StorageVersionMigrationSpec;
  readonly status?: StorageVersionMigrationStatus;
}

export interface StorageVersionMigrationList {
  readonly apiVersion?: string;
  readonly items: readonly StorageVersionMigration[];
  readonly kind?: string;
  readonly metadata?: metaV1.ListMeta;
}

export interface StorageVersionMigrationSpec {
  readonly resource: { readonly group: string; readonly resource: string };
}

export interface StorageVersionMigrationStatus {
  readonly conditions?: readonly metaV1.Condition[];
  readonly resourceVersion?: string;
}
