// Upstream: pkg/controller/deployment/rollback.go.

import type { Deployment, ReplicaSet } from '@wherry/api';
import type { PlannedEvent } from '../../status/events.ts';
import { isInherited, ROLLBACK_TO, revisionOf } from './annotations.ts';
import { byRevision, sameTemplate, withoutHash } from './replica-sets.ts';

export interface Rollback {
  /** The Deployment to store: without the rollback annotation, and with the old template if it was found. */
  readonly deployment: Deployment;
  readonly event: PlannedEvent;
}

/** Handles the legacy rollback annotation; undefined if the Deployment has none. */
export function planRollback(deployment: Deployment, replicaSets: readonly ReplicaSet[]): Rollback | undefined {
  const { [ROLLBACK_TO]: requested, ...annotations } = deployment.metadata?.annotations ?? {};
  if (requested === undefined || !/^\d+$/.test(requested)) {
    return undefined;
  }
  const cleared: Deployment = { ...deployment, metadata: { ...deployment.metadata, annotations } };
  const refuse = (reason: string, message: string): Rollback => ({
    deployment: cleared,
    event: { type: 'Warning', reason, message },
  });
  const sorted = [...replicaSets].sort(byRevision);
  const isLast = BigInt(requested) === 0n;
  const target = isLast ? sorted.at(-2) : sorted.find((replicaSet) => revisionOf(replicaSet) === BigInt(requested));
  const missing = isLast ? 'Unable to find last revision.' : 'Unable to find the revision to rollback to.';
  if (target?.spec === undefined) {
    return refuse('DeploymentRollbackRevisionNotFound', missing);
  }
  const name = deployment.metadata?.name;
  if (deployment.spec === undefined || sameTemplate(target.spec.template, deployment.spec.template)) {
    const message = `The rollback revision contains the same template as current deployment "${name}"`;
    return refuse('DeploymentRollbackTemplateUnchanged', message);
  }
  // Restore the revision's annotations too, except those that this controller maintains.
  const kept = Object.entries(annotations).filter(([key]) => !isInherited(key));
  const old = Object.entries(target.metadata?.annotations ?? {}).filter(([key]) => isInherited(key));
  const template = withoutHash(target.spec.template) ?? deployment.spec.template;
  return {
    deployment: {
      ...cleared,
      metadata: { ...cleared.metadata, annotations: Object.fromEntries([...kept, ...old]) },
      spec: { ...deployment.spec, template },
    },
    event: {
      type: 'Normal',
      reason: 'DeploymentRollback',
      message: `Rolled back deployment "${name}" to revision ${revisionOf(target)}`,
    },
  };
}
