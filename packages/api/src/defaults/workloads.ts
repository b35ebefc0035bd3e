// Defaults of workloads and autoscalers.
// Upstream: pkg/apis/apps/v1/defaults.go, pkg/apis/batch/v1/defaults.go, pkg/apis/autoscaling/v2/defaults.go.

import type {
  CronJob,
  DaemonSet,
  Deployment,
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerV1,
  HPAScalingPolicy,
  HPAScalingRules,
  Job,
  ReplicaSet,
  StatefulSet,
} from '../generated/types.ts';
import { wasSent } from '../schema/sent-empty.ts';
import type { Draft } from './draft.ts';
import { defaultTemplate } from './pod.ts';
import { defaultClaimSpec } from './volumes.ts';

const INT32_MAX = 2 ** 31 - 1;

export function defaultDeployment({ spec }: Draft<Deployment>): void {
  if (spec === undefined) {
    return;
  }
  spec.replicas ??= 1;
  spec.strategy ??= {};
  spec.strategy.type ||= 'RollingUpdate';
  if (spec.strategy.type === 'RollingUpdate') {
    spec.strategy.rollingUpdate ??= {};
    spec.strategy.rollingUpdate.maxUnavailable ??= '25%';
    spec.strategy.rollingUpdate.maxSurge ??= '25%';
  }
  spec.revisionHistoryLimit ??= 10;
  spec.progressDeadlineSeconds ??= 600;
  defaultTemplate(spec.template);
}

export function defaultReplicaSet({ spec }: Draft<ReplicaSet>): void {
  if (spec === undefined) {
    return;
  }
  spec.replicas ??= 1;
  defaultTemplate(spec.template);
}

export function defaultDaemonSet({ metadata, spec }: Draft<DaemonSet>): void {
  if (metadata !== undefined) {
    // templateGeneration was a field before apps/v1; upstream exposes it as this annotation.
    metadata.annotations ??= {};
    metadata.annotations['deprecated.daemonset.template.generation'] ??= '0';
  }
  if (spec === undefined) {
    return;
  }
  spec.updateStrategy ??= {};
  spec.updateStrategy.type ||= 'RollingUpdate';
  if (spec.updateStrategy.type === 'RollingUpdate') {
    spec.updateStrategy.rollingUpdate ??= {};
    spec.updateStrategy.rollingUpdate.maxUnavailable ??= 1;
    spec.updateStrategy.rollingUpdate.maxSurge ??= 0;
  }
  spec.revisionHistoryLimit ??= 10;
  defaultTemplate(spec.template);
}

export function defaultStatefulSet({ spec }: Draft<StatefulSet>): void {
  if (spec === undefined) {
    return;
  }
  spec.podManagementPolicy ||= 'OrderedReady';
  spec.updateStrategy ??= {};
  if (!spec.updateStrategy.type) {
    spec.updateStrategy.type = 'RollingUpdate';
    spec.updateStrategy.rollingUpdate ??= {};
  }
  if (spec.updateStrategy.type === 'RollingUpdate' && spec.updateStrategy.rollingUpdate !== undefined) {
    spec.updateStrategy.rollingUpdate.partition ??= 0;
    spec.updateStrategy.rollingUpdate.maxUnavailable ??= 1;
  }
  spec.persistentVolumeClaimRetentionPolicy ??= {};
  spec.persistentVolumeClaimRetentionPolicy.whenDeleted ||= 'Retain';
  spec.persistentVolumeClaimRetentionPolicy.whenScaled ||= 'Retain';
  spec.replicas ??= 1;
  spec.revisionHistoryLimit ??= 10;
  defaultTemplate(spec.template);
  for (const claim of spec.volumeClaimTemplates ?? []) {
    claim.apiVersion = 'v1';
    claim.kind = 'PersistentVolumeClaim';
    claim.status ??= {};
    claim.status.phase ||= 'Pending';
    claim.spec ??= {};
    defaultClaimSpec(claim.spec);
  }
}

export function defaultJob(job: Draft<Job>): void {
  const { spec } = job;
  if (spec === undefined) {
    return;
  }
  if (spec.completions === undefined && spec.parallelism === undefined) {
    spec.completions = 1;
  }
  spec.parallelism ??= 1;
  spec.backoffLimit ??= spec.backoffLimitPerIndex === undefined ? 6 : INT32_MAX;
  const labels = spec.template?.metadata?.labels;
  if (labels !== undefined && Object.keys(job.metadata?.labels ?? {}).length === 0) {
    job.metadata ??= {};
    // Shares the map, as upstream does: labels that are added to the template later also appear on the Job.
    job.metadata.labels = labels;
  }
  spec.completionMode ??= 'NonIndexed';
  spec.suspend ??= false;
  spec.manualSelector ??= false;
  spec.podReplacementPolicy ??= spec.podFailurePolicy === undefined ? 'TerminatingOrFailed' : 'Failed';
  for (const rule of spec.podFailurePolicy?.rules ?? []) {
    for (const condition of rule.onPodConditions ?? []) {
      condition.status ||= 'True';
    }
  }
  defaultTemplate(spec.template);
}

/** The job template gets no Job defaults; each Job gets them when it is created. */
export function defaultCronJob({ spec }: Draft<CronJob>): void {
  if (spec === undefined) {
    return;
  }
  spec.concurrencyPolicy ||= 'Allow';
  spec.suspend ??= false;
  spec.successfulJobsHistoryLimit ??= 3;
  spec.failedJobsHistoryLimit ??= 1;
  defaultTemplate(spec.jobTemplate?.spec?.template);
}

export function defaultAutoscaler({ spec }: Draft<HorizontalPodAutoscaler>): void {
  if (spec === undefined) {
    return;
  }
  spec.minReplicas ??= 1;
  if ((spec.metrics?.length ?? 0) === 0) {
    const target = { type: 'Utilization', averageUtilization: 80 };
    spec.metrics = [{ type: 'Resource', resource: { name: 'cpu', target } }];
  }
  if (spec.behavior !== undefined) {
    spec.behavior.scaleUp = scaleUpRules(spec.behavior.scaleUp);
    spec.behavior.scaleDown = scalingRules(spec.behavior.scaleDown, [
      { type: 'Percent', value: 100, periodSeconds: 15 },
    ]);
  }
}

function scaleUpRules(existing: Draft<HPAScalingRules> | undefined): Draft<HPAScalingRules> {
  const rules = scalingRules(existing, [
    { type: 'Pods', value: 4, periodSeconds: 15 },
    { type: 'Percent', value: 100, periodSeconds: 15 },
  ]);
  rules.stabilizationWindowSeconds ??= 0;
  return rules;
}

function scalingRules(
  existing: Draft<HPAScalingRules> | undefined,
  policies: HPAScalingPolicy[],
): Draft<HPAScalingRules> {
  const rules = existing ?? {};
  rules.selectPolicy ??= 'Max';
  if (!wasSent(rules, 'policies')) {
    rules.policies = policies;
  }
  return rules;
}

export function defaultAutoscalerV1({ metadata, spec }: Draft<HorizontalPodAutoscalerV1>): void {
  if (spec === undefined) {
    return;
  }
  spec.minReplicas ??= 1;
  // v1 keeps other metrics in this annotation. The CPU target is defaulted only when there is no metric at all.
  const others = metadata?.annotations?.['autoscaling.alpha.kubernetes.io/metrics'];
  if (others === undefined) {
    spec.targetCPUUtilizationPercentage ??= 80;
  }
}
