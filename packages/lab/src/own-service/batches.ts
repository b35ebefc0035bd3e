// Chooses which workloads share a run. They may if none of them can change what happens to another by chance.
import { type ApiObject, allContainers, type Pod, podRequests } from '@wherry/api';
import type { PreparedLoad } from '../experiments/experiment.ts';
import { labelOf } from '../steps/workload-of.ts';
import { isWebhook, type LoadPlan } from '../workloads/plan-load.ts';
import { templateOf } from '../workloads/pod-templates.ts';
import { covers, isBudget, selects } from '../workloads/selection.ts';
import type { SurveyFault } from '../workloads/survey.ts';
import { podWebhooks } from '../workloads/webhook-cycles.ts';
import { WORKERS } from './experiments.ts';
import type { Settings } from './settings.ts';
import { budgetsOf, claimsOf, hasRuleAbout, replicasOf } from './traits.ts';

export interface Batch {
  readonly fault: SurveyFault;
  /** The workloads whose results the run gives. */
  readonly judged: readonly ApiObject[];
}

/** A node takes 110 pods. */
const PODS_MAX = 100;
/** These kinds make one workload's pods depend on the requests of all. The run with all workloads has them. */
const sharedLimits = ['ResourceQuota', 'LimitRange'];

export const labelOfObject = (object: ApiObject): string => labelOf(object.kind, object);

/** The longest runs come first. */
export function chooseBatches(objects: readonly ApiObject[], room: Settings['room']): readonly Batch[] {
  const workloads = objects.filter(templateOf);
  const groupsOf = (some: readonly ApiObject[]) => [
    ...withinOneNode(some.filter((each) => !needsRoom(each, room))),
    ...some.filter((each) => needsRoom(each, room)).map((each) => [each]),
  ];
  // A workload that holds a drain up would lengthen the others' wait for their node.
  const byPace = Map.groupBy(workloads, (each) => budgetsOf(each, objects).length > 0 || sleepsAtItsEnd(each));
  return [
    ...groupsOf(workloads).map((judged) => ({ fault: 'death', judged }) as const),
    ...[...byPace.values()].flatMap(groupsOf).map((judged) => ({ fault: 'drain', judged }) as const),
    ...groupsOf(workloads).map((judged) => ({ fault: 'zone', judged }) as const),
  ];
}

/** The judged workloads with all that they depend on. */
export function loadFor(
  judged: readonly ApiObject[],
  { objects, entry }: LoadPlan,
  room: Settings['room'],
): PreparedLoad {
  const loaded = withDependencies(judged, objects);
  const isLoaded = (object: ApiObject): boolean => {
    if (templateOf(object) !== undefined) {
      return loaded.has(object);
    }
    if (isBudget(object)) {
      return judged.some((workload) => covers(object, workload));
    }
    return isWebhook(object) ? mayRefusePods(object, objects, loaded) : !sharedLimits.includes(object.kind ?? '');
  };
  const large = judged.find((each) => needsRoom(each, room));
  const isServed = typeof entry === 'string' || judged.some((workload) => selects(entry, workload));
  return {
    objects: objects.filter(isLoaded),
    entry: isServed ? entry : 'its pods are judged in another run',
    workers: WORKERS,
    judged: judged.map(labelOfObject),
    crowding: large === undefined ? {} : { keepsRequests: labelOfObject(large) },
  };
}

/** Whether the configuration has a webhook that fails closed for pods, and that one of these workloads serves. */
export function mayRefusePods(
  configuration: ApiObject,
  objects: readonly ApiObject[],
  loaded: ReadonlySet<ApiObject>,
): boolean {
  const webhooks = podWebhooks([configuration, ...objects.filter((each) => !isWebhook(each))]);
  return webhooks.some(({ servers }) => servers.some((server) => loaded.has(server)));
}

/** If all its pods fit on one node, its requests decide nothing while it is alone. */
function needsRoom(workload: ApiObject, room: Settings['room']): boolean {
  const { cpu = 0, memory = 0 } = podRequests(templateOf(workload) as Pod);
  const replicas = replicasOf(workload);
  return replicas > PODS_MAX || replicas * cpu > room.cpu || replicas * memory > room.memory;
}

function sleepsAtItsEnd(workload: ApiObject): boolean {
  return allContainers(templateOf(workload)?.spec).some(({ lifecycle }) => lifecycle?.preStop?.sleep);
}

function withinOneNode(workloads: readonly ApiObject[]): readonly (readonly ApiObject[])[] {
  const groups: { readonly members: ApiObject[]; pods: number }[] = [];
  for (const workload of workloads) {
    const group = groups.find(({ pods }) => pods + replicasOf(workload) <= PODS_MAX) ?? { members: [], pods: 0 };
    if (group.members.length === 0) {
      groups.push(group);
    }
    group.members.push(workload);
    group.pods += replicasOf(workload);
  }
  return groups.map(({ members }) => members);
}

function withDependencies(judged: readonly ApiObject[], objects: readonly ApiObject[]): ReadonlySet<ApiObject> {
  const webhooks = podWebhooks(objects);
  const workloads = objects.filter(templateOf);
  const loaded = new Set(judged);
  // The loop also reaches those that it adds.
  for (const workload of loaded) {
    const budgets = budgetsOf(workload, objects);
    const claims = claimsOf(workload, objects);
    const isNeeded = (other: ApiObject) =>
      hasRuleAbout(workload, other) ||
      hasRuleAbout(other, workload) ||
      budgets.some((budget) => covers(budget, other)) ||
      claimsOf(other, claims).length > 0 ||
      webhooks.some(({ guarded, servers }) => guarded.includes(workload) && servers.includes(other));
    for (const other of workloads.filter((each) => !loaded.has(each) && isNeeded(each))) {
      loaded.add(other);
    }
  }
  return loaded;
}
