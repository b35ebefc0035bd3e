// Replica counts in a workload's status: none is negative, and no subset exceeds `replicas`.
// Upstream: pkg/apis/apps/validation/validation.go, ValidateDeploymentStatus, ValidateReplicaSetStatus,
// ValidateStatefulSetStatus.

import { type ErrorList, invalid } from './errors.ts';
import { validateNonNegative } from './fields.ts';

export interface ReplicaCounts {
  readonly replicas?: number;
  readonly fullyLabeledReplicas?: number;
  readonly updatedReplicas?: number;
  readonly currentReplicas?: number;
  readonly readyReplicas?: number;
  readonly availableReplicas?: number;
  readonly unavailableReplicas?: number;
  readonly terminatingReplicas?: number;
  readonly observedGeneration?: number;
  readonly collisionCount?: number;
}

interface StatusFields {
  /** All counters, in the order in which upstream validates them. */
  readonly counters: readonly (keyof ReplicaCounts)[];
  /** The counters that are subsets of `replicas`. */
  readonly subsets: readonly (keyof ReplicaCounts)[];
  /** How the error about `availableReplicas` names the `readyReplicas` field. */
  readonly ready: string;
}

const replicaSetSubsets = ['fullyLabeledReplicas', 'readyReplicas', 'availableReplicas'] as const;
const deploymentSubsets = ['updatedReplicas', 'readyReplicas', 'availableReplicas'] as const;
const statefulSetSubsets = ['readyReplicas', 'currentReplicas', 'updatedReplicas', 'availableReplicas'] as const;

const statusFields = {
  Deployment: {
    counters: [
      'observedGeneration',
      'replicas',
      ...deploymentSubsets,
      'unavailableReplicas',
      'terminatingReplicas',
      'collisionCount',
    ],
    subsets: deploymentSubsets,
    ready: 'readyReplicas',
  },
  ReplicaSet: {
    counters: ['replicas', ...replicaSetSubsets, 'observedGeneration', 'terminatingReplicas'],
    subsets: replicaSetSubsets,
    ready: 'readyReplicas',
  },
  StatefulSet: {
    counters: ['replicas', ...statefulSetSubsets, 'observedGeneration', 'collisionCount'],
    subsets: statefulSetSubsets,
    ready: 'status.readyReplicas',
  },
} as const satisfies Readonly<Record<string, StatusFields>>;

/** @param kind 'ReplicaSet' for a ReplicationController too */
export function validateReplicaCounts(errors: ErrorList, status: ReplicaCounts, kind: keyof typeof statusFields): void {
  const { counters, subsets, ready }: StatusFields = statusFields[kind];
  for (const counter of counters) {
    validateNonNegative(errors, status[counter], `status.${counter}`);
  }
  const replicas = status.replicas ?? 0;
  for (const subset of subsets) {
    const value = status[subset] ?? 0;
    if (value > replicas) {
      errors.push(invalid(`status.${subset}`, value, 'cannot be greater than status.replicas'));
    }
  }
  const available = status.availableReplicas ?? 0;
  if (available > (status.readyReplicas ?? 0)) {
    errors.push(invalid('status.availableReplicas', available, `cannot be greater than ${ready}`));
  }
}
