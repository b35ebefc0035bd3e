// Counters in the status of what keeps a number of pods: none is negative, and a part is no larger than its whole.
import { checkNonNegative } from './common.ts';
import { type Findings, invalid } from './errors.ts';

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

interface Shape {
  /** All that is counted, in the order in which upstream looks at it. */
  readonly counters: readonly (keyof ReplicaCounts)[];
  /** What is counted in `replicas` too. */
  readonly parts: readonly (keyof ReplicaCounts)[];
  /** How the last message calls the whole of `availableReplicas`. */
  readonly ready: string;
}

const ofSet = ['fullyLabeledReplicas', 'readyReplicas', 'availableReplicas'] as const;
const ofDeployment = ['updatedReplicas', 'readyReplicas', 'availableReplicas'] as const;
const ofStatefulSet = ['readyReplicas', 'currentReplicas', 'updatedReplicas', 'availableReplicas'] as const;

const shapes = {
  Deployment: {
    counters: [
      'observedGeneration',
      'replicas',
      ...ofDeployment,
      'unavailableReplicas',
      'terminatingReplicas',
      'collisionCount',
    ],
    parts: ofDeployment,
    ready: 'readyReplicas',
  },
  ReplicaSet: {
    counters: ['replicas', ...ofSet, 'observedGeneration', 'terminatingReplicas'],
    parts: ofSet,
    ready: 'readyReplicas',
  },
  StatefulSet: {
    counters: ['replicas', ...ofStatefulSet, 'observedGeneration', 'collisionCount'],
    parts: ofStatefulSet,
    ready: 'status.readyReplicas',
  },
} as const satisfies Readonly<Record<string, Shape>>;

/** @param kind a ReplicationController counts as a ReplicaSet does */
export function checkReplicaCounts(findings: Findings, status: ReplicaCounts, kind: keyof typeof shapes): void {
  const { counters, parts, ready }: Shape = shapes[kind];
  for (const counter of counters) checkNonNegative(findings, status[counter], `status.${counter}`);
  const replicas = status.replicas ?? 0;
  for (const part of parts) {
    const value = status[part] ?? 0;
    if (value > replicas) findings.push(invalid(`status.${part}`, value, 'cannot be greater than status.replicas'));
  }
  const available = status.availableReplicas ?? 0;
  if (available > (status.readyReplicas ?? 0)) {
    findings.push(invalid('status.availableReplicas', available, `cannot be greater than ${ready}`));
  }
}
