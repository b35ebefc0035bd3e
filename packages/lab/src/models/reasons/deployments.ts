// Why the controllers of ReplicaSets and Deployments may create, scale and delete.
import {
  controllerOf,
  type Deployment,
  getCondition,
  isBeingDeleted,
  isPodActive,
  isPodReady,
  isPodTerminal,
  labelSelectorMatches,
  type Pod,
  type ReplicaSet,
  resources,
} from '@wherry/api';
import {
  isSameTemplate,
  isServing,
  ownedBy,
  progressDeadlineMs,
  revisionOf,
  rolloutBounds,
} from '../history/objects.ts';
import { activePods, creates, deletes, mayBeAvailable, ownersSeen, type Rule, rule, unless } from './rule.ts';

/** The pods that a ReplicaSet may adopt in the same pass, and then counts. */
function orphans({ metadata, spec }: ReplicaSet, pods: readonly Pod[]): readonly Pod[] {
  const free = pods.filter((pod) => pod.metadata?.namespace === metadata?.namespace && !controllerOf(pod.metadata));
  return free.filter((pod) => isPodActive(pod) && labelSelectorMatches(spec?.selector, pod.metadata?.labels));
}

function readyPods(set: ReplicaSet, pods: readonly Pod[]): readonly Pod[] {
  return [...ownedBy(set, pods), ...orphans(set, pods)].filter(isServing);
}

const replicasOf = (set: ReplicaSet | undefined): number => (set === undefined ? 0 : (set.spec?.replicas ?? 1));
const availableOf = (set: ReplicaSet | undefined): number => set?.status?.availableReplicas ?? 0;

export const replicaSetRules: readonly Rule[] = [
  rule({
    what: 'pods that a ReplicaSet created',
    author: 'replicaset-controller',
    resource: resources.pods,
    applies: creates,
    violation(decision) {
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
    violation(decision) {
      const hasSurplus = (set: ReplicaSet) =>
        decision.view.some(resources.pods, (snapshot) => {
          const count = activePods(set, snapshot, decision).length + orphans(set, snapshot.objects).length;
          return count > (set.spec?.replicas ?? 1);
        });
      return unless(ownersSeen(decision, resources.replicasets).some(hasSurplus), 'its ReplicaSet had no surplus pod');
    },
  }),
  rule({
    what: 'ready pods that a ReplicaSet deleted',
    author: 'replicaset-controller',
    resource: resources.pods,
    applies: (decision) => deletes(decision) && decision.view.existing(resources.pods, decision.key).every(isPodReady),
    violation(decision) {
      const hasReadySurplus = (set: ReplicaSet) =>
        decision.view.some(resources.pods, ({ objects }) => readyPods(set, objects).length > replicasOf(set));
      const sets = ownersSeen(decision, resources.replicasets);
      return unless(sets.some(hasReadySurplus), 'its ReplicaSet needed all its ready pods');
    },
  }),
  rule({
    what: 'pods that a ReplicaSet counted as available',
    author: 'replicaset-controller',
    resource: resources.replicasets,
    applies: ({ before, after }) => availableOf(after) > availableOf(before),
    violation(decision) {
      const { object: set, after, key, view } = decision;
      const waits = view.existing(resources.replicasets, key).map(({ spec }) => spec?.minReadySeconds ?? 0);
      const hasWaited = (pod: Pod) => mayBeAvailable(decision, pod, Math.min(...waits));
      const hasEnough = view.some(
        resources.pods,
        ({ objects }) => readyPods(set, objects).filter(hasWaited).length >= availableOf(after),
      );
      return unless(hasEnough, `fewer than ${availableOf(after)} of its pods were available`);
    },
  }),
];

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);

/** Whether a ReplicaSet was last scaled for another number of replicas, so that it is not a rollout that scales it. */
const isBeingRescaled = ({ spec }: Deployment, set: ReplicaSet): boolean =>
  replicasOf(set) > 0 &&
  set.metadata?.annotations?.['deployment.kubernetes.io/desired-replicas'] !== `${spec?.replicas}`;

const hasTimedOut = (deployment: Deployment | undefined): boolean =>
  getCondition(deployment?.status?.conditions, 'Progressing')?.reason === 'ProgressDeadlineExceeded';

export const deploymentRules: readonly Rule[] = [
  rule({
    what: 'ReplicaSets that a Deployment created',
    author: 'deployment-controller',
    resource: resources.replicasets,
    applies: creates,
    violation(decision) {
      const rollsOut = (deployment: Deployment) => !deployment.spec?.paused && !isBeingDeleted(deployment);
      return unless(ownersSeen(decision, resources.deployments).some(rollsOut), 'its Deployment was paused or deleted');
    },
  }),
  rule({
    what: 'rollouts that timed out',
    author: 'deployment-controller',
    resource: resources.deployments,
    applies: ({ before, after }) => hasTimedOut(after) && !hasTimedOut(before),
    violation: ({ object, sentMs, process }) =>
      unless(process.hadClockFault || progressDeadlineMs(object) <= sentMs, 'its progress deadline had not passed'),
  }),
  rule({
    what: 'ReplicaSets that a Deployment scaled up',
    author: 'deployment-controller',
    resource: resources.replicasets,
    applies: ({ before, after }) => replicasOf(after) > replicasOf(before),
    violation(decision) {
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
    what: 'ReplicaSets that a Deployment started',
    author: 'deployment-controller',
    resource: resources.replicasets,
    applies: ({ before, after }) => replicasOf(before) === 0 && replicasOf(after) > 0,
    violation(decision) {
      const { view, object } = decision;
      const haveEnded = (sets: readonly ReplicaSet[]) =>
        view.some(resources.pods, ({ objects }) => sets.flatMap((set) => ownedBy(set, objects)).every(isPodTerminal));
      const mayStart = (deployment: Deployment) =>
        deployment.spec?.strategy?.type !== 'Recreate' ||
        deployment.spec.paused === true ||
        view.some(resources.replicasets, ({ objects }) =>
          haveEnded(ownedBy(deployment, objects).filter(({ metadata }) => metadata?.name !== object.metadata?.name)),
        );
      const deployments = ownersSeen(decision, resources.deployments);
      return unless(deployments.some(mayStart), 'its strategy is Recreate, and old pods had not ended');
    },
  }),
  rule({
    what: 'ReplicaSets that a Deployment scaled down',
    author: 'deployment-controller',
    resource: resources.replicasets,
    applies: ({ before, after }) => after !== undefined && replicasOf(after) < replicasOf(before),
    violation(decision) {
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
    violation(decision) {
      const { view, key } = decision;
      const empty = view.existing(resources.replicasets, key).find((set) => replicasOf(set) === 0);
      if (empty === undefined) {
        return 'it asked for pods';
      }
      const isBeyondHistory = (deployment: Deployment) =>
        view.some(resources.replicasets, ({ objects }) => {
          const { template, revisionHistoryLimit = 10 } = deployment.spec ?? {};
          const sets = ownedBy(deployment, objects);
          const [current, twin] = sets.filter(({ spec }) => isSameTemplate(spec?.template, template));
          const notOlder = sets.filter((set) => set !== current && revisionOf(set) >= revisionOf(empty));
          return twin !== undefined || notOlder.length > revisionHistoryLimit;
        });
      return unless(ownersSeen(decision, resources.deployments).some(isBeyondHistory), 'the history had room for it');
    },
  }),
];
