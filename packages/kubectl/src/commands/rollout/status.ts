// Upstream: k8s.io/kubectl/pkg/polymorphichelpers/rollout_status.go.
import { type DaemonSet, type Deployment, getCondition, type StatefulSet } from '@wherry/api';
import { CommandError } from '../../errors/command-error.ts';

export interface RolloutStatus {
  /** The message is the one that kubectl prints. */
  readonly message: string;
  readonly complete: boolean;
}

const pending = (message: string): RolloutStatus => ({ message, complete: false });
const complete = (message: string): RolloutStatus => ({ message, complete: true });

/** @throws CommandError if the rollout has failed, or the kind has no rollouts */
export function rolloutStatus(kind: string, object: Deployment & DaemonSet & StatefulSet): RolloutStatus {
  switch (kind) {
    case 'Deployment':
      return deploymentStatus(object);
    case 'DaemonSet':
      return daemonSetStatus(object);
    case 'StatefulSet':
      return statefulSetStatus(object);
    default:
      throw new CommandError(`no status viewer has been implemented for ${kind}`);
  }
}

function deploymentStatus({ metadata, spec, status }: Deployment): RolloutStatus {
  const name = metadata?.name ?? '';
  if ((metadata?.generation ?? 0) > (status?.observedGeneration ?? 0)) {
    return pending('Waiting for deployment spec update to be observed...');
  }
  if (getCondition(status?.conditions, 'Progressing')?.reason === 'ProgressDeadlineExceeded') {
    throw new CommandError(`deployment "${name}" exceeded its progress deadline`);
  }
  const desired = spec?.replicas ?? 1;
  const { updatedReplicas = 0, replicas = 0, availableReplicas = 0 } = status ?? {};
  const waiting = (detail: string) => pending(`Waiting for deployment "${name}" rollout to finish: ${detail}...`);
  if (updatedReplicas < desired) {
    return waiting(`${updatedReplicas} out of ${desired} new replicas have been updated`);
  }
  if (replicas > updatedReplicas) {
    return waiting(`${replicas - updatedReplicas} old replicas are pending termination`);
  }
  if (availableReplicas < updatedReplicas) {
    return waiting(`${availableReplicas} of ${updatedReplicas} updated replicas are available`);
  }
  return complete(`deployment "${name}" successfully rolled out`);
}

function daemonSetStatus({ metadata, spec, status }: DaemonSet): RolloutStatus {
  const name = metadata?.name ?? '';
  if (spec?.updateStrategy?.type !== 'RollingUpdate') {
    throw new CommandError('rollout status is only available for RollingUpdate strategy type');
  }
  if ((metadata?.generation ?? 0) > (status?.observedGeneration ?? 0)) {
    return pending('Waiting for daemon set spec update to be observed...');
  }
  const { updatedNumberScheduled = 0, desiredNumberScheduled = 0, numberAvailable = 0 } = status ?? {};
  const waiting = (detail: string) => pending(`Waiting for daemon set "${name}" rollout to finish: ${detail}...`);
  if (updatedNumberScheduled < desiredNumberScheduled) {
    return waiting(`${updatedNumberScheduled} out of ${desiredNumberScheduled} new pods have been updated`);
  }
  if (numberAvailable < desiredNumberScheduled) {
    return waiting(`${numberAvailable} of ${desiredNumberScheduled} updated pods are available`);
  }
  return complete(`daemon set "${name}" successfully rolled out`);
}

function statefulSetStatus({ metadata, spec, status }: StatefulSet): RolloutStatus {
  if (spec?.updateStrategy?.type !== 'RollingUpdate') {
    throw new CommandError('rollout status is only available for RollingUpdate strategy type');
  }
  if ((metadata?.generation ?? 0) > (status?.observedGeneration ?? 0)) {
    return pending('Waiting for statefulset spec update to be observed...');
  }
  const desired = spec?.replicas ?? 1;
  const {
    readyReplicas = 0,
    updatedReplicas = 0,
    updateRevision = '',
    currentRevision = '',
    currentReplicas = 0,
  } = status ?? {};
  if (readyReplicas < desired) {
    return pending(`Waiting for ${desired - readyReplicas} pods to be ready...`);
  }
  const partition = spec?.updateStrategy?.rollingUpdate?.partition;
  if (partition !== undefined) {
    if (updatedReplicas >= desired - partition) {
      return complete(`partitioned roll out complete: ${updatedReplicas} new pods have been updated...`);
    }
    return pending(
      `Waiting for partitioned roll out to finish: ${updatedReplicas} out of ${desired - partition} new pods have been updated...`,
    );
  }
  if (updateRevision !== currentRevision) {
    return pending(
      `waiting for statefulset rolling update to complete ${updatedReplicas} pods at revision ${updateRevision}...`,
    );
  }
  const message = `statefulset rolling update complete ${currentReplicas} pods at revision ${currentRevision}...`;
  return complete(metadata?.name === undefined ? '' : message);
}
