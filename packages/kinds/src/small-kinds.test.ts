// Kinds with few rules: PriorityClass, RuntimeClass, Lease, and those whose features are not implemented.
import type { Lease, LeaseCandidate, PriorityClass, RuntimeClass, StorageVersionMigration } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { clusterTrustBundleStrategy } from './certificates/trust-bundle.ts';
import { leaseCandidateStrategy, leaseStrategy } from './coordination/lease.ts';
import { runtimeClassStrategy } from './node/runtime-class.ts';
import { priorityClassStrategy, systemPriorityClasses } from './scheduling/priority-class.ts';
import { storageVersionMigrationStrategy } from './storageversion/strategy.ts';
import { createErrors, received, row, updateErrors } from './testing/validation-cases.ts';

const metadata = { name: 'x' };

describe('a PriorityClass', () => {
  const priorityClass = (value: number, name = 'high'): PriorityClass => ({
    apiVersion: 'scheduling.k8s.io/v1',
    kind: 'PriorityClass',
    metadata: { name },
    value,
  });

  it('with the system prefix must be a built-in one', () => {
    for (const known of systemPriorityClasses) {
      expect(createErrors(priorityClassStrategy, known)).toEqual([]);
    }
    const reserved =
      "metadata.name: Forbidden: priority class names with 'system-' prefix are reserved for system use only.";
    expect(createErrors(priorityClassStrategy, priorityClass(1, 'system-x'))).toEqual([
      `${reserved} error: system-x is not a known system priority class`,
    ]);
    expect(createErrors(priorityClassStrategy, priorityClass(1, 'system-node-critical'))).toEqual([
      `${reserved} error: value of system-node-critical PriorityClass must be 2000001000`,
    ]);
  });

  it('of users is below the system’s, and has an immutable value', () => {
    expect(createErrors(priorityClassStrategy, priorityClass(1_000_000_000))).toEqual([]);
    expect(createErrors(priorityClassStrategy, priorityClass(1_000_000_001))).toEqual([
      'value: Forbidden: maximum allowed value of a user defined priority is 1000000000',
    ]);
    expect(updateErrors(priorityClassStrategy, received(priorityClass(1)), priorityClass(2))).toEqual([
      'value: Forbidden: may not be changed in an update.',
    ]);
    expect(row(priorityClassStrategy, received(priorityClass(7)))).toMatchObject({
      Value: 7,
      'Global-Default': false,
      PreemptionPolicy: 'PreemptLowerPriority',
    });
  });
});

it('a RuntimeClass has an immutable handler', () => {
  const runtimeClass: RuntimeClass = { apiVersion: 'node.k8s.io/v1', kind: 'RuntimeClass', metadata, handler: 'runc' };
  expect(createErrors(runtimeClassStrategy, runtimeClass)).toEqual([]);
  expect(createErrors(runtimeClassStrategy, { ...runtimeClass, handler: 'a.b' })).toEqual([
    'handler: Invalid value: "a.b": must not contain dots',
  ]);
  expect(updateErrors(runtimeClassStrategy, runtimeClass, { ...runtimeClass, handler: 'kata' })).toEqual([
    'handler: Invalid value: null: field is immutable',
  ]);
  expect(row(runtimeClassStrategy, runtimeClass)).toMatchObject({ Handler: 'runc' });
});

describe('a Lease', () => {
  const lease = (spec: Lease['spec']): Lease => ({
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata,
    ...(spec === undefined ? {} : { spec }),
  });

  it('needs a positive duration', () => {
    expect(createErrors(leaseStrategy, lease({ holderIdentity: 'me', leaseDurationSeconds: 15 }))).toEqual([]);
    expect(createErrors(leaseStrategy, lease({ leaseDurationSeconds: 0, leaseTransitions: -1 }))).toEqual([
      'spec.leaseDurationSeconds: Invalid value: 0: must be greater than 0',
      'spec.leaseTransitions: Invalid value: -1: must be greater than or equal to 0',
    ]);
    expect(row(leaseStrategy, lease({ holderIdentity: 'me' }))).toMatchObject({ Holder: 'me' });
  });

  it('has candidates', () => {
    const candidate: LeaseCandidate = {
      apiVersion: 'coordination.k8s.io/v1beta1',
      kind: 'LeaseCandidate',
      metadata,
      spec: { leaseName: 'l', binaryVersion: '', strategy: 'OldestEmulationVersion' },
    };
    expect(createErrors(leaseCandidateStrategy, candidate)).toEqual([
      'spec.binaryVersion: Required value',
      "spec.emulationVersion: Required value: must be specified when `strategy` is 'OldestEmulationVersion'",
    ]);
    expect(row(leaseCandidateStrategy, candidate)).toMatchObject({ LeaseName: 'l' });
    const older =
      'spec.binaryVersion: Invalid value: "1.35.0-rc.2": must be greater than or equal to `emulationVersion`';
    for (const [emulationVersion, expectedErrors] of [
      ['1.35.0-rc.2+build', []],
      ['1.35.0-beta.10', []],
      ['1.35.0-rc.10', [older]],
      ['1.35.0-rc.x', [older]],
      ['1.35.0-rc.2.1', [older]],
      ['1.35.0', [older]],
      ['1.34.9', []],
    ] as const) {
      const spec = {
        leaseName: 'l',
        binaryVersion: '1.35.0-rc.2',
        emulationVersion,
        strategy: 'OldestEmulationVersion',
      };
      expect(createErrors(leaseCandidateStrategy, { ...candidate, spec })).toEqual(expectedErrors);
    }
  });
});

it('a trust bundle of a signer is named after it', () => {
  expect(clusterTrustBundleStrategy.validateName?.('a.example:s:one', false)).toEqual([]);
  const bundle = {
    apiVersion: 'certificates.k8s.io/v1beta1',
    kind: 'ClusterTrustBundle',
    metadata,
    spec: { signerName: 'a.example/s', trustBundle: 'pem' },
  };
  expect(createErrors(clusterTrustBundleStrategy, bundle)).toEqual([
    'metadata.name: Invalid value: "x": ClusterTrustBundle for signerName a.example/s must be named with prefix a.example:s:',
    'spec.trustBundle: Invalid value: "<value omitted>": at least one trust anchor must be provided',
  ]);
});

it('a StorageVersionMigration needs a resource', () => {
  const migration: StorageVersionMigration = {
    apiVersion: 'storagemigration.k8s.io/v1alpha1',
    kind: 'StorageVersionMigration',
    metadata,
    spec: { resource: { group: 'apps', version: 'v1', resource: 'deployments' } },
  };
  expect(createErrors(storageVersionMigrationStrategy, migration)).toEqual([]);
  expect(row(storageVersionMigrationStrategy, migration)).toMatchObject({ Resource: 'deployments.apps' });
});
