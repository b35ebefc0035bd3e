// Lists the assumptions on which the answer of `own-service` rests.
import { formatDuration } from '@wherry/formats';
import type { RunResult } from '../run/result.ts';
import type { Assumptions } from '../workloads/assumptions.ts';
import { isWebhook, type LoadPlan } from '../workloads/plan-load.ts';
import { templateOf } from '../workloads/pod-templates.ts';
import { TIME_STEP_MS } from '../workloads/survey.ts';
import { labelOfObject, mayRefusePods } from './batches.ts';
import type { OwnService } from './experiments.ts';

interface Basis {
  readonly own: OwnService;
  readonly plan: LoadPlan;
  /** The assumptions that were made while reading the manifests and planning the load. */
  readonly notes: Assumptions;
  /** The run that has loaded everything. */
  readonly room: Pick<RunResult, 'assumptions' | 'simulated'>;
  readonly runs: readonly { readonly result: Pick<RunResult, 'steps'> }[];
  readonly isGuest: boolean;
  /** What the times count until a dead node is missed. Undefined if they have what was measured. */
  readonly graceMs: number | undefined;
}

const CROWDED =
  "A workload's pods stand as close together as its own rules and preferences allow. The scheduler's default spreading often does better, but promises nothing. In the table no workload takes room or quota from another.";
const UNLIMITED =
  'The rate limits of the daemons and of the drain are lifted, for API requests and image pulls. With them, many pods that move at once take longer.';
const ONLY_PODS =
  'Only ready pods are counted. What an application needs of another, its quorum and its data are not known.';
const WEBHOOKS =
  'Left out of the faults, which keep a webhook only if a workload serves it, it fails closed for new pods, and it has no match condition';

export function assumptionsOf(basis: Basis): readonly string[] {
  const { own, plan, notes, room, runs } = basis;
  const { objects, entry } = plan;
  const workloads = new Set(objects.filter(templateOf));
  const harmless = objects.filter((each) => isWebhook(each) && !mayRefusePods(each, objects, workloads));
  notes.add(WEBHOOKS, ...harmless.map(labelOfObject));
  const traffic = runs.flatMap(({ result }) => result.steps).find(({ name }) => name === 'users');
  const noRequests = typeof entry === 'string' ? entry : traffic?.ignoredProblem;
  const lacksZonal = !room.simulated && own.settings.volumes === 'zonal';
  return [
    ofNodes(basis),
    CROWDED,
    ...(basis.isGuest ? [] : [UNLIMITED]),
    ofTimes(basis),
    ONLY_PODS,
    ...notes.lines,
    ...(room.assumptions ?? []),
    ...(lacksZonal ? ['Volumes are local, since only simulated nodes have some that move within a zone.'] : []),
    ...(noRequests === undefined ? [] : [`No requests were sent: ${noRequests}.`]),
  ];
}

function ofNodes({ own: { settings, parameters = {} }, isGuest }: Basis): string {
  const { workers, zones, rebootMs } = settings;
  const size = `${parameters['cpu']} CPUs and ${parameters['memory']}`;
  const nodes = isGuest
    ? `Pods have the cluster's nodes apart from node-1, and each is taken to hold ${size}.`
    : `Pods have ${workers} nodes in ${Math.min(zones, workers)} zones, each with ${size}.`;
  const dead = 'A dead one never returns, and nobody deletes its Node or its pods.';
  return `${nodes} A drained node stays away for ${formatDuration(rebootMs)}. ${dead}`;
}

function ofTimes({ own: { parameters = {} }, isGuest, graceMs }: Basis): string {
  const toleration = isGuest ? "the cluster's default toleration" : `${parameters['toleration']}s`;
  const grace =
    graceMs === undefined
      ? ''
      : ` count ${formatDuration(graceMs)} until it is missed, which chance moves by some seconds, and`;
  const times = `The adjusted times${grace} are rounded up to ${formatDuration(TIME_STEP_MS)}.`;
  return `A pod stays on a dead node for ${toleration} after that is missed, unless it says otherwise. ${times}`;
}
