// What an experiment needs of a cluster, and on which kinds it can therefore run.
import { ownValue } from '@wherry/formats';
import { isFlood } from '../clients/loop.ts';
import { allSteps, type Experiment, hasLimits, type Step } from '../experiments/experiment.ts';
import { type FaultRequest, faultNames, needOfFault } from '../faults/request.ts';
import { hollowNumberOf } from '../faults/select.ts';
import type { Need } from '../members/capabilities.ts';
import { needsOfCommand } from '../steps/command-line.ts';
import { needsOfCondition } from '../steps/conditions.ts';
import { type ClusterKind, clusterKinds } from './kinds.ts';

type Needing = Pick<Experiment, 'steps'> & Partial<Pick<Experiment, 'cluster'>>;

export interface Obstacle {
  /** The part of the experiment, such as `the fault "slow-disk"`. */
  readonly subject: string;
  /** Why the cluster lacks what that needs, as the end of a sentence. */
  readonly reason: string;
}

/** @returns the first thing that keeps the experiment from running on that kind of cluster */
export function obstacleOn(kind: ClusterKind, experiment: Needing): Obstacle | undefined {
  for (const [subject, need] of needsOf(experiment)) {
    const reason = whyLacks(kind, need);
    if (reason !== undefined) {
      return { subject, reason };
    }
  }
  return undefined;
}

/** @returns undefined if that kind of cluster has it */
export function whyLacks(kind: ClusterKind, need: Need): string | undefined {
  const { has, lacksCommands, hasSubcommands = [] } = clusterKinds[kind];
  if (typeof need !== 'string') {
    return hasSubcommands.includes(`${need.command} ${need.verb}`) ? undefined : ownValue(lacksCommands, need.command);
  }
  return has[need] === true ? undefined : has[need];
}

export function kindsFor(experiment: Needing): readonly ClusterKind[] {
  const kinds = Object.keys(clusterKinds) as ClusterKind[];
  return kinds.filter((kind) => obstacleOn(kind, experiment) === undefined);
}

/** @returns undefined if the experiment can run there. Otherwise the reason, and the kinds of cluster that can run it */
export function refusalOn(kind: ClusterKind, experiment: Needing & Pick<Experiment, 'name'>): string | undefined {
  const obstacle = obstacleOn(kind, experiment);
  if (obstacle === undefined) {
    return undefined;
  }
  const places = kindsFor(experiment).map((other) => clusterKinds[other].place);
  const elsewhere = places.length === 0 ? 'No kind of cluster has all that it needs' : `It runs ${or.format(places)}`;
  const { place, refusal = `cannot run ${place}` } = clusterKinds[kind];
  return `"${experiment.name}" ${refusal}: ${obstacle.reason}.\nThat concerns ${obstacle.subject}. ${elsewhere}.`;
}

const or = new Intl.ListFormat('en', { type: 'disjunction' });

export function* needsOf({ cluster, steps }: Needing): Generator<readonly [subject: string, need: Need]> {
  if (cluster?.topology !== undefined) {
    yield ['its "topology"', 'topology'];
  }
  if (cluster?.timeOfDay !== undefined) {
    yield ['its "timeOfDay"', 'simulation'];
  }
  if (cluster !== undefined && cluster.hollowNodes > 0) {
    yield ['its "hollowNodes"', 'hollow-nodes'];
  }
  const all = allSteps(steps);
  if (all.some((step) => step.kind === 'clients' && isFlood(step.request)) && !hasLimits(steps)) {
    yield ['its clients', 'overload'];
  }
  for (const step of all) {
    yield* needsOfStep(step);
    if (step.kind === 'fault') {
      yield* needsOfTargets(step.request);
    }
  }
  if (all.some(({ kind }) => kind === 'traffic') && all.some(hasInlineProgram)) {
    yield ['its pods', 'programs'];
  }
}

function needsOfStep(step: Step): readonly (readonly [subject: string, need: Need])[] {
  const named = (subject: string) => (need: Need) =>
    [typeof need === 'string' ? subject : `the command "${need.command}"`, need] as const;
  if (step.kind === 'fault') {
    return [[`the fault "${step.request.kind}"`, needOfFault(step.request)]];
  }
  if (step.kind === 'run') {
    return needsOfCommand(step.command).map(named('a command'));
  }
  return 'condition' in step
    ? needsOfCondition(step.condition).map(named(`the condition "${step.condition.kind}"`))
    : [];
}

function* needsOfTargets({ kind, targets }: FaultRequest): Generator<readonly [string, Need]> {
  const subject = `the fault "${kind}" on ${targets.join(' and ')}`;
  const names = targets.flatMap((target) => target.split(','));
  if (names.some((name) => /^(metrics-server|local-path|ingress|vertical-pod-autoscaler)\b/.test(name))) {
    yield [subject, 'add-ons'];
  }
  if (
    faultNames[kind].needs === 'limits' &&
    names.some((name) => /^(kubelet|proxy|local-path|node-|worker)/.test(name))
  ) {
    yield [subject, 'node-limits'];
  }
  // Hollow nodes share one process, so only that can silence a single one.
  if (names.some((name) => hollowNumberOf(name) !== undefined)) {
    yield [subject, 'hooks'];
  }
}

function hasInlineProgram(step: Step): boolean {
  return step.kind === 'apply' && /node","(-e|--eval)"/.test(JSON.stringify(step.objects));
}
