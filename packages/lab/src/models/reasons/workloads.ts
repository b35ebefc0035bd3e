// Why the controllers of workloads may create, scale and delete.
import {
  type ApiObject,
  type ControllerRevision,
  type CronJob,
  controllerOf,
  type DaemonSet,
  type Deployment,
  isBeingDeleted,
  isPodActive,
  isPodReady,
  isPodTerminal,
  type Job,
  labelSelectorMatches,
  type Pod,
  type PodTemplateSpec,
  type ReplicaSet,
  resources,
  type StatefulSet,
  scaledValue,
} from '@wherry/api';
import {
  daemonNodeOf,
  hasFinished,
  isSameTemplate,
  isServing,
  keyBeside,
  ordinalOf,
  ownedBy,
  wantsNode,
} from '../history/objects.ts';
import type { Snapshot } from '../history/view.ts';
import { type Case, creates, deletes, ownersSeen, type Rule, rule, unless } from './rule.ts';

/** The active pods of an owner, with the author's own creations and deletions that the snapshot does not have yet. */
function activePods(owner: ApiObject, { revision, objects }: Snapshot<Pod>, { earlier }: Case<Pod>): readonly Pod[] {
  const unseen = earlier.filter((each) => each.kind === 'Pod' && each.revision > revision);
  const created = unseen.filter(creates).flatMap(({ after }) => after ?? []);
  const deleted = unseen.filter(deletes).map(({ before }) => before?.metadata?.uid);
  const pods = ownedBy(owner, [...objects, ...created]);
  return pods.filter((pod) => isPodActive(pod) && !deleted.includes(pod.metadata?.uid));
}

/** The pods that a ReplicaSet may adopt in the same pass, and then counts. */
function orphans({ metadata, spec }: ReplicaSet, pods: readonly Pod[]): readonly Pod[] {
  const free = pods.filter((pod) => pod.metadata?.namespace === metadata?.namespace && !controllerOf(pod.metadata));
  return free.filter((pod) => isPodActive(pod) && labelSelectorMatches(spec?.selector, pod.metadata?.labels));
}

const replicaSetRules = [
  rule({
    what: 'pods that a ReplicaSet created',
    author: 'replicaset-controller',
    resource: resources.pods,
    applies: creates,
    objection(decision) {
      const lacksPods = (set: ReplicaSet) =>
        decision.view.some(resources.pods, (snapshot) => {
          const active = activePods(set, snapshot, decision);
          const matching = active.filter(({ metadata }) => labelSelectorMatches(set.spec?.selector, metadata?.labels));
          return matching.length < (set.spec?.replicas ?? 1);
        });
      const sets = ownersSeen(decision, resources.replicasets).filter((set) => !isBeingDeleted(set));
      return unless(sets.some(lacksPods), 'its ReplicaSet had all its pods, or was being deleted');
    },
  }),
  rule({
    what: 'pods that a ReplicaSet deleted',
    author: 'replicaset-controller',
    resource: resources.pods,
    applies: deletes,
    objection(decision) {
      const hasSurplus = (set: ReplicaSet) =>
        decision.view.some(resources.pods, (snapshot) => {
          const count = activePods(set, snapshot, decision).length + orphans(set, snapshot.objects).length;
          return count > (set.spec?.replicas ?? 1);
        });
      return unless(ownersSeen(decision, resources.replicasets).some(hasSurplus), 'its ReplicaSet had no surplus pod');
    },
  }),
];

const replicasOf = (set: ReplicaSet | undefined): number => (set === undefined ? 0 : (set.spec?.replicas ?? 1));
const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);

/** The bounds of a rolling update on the number of pods. */
function rolloutBounds({ spec }: Deployment): { readonly most: number; readonly leastAvailable: number } {
  const replicas = spec?.replicas ?? 1;
  const { maxSurge = 0, maxUnavailable = 0 } = spec?.strategy?.rollingUpdate ?? {};
  const surge = scaledValue(maxSurge, replicas, 'up') ?? 0;
  const unavailable = scaledValue(maxUnavailable, replicas, 'down') ?? 0;
  // With both at zero, a rollout could never start.
  return { most: replicas + surge, leastAvailable: replicas - (surge === 0 ? Math.max(1, unavailable) : unavailable) };
}

/** Whether a ReplicaSet was last scaled for another number of replicas, so that it is not a rollout that scales it. */
const isBeingRescaled = ({ spec }: Deployment, set: ReplicaSet): boolean =>
  replicasOf(set) > 0 &&
  set.metadata?.annotations?.['deployment.kubernetes.io/desired-replicas'] !== `${spec?.replicas}`;

const deploymentRules = [
  rule({
    what: 'ReplicaSets that a Deployment scaled up',
    author: 'deployment-controller',
    resource: resources.replicasets,
    applies: ({ before, after }) => replicasOf(after) > replicasOf(before),
    objection(decision) {
      const hasRoom = (deployment: Deployment) =>
        decision.view.some(resources.replicasets, ({ objects }) => {
          const sets = ownedBy(deployment, objects);
          const others = sets.filter(({ metadata }) => metadata?.name !== decision.object.metadata?.name);
          const total = sum(others.map(replicasOf)) + replicasOf(decision.after);
          return total <= rolloutBounds(deployment).most || sets.some((set) => isBeingRescaled(deployment, set));
        });
      return unless(ownersSeen(decision, resources.deployments).some(hasRoom), 'that exceeds maxSurge');
    },
  }),
  rule({
    what: 'ReplicaSets that a Deployment scaled down',
    author: 'deployment-controller',
    resource: resources.replicasets,
    applies: ({ before, after }) => after !== undefined && replicasOf(after) < replicasOf(before),
    objection(decision) {
      const availableOf = (set: ReplicaSet) => set.status?.availableReplicas ?? 0;
      const kept = replicasOf(decision.after);
      const lost = Math.min(replicasOf(decision.object), availableOf(decision.object)) - kept;
      const keepsEnough = (deployment: Deployment) =>
        deployment.spec?.strategy?.type === 'Recreate' ||
        isBeingRescaled(deployment, decision.object) ||
        kept >= (deployment.spec?.replicas ?? 1) ||
        decision.view.some(resources.replicasets, ({ objects }) => {
          const sets = ownedBy(deployment, objects);
          const available = sum(sets.map(availableOf));
          return (
            available - lost >= rolloutBounds(deployment).leastAvailable ||
            sets.some((set) => isBeingRescaled(deployment, set))
          );
        });
      const deployments = ownersSeen(decision, resources.deployments);
      return unless(lost <= 0 || deployments.some(keepsEnough), 'that exceeds maxUnavailable');
    },
  }),
  rule({
    what: 'ReplicaSets that a Deployment deleted',
    author: 'deployment-controller',
    resource: resources.replicasets,
    applies: deletes,
    objection: ({ view, key }) =>
      unless(
        view.existing(resources.replicasets, key).some((set) => replicasOf(set) === 0),
        'it asked for pods',
      ),
  }),
];

/** Whether a pod of a StatefulSet or a DaemonSet may have been made from another template than this one. */
function mayBeOutdated(
  { view }: Case<Pod>,
  pod: Pod,
  owner: ApiObject,
  template: PodTemplateSpec | undefined,
): boolean {
  const hash = pod.metadata?.labels?.['controller-revision-hash'];
  const names = [hash, `${owner.metadata?.name}-${hash}`];
  const revisions = names.flatMap((name) =>
    view.history.writesOf<ControllerRevision>('ControllerRevision.apps', keyBeside(pod, name)),
  );
  const data = revisions[0]?.after?.data as { readonly spec?: { readonly template?: PodTemplateSpec } } | undefined;
  // Two revisions can have the same template, and only the newer one counts.
  const wasReplaced = revisions.some(
    ({ after }) => after === undefined || controllerOf(after.metadata)?.uid !== owner.metadata?.uid,
  );
  return wasReplaced || !isSameTemplate(data?.spec?.template, template);
}

function isMember({ spec }: StatefulSet, ordinal: number): boolean {
  const first = spec?.ordinals?.start ?? 0;
  return ordinal >= first && ordinal < first + (spec?.replicas ?? 1);
}

const statefulSetRules = [
  rule({
    what: 'pods that a StatefulSet created',
    author: 'statefulset-controller',
    resource: resources.pods,
    applies: creates,
    objection(decision) {
      const ordinal = ordinalOf(decision.object);
      const sets = ownersSeen(decision, resources.statefulsets).filter((set) => isMember(set, ordinal));
      if (sets.length === 0) return 'its StatefulSet had fewer replicas';
      const isItsTurn = (set: StatefulSet) =>
        set.spec?.podManagementPolicy === 'Parallel' ||
        !isMember(set, ordinal - 1) ||
        decision.view.existing(resources.pods, keyBeside(set, `${set.metadata?.name}-${ordinal - 1}`)).some(isServing);
      return unless(sets.some(isItsTurn), 'the pod before it was not ready');
    },
  }),
  rule({
    what: 'pods that a StatefulSet deleted',
    author: 'statefulset-controller',
    resource: resources.pods,
    applies: deletes,
    objection(decision) {
      const { view, key, object } = decision;
      const pods = view.existing(resources.pods, key);
      const sets = ownersSeen(decision, resources.statefulsets);
      if (pods.some(isPodTerminal) || sets.some((set) => !isMember(set, ordinalOf(object)))) return undefined;
      const updating = sets.filter((set) => pods.some((pod) => mayBeOutdated(decision, pod, set, set.spec?.template)));
      if (updating.length === 0) return 'it was wanted, had not ended and was up to date';
      const isItsTurn = (set: StatefulSet) =>
        (set.spec?.updateStrategy?.rollingUpdate?.maxUnavailable ?? 1) !== 1 ||
        !isMember(set, ordinalOf(object) + 1) ||
        view.existing(resources.pods, keyBeside(set, `${set.metadata?.name}-${ordinalOf(object) + 1}`)).some(isServing);
      return unless(updating.some(isItsTurn) || !pods.every(isPodReady), 'the pod after it was not ready');
    },
  }),
];

const daemonSetRules = [
  rule({
    what: 'pods that a DaemonSet created',
    author: 'daemon-set-controller',
    resource: resources.pods,
    applies: creates,
    objection(decision) {
      const node = daemonNodeOf(decision.object);
      const lacksPod = (set: DaemonSet) => {
        const most = set.spec?.updateStrategy?.rollingUpdate?.maxSurge ? 2 : 1;
        return decision.view.some(
          resources.pods,
          (snapshot) => activePods(set, snapshot, decision).filter((pod) => daemonNodeOf(pod) === node).length < most,
        );
      };
      return unless(ownersSeen(decision, resources.daemonsets).some(lacksPod), `${node} had a pod of its DaemonSet`);
    },
  }),
  rule({
    what: 'pods that a DaemonSet deleted',
    author: 'daemon-set-controller',
    resource: resources.pods,
    applies: deletes,
    objection(decision) {
      const { view, key, object } = decision;
      const nodeName = daemonNodeOf(object) ?? '';
      const pods = view.existing(resources.pods, key);
      const isUnwanted = (set: DaemonSet) =>
        view.versions(resources.nodes, nodeName).some((node) => node === undefined || !wantsNode(set, node)) ||
        pods.some((pod) => isPodTerminal(pod) || mayBeOutdated(decision, pod, set, set.spec?.template)) ||
        view.some(
          resources.pods,
          ({ objects }) => ownedBy(set, objects).filter((pod) => daemonNodeOf(pod) === nodeName).length > 1,
        );
      const sets = ownersSeen(decision, resources.daemonsets);
      return unless(sets.some(isUnwanted), `it was the only one on ${nodeName}, and up to date`);
    },
  }),
];

/** How many pods a Job may have running, given those that have succeeded. */
function wantedPods({ spec, status }: Job): number {
  const parallelism = spec?.parallelism ?? 1;
  return Math.min(parallelism, (spec?.completions ?? Number.POSITIVE_INFINITY) - (status?.succeeded ?? 0));
}

/** Whether nothing but its parallelism can make it delete pods. */
function isPlainJob({ spec, status }: Job): boolean {
  const mayEndEarly =
    spec?.suspend === true ||
    (spec?.activeDeadlineSeconds ?? spec?.successPolicy ?? spec?.podFailurePolicy) !== undefined;
  return (
    !mayEndEarly &&
    spec?.completionMode !== 'Indexed' &&
    spec?.template.spec?.restartPolicy === 'Never' &&
    !status?.failed
  );
}

const jobRules = [
  rule({
    what: 'pods that a Job created',
    author: 'job-controller',
    resource: resources.pods,
    applies: creates,
    objection(decision) {
      const lacksPods = (job: Job) =>
        decision.view.some(resources.pods, (snapshot) => activePods(job, snapshot, decision).length < wantedPods(job));
      const jobs = ownersSeen(decision, resources.jobs).filter(
        (job) => !hasFinished(job) && job.spec?.suspend !== true,
      );
      return unless(jobs.some(lacksPods), 'its Job had enough pods, had finished or was suspended');
    },
  }),
  rule({
    what: 'pods that a Job deleted',
    author: 'job-controller',
    resource: resources.pods,
    applies: deletes,
    objection(decision) {
      const hasSurplus = (job: Job) =>
        !isPlainJob(job) ||
        decision.view.some(resources.pods, ({ objects }) => {
          const pods = ownedBy(job, objects);
          return !pods.every(isPodActive) || pods.length > wantedPods(job);
        });
      return unless(ownersSeen(decision, resources.jobs).some(hasSurplus), 'its Job needed it');
    },
  }),
  rule({
    what: 'Jobs that a CronJob created',
    author: 'cronjob-controller',
    resource: resources.jobs,
    applies: creates,
    objection(decision) {
      const { view, object, atMs, process } = decision;
      const scheduledMs = Date.parse(
        object.metadata?.annotations?.['batch.kubernetes.io/cronjob-scheduled-timestamp'] ?? '',
      );
      if (scheduledMs > atMs && !process.hadClockFault) return 'its time had not come';
      const mayStart = (cronJob: CronJob) =>
        cronJob.spec?.concurrencyPolicy !== 'Forbid' ||
        (cronJob.status?.active ?? []).length === 0 ||
        view.some(resources.jobs, ({ objects }) => ownedBy(cronJob, objects).every(hasFinished));
      const cronJobs = ownersSeen(decision, resources.cronjobs).filter(({ spec }) => spec?.suspend !== true);
      return unless(cronJobs.some(mayStart), 'its CronJob was suspended, or forbids a second Job');
    },
  }),
  rule({
    what: 'Jobs that a CronJob deleted',
    author: 'cronjob-controller',
    resource: resources.jobs,
    applies: deletes,
    objection(decision) {
      const isReplaced = ownersSeen(decision, resources.cronjobs).some(
        ({ spec }) => spec?.concurrencyPolicy === 'Replace',
      );
      return unless(isReplaced || hasFinished(decision.object), 'it had not finished');
    },
  }),
  rule({
    what: 'Jobs that were deleted after their TTL',
    author: 'ttl-after-finished-controller',
    resource: resources.jobs,
    applies: deletes,
    objection({ object: job, atMs, process }) {
      const end = job.status?.conditions?.find(({ type }) => type === 'Complete' || type === 'Failed');
      const expiresMs = Date.parse(end?.lastTransitionTime ?? '') + 1000 * Number(job.spec?.ttlSecondsAfterFinished);
      return unless(process.hadClockFault ? hasFinished(job) : expiresMs <= atMs, 'its TTL had not passed');
    },
  }),
];

export const workloadRules: readonly Rule[] = [
  ...replicaSetRules,
  ...deploymentRules,
  ...statefulSetRules,
  ...daemonSetRules,
  ...jobRules,
];
