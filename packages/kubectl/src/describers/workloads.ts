import {
  type CronJob,
  controllerOf,
  type DaemonSet,
  type Deployment,
  isControlledBy,
  type Job,
  type LabelSelector,
  type Labels,
  type PodTemplateSpec,
  type ReplicaSet,
  type ReplicationController,
  resources,
  type StatefulSet,
  StatusError,
} from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { byBytes, humanDuration, jsonEqual } from '@wherry/formats';
import { selectorText } from '../printers/selector-text.ts';
import {
  controllerText,
  type Describer,
  describeConditions,
  describeLabels,
  describeMetadata,
  describeName,
  orRefusal,
  pairsText,
  selectorOrNone,
} from './describer.ts';
import { describeTemplate } from './pod-template.ts';
import { classOf } from './storage.ts';
import { timeText } from './times.ts';

const TEMPLATE_HASH = 'pod-template-hash';
const INDEXES_LENGTH_MAX = 50;

export const describeDeployment: Describer<Deployment> = async (deployment, outline, { client }) => {
  const { spec, status, metadata } = deployment;
  const { replicas = 0, updatedReplicas = 0, availableReplicas = 0, unavailableReplicas = 0 } = status ?? {};
  describeName(outline, deployment).field('CreationTimestamp', timeText(metadata?.creationTimestamp));
  describeLabels(outline, deployment)
    .field('Selector', selectorOrNone(spec?.selector))
    .field(
      'Replicas',
      `${spec?.replicas ?? 1} desired | ${updatedReplicas} updated | ${replicas} total | ${availableReplicas} available | ${unavailableReplicas} unavailable`,
    )
    .field('StrategyType', spec?.strategy?.type)
    .field('MinReadySeconds', spec?.minReadySeconds ?? 0);
  const { rollingUpdate } = spec?.strategy ?? {};
  if (rollingUpdate !== undefined) {
    outline.field(
      'RollingUpdateStrategy',
      `${rollingUpdate.maxUnavailable} max unavailable, ${rollingUpdate.maxSurge} max surge`,
    );
  }
  describeTemplate(outline, spec?.template);
  describeConditions(outline, status?.conditions);
  const sets = await orRefusal(
    client.list(resources.replicasets, {
      namespace: metadata?.namespace ?? '',
      labelSelector: selectorText(spec?.selector),
    }),
  );
  const owned = sets instanceof StatusError ? [] : sets.items.filter((set) => isControlledBy(set, deployment));
  if (owned.length === 0) {
    return;
  }
  const byAge = owned.toSorted((a, b) =>
    byBytes(a.metadata.creationTimestamp ?? '', b.metadata.creationTimestamp ?? ''),
  );
  const current = byAge.find((set) => jsonEqual(withoutHash(set.spec?.template), withoutHash(spec?.template)));
  const old = byAge.filter((set) => set !== current);
  outline.field('OldReplicaSets', old.map(countsText).join(', ') || '<none>');
  outline.field('NewReplicaSet', current === undefined ? '<none>' : countsText(current));
};

function withoutHash(template: PodTemplateSpec | undefined): PodTemplateSpec {
  const { [TEMPLATE_HASH]: _hash, ...labels } = template?.metadata?.labels ?? {};
  return { ...template, metadata: { ...template?.metadata, labels } };
}

function countsText({ metadata, spec, status }: ReplicaSet): string {
  return `${metadata?.name} (${status?.replicas ?? 0}/${spec?.replicas ?? 0} replicas created)`;
}

export const describeReplicaSet: Describer<ReplicaSet> = async (replicaSet, outline, { client }) => {
  const { spec, status, metadata } = replicaSet;
  describeName(outline, replicaSet).field('Selector', selectorOrNone(spec?.selector));
  describeLabels(outline, replicaSet)
    .field('Controlled By', controllerText(replicaSet))
    .field('Replicas', `${status?.replicas ?? 0} current / ${spec?.replicas ?? 1} desired`)
    .field('Pods Status', await podsStatus(client, metadata, spec?.selector));
  describeTemplate(outline, spec?.template);
  describeConditions(outline, status?.conditions);
};

export const describeReplicationController: Describer<ReplicationController> = async (
  controller,
  outline,
  { client },
) => {
  const { spec, status, metadata } = controller;
  describeName(outline, controller).field('Selector', pairsText(spec?.selector));
  describeLabels(outline, controller)
    .field('Replicas', `${status?.replicas ?? 0} current / ${spec?.replicas ?? 1} desired`)
    .field('Pods Status', await podsStatus(client, metadata, spec?.selector));
  describeTemplate(outline, spec?.template);
  describeConditions(outline, status?.conditions);
};

export const describeDaemonSet: Describer<DaemonSet> = async (daemonSet, outline, { client }) => {
  const { spec, status, metadata } = daemonSet;
  describeName(outline, daemonSet)
    .field('Selector', selectorOrNone(spec?.selector))
    .field('Node-Selector', pairsText(spec?.template?.spec?.nodeSelector));
  describeLabels(outline, daemonSet)
    .row(`Desired Number of Nodes Scheduled: ${status?.desiredNumberScheduled ?? 0}`)
    .row(`Current Number of Nodes Scheduled: ${status?.currentNumberScheduled ?? 0}`)
    .row(`Number of Nodes Scheduled with Up-to-date Pods: ${status?.updatedNumberScheduled ?? 0}`)
    .row(`Number of Nodes Scheduled with Available Pods: ${status?.numberAvailable ?? 0}`)
    .row(`Number of Nodes Misscheduled: ${status?.numberMisscheduled ?? 0}`)
    .field('Pods Status', await podsStatus(client, metadata, spec?.selector));
  describeTemplate(outline, spec?.template);
};

export const describeStatefulSet: Describer<StatefulSet> = async (statefulSet, outline, { client }) => {
  const { spec, status, metadata } = statefulSet;
  describeName(outline, statefulSet)
    .field('CreationTimestamp', timeText(metadata?.creationTimestamp))
    .field('Selector', selectorOrNone(spec?.selector));
  describeLabels(outline, statefulSet)
    .field('Service Name', spec?.serviceName || undefined)
    .field('Pod Management Policy', spec?.podManagementPolicy)
    .field('Replicas', `${spec?.replicas ?? 1} desired | ${status?.replicas ?? 0} total`)
    .field('Update Strategy', spec?.updateStrategy?.type);
  const { partition, maxUnavailable } = spec?.updateStrategy?.rollingUpdate ?? {};
  outline.inner().field('Partition', partition).field('MaxUnavailable', maxUnavailable);
  const retention = spec?.persistentVolumeClaimRetentionPolicy;
  if (retention !== undefined) {
    outline.block('Persistent Volume Claim Retention Policy', (inner) => {
      inner.field('WhenDeleted', retention.whenDeleted).field('WhenScaled', retention.whenScaled);
    });
  }
  outline.field('Pods Status', await podsStatus(client, metadata, spec?.selector));
  describeTemplate(outline, spec?.template);
  const claims = spec?.volumeClaimTemplates ?? [];
  if (claims.length === 0) {
    outline.field('Volume Claims', '<none>');
  } else {
    outline.block('Volume Claims', (inner) => {
      for (const claim of claims) {
        inner
          .field('Name', claim.metadata?.name)
          .field('StorageClass', classOf(claim))
          .labels('Labels', claim.metadata?.labels)
          .labels('Annotations', claim.metadata?.annotations)
          .field('Capacity', claim.spec?.resources?.requests?.['storage'] ?? '<default>')
          .field('Access Modes', `[${(claim.spec?.accessModes ?? []).join(' ')}]`);
      }
    });
  }
};

export const describeJob: Describer<Job> = (job, outline) => {
  const { spec, status } = job;
  describeName(outline, job).field('Selector', selectorOrNone(spec?.selector));
  describeLabels(outline, job)
    .field('Controlled By', controllerText(job))
    .field('Parallelism', spec?.parallelism)
    .field('Completions', spec?.completions ?? '<unset>')
    .field('Completion Mode', spec?.completionMode)
    .field('Suspend', spec?.suspend)
    .field('Backoff Limit', spec?.backoffLimit)
    .field('TTL Seconds After Finished', spec?.ttlSecondsAfterFinished)
    .field('Start Time', timeText(status?.startTime))
    .field('Completed At', timeText(status?.completionTime));
  if (status?.startTime !== undefined && status.completionTime !== undefined) {
    outline.field('Duration', humanDuration(Date.parse(status.completionTime) - Date.parse(status.startTime)));
  }
  if (spec?.activeDeadlineSeconds !== undefined) {
    outline.field('Active Deadline Seconds', `${spec.activeDeadlineSeconds}s`);
  }
  const { active = 0, ready, succeeded = 0, failed = 0 } = status ?? {};
  const running = ready === undefined ? `${active} Active` : `${active} Active (${ready} Ready)`;
  outline.field('Pods Statuses', `${running} / ${succeeded} Succeeded / ${failed} Failed`);
  if (spec?.completionMode === 'Indexed') {
    outline.field('Completed Indexes', indexesText(status?.completedIndexes));
  }
  describeTemplate(outline, spec?.template);
};

export const describeCronJob: Describer<CronJob> = (cronJob, outline) => {
  const { spec, status } = cronJob;
  const job = spec?.jobTemplate.spec;
  describeMetadata(outline, cronJob)
    .field('Schedule', spec?.schedule)
    .field('Concurrency Policy', spec?.concurrencyPolicy)
    .field('Suspend', spec?.suspend === true ? 'True' : 'False')
    .field('Time Zone', spec?.timeZone ?? '<unset>')
    .field('Successful Job History Limit', spec?.successfulJobsHistoryLimit ?? '<unset>')
    .field('Failed Job History Limit', spec?.failedJobsHistoryLimit ?? '<unset>')
    .field(
      'Starting Deadline Seconds',
      spec?.startingDeadlineSeconds === undefined ? '<unset>' : `${spec.startingDeadlineSeconds}s`,
    )
    .field('Selector', job?.selector === undefined ? '<unset>' : selectorOrNone(job.selector))
    .field('Parallelism', job?.parallelism ?? '<unset>')
    .field('Completions', job?.completions ?? '<unset>');
  if (job?.activeDeadlineSeconds !== undefined) {
    outline.field('Active Deadline Seconds', `${job.activeDeadlineSeconds}s`);
  }
  describeTemplate(outline, job?.template);
  outline
    .field('Last Schedule Time', timeText(status?.lastScheduleTime) ?? '<unset>')
    .field('Active Jobs', (status?.active ?? []).map(({ name }) => name).join(', ') || '<none>');
};

/** Counts a workload's pods by phase. */
async function podsStatus(
  client: ApiClient,
  metadata: ReplicaSet['metadata'],
  selector: LabelSelector | Labels | undefined,
): Promise<string> {
  const pods = await orRefusal(
    client.list(resources.pods, {
      namespace: metadata?.namespace ?? '',
      labelSelector: selectorText(selector),
    }),
  );
  if (pods instanceof StatusError) {
    return `error in fetching pods: ${pods.message}`;
  }
  const owned = pods.items.filter((pod) => controllerOf(pod.metadata)?.uid === metadata?.uid);
  const count = (phase: string): number => owned.filter(({ status }) => status?.phase === phase).length;
  return `${count('Running')} Running / ${count('Pending')} Waiting / ${count('Succeeded')} Succeeded / ${count('Failed')} Failed`;
}

/** Ends a long list after the next comma. */
function indexesText(indexes = ''): string {
  const comma = indexes.indexOf(',', INDEXES_LENGTH_MAX);
  return comma === -1 ? indexes || '<none>' : `${indexes.slice(0, comma + 1)}...`;
}
