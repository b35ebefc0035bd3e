// What the cluster's mitigations change for the lab's steps and checks.
import { isMitigated, mitigationNames } from '@wherry/daemon';
import type { ClusterFailures } from '../experiments/experiment.ts';

/** `wherry store snapshot restore` bumps the revision by this much by default. */
const MITIGATED_BUMP_REVISIONS = 1_000_000_000;

/**
 * Each of these mitigations removes one cause of 410 for a watcher that reads its events: a restart, a lost quorum, a
 * short history.
 */
const historyMitigations = ['history-at-start', 'cache-without-quorum', 'patient-watchers'] as const;

export interface RunRules {
  /** The value of `{{etcdbump}}`. etcd's tools have 0 as their default. */
  readonly revisionBump: number;
  /** Whether the API servers have the history for every watch that the lab resumes. */
  readonly keepsHistory: boolean;
}

export function runRulesOf({ failures = 'upstream', mitigations = [] }: ClusterFailures): RunRules {
  const cluster = {
    mitigations: new Set(mitigationNames.filter((name) => failures === 'mitigated' || mitigations.includes(name))),
  };
  return {
    revisionBump: isMitigated(cluster, 'bump-revision') ? MITIGATED_BUMP_REVISIONS : 0,
    keepsHistory: historyMitigations.every((name) => isMitigated(cluster, name)),
  };
}
