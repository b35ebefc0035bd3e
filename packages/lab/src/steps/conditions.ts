import { type ApiObject, type Pod, resources } from '@wherry/api';
import { type ApiClient, unlessNotFound, withTimeout } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { strayContainers } from '../checks/container-runs.ts';
import { settledResources } from '../checks/settled.ts';
import type { ApiLoad } from '../clients/api-load.ts';
import type { Cluster, ContainerRuns } from '../cluster/cluster.ts';
import type { Condition, ConditionOn } from '../experiments/experiment.ts';
import { sourceOf } from '../facts/names.ts';
import type { Observation } from '../facts/observations.ts';
import type { Traffic } from '../load/traffic.ts';
import type { ModelChecker } from '../models/model-checker.ts';
import type { TimelineEvent } from '../record/event.ts';
import { type Gap, lacks } from '../record/gaps.ts';
import { daemonsNamed, notOneDaemon } from './check-cluster.ts';
import { splitArguments } from './command-line.ts';
import { judgeEndpoints, judgeNode, judgeObject, judgePods, slicesOf, unmetSpecsOf } from './judge-objects.ts';
import { findObject } from './objects.ts';

/** Writes count as stopped after this long without an acknowledgement. */
const SILENCE_MS = 2_000;
const UNMET_SHOWN_MAX = 5;
const REQUEST_TIMEOUT_MS = 5_000;

export interface ConditionContext {
  readonly cluster: Pick<Cluster, 'members' | 'command'>;
  readonly client: ApiClient;
  /** When each background write was acknowledged, in order. */
  readonly acknowledgedMs?: readonly number[];
  readonly clock: Clock;
  /** The leader of each kind when the latest fault began. */
  readonly ledBefore: ReadonlyMap<string, string>;
  readonly clients: ReadonlyMap<string, Pick<ApiLoad, 'clients' | 'tally'>>;
  readonly traffic: ReadonlyMap<string, Pick<Traffic, 'recentFailures' | 'succeedingSinceMs' | 'failingSinceMs'>>;
  /** The events logged since the run began. */
  readonly events?: () => Promise<readonly TimelineEvent[]>;
  /** What those events lack. */
  readonly gaps?: () => readonly Gap[];
  /** What has happened from a time on. A fact has at least its first such time. */
  readonly observed?: (fromMs: number) => Promise<readonly Observation[]>;
  /** By step name, the first time that counts as after the step. */
  readonly afterMs?: ReadonlyMap<string, number>;
  readonly containers?: Pick<ContainerRuns, 'runs'> | undefined;
  readonly checkWorkloads?: (
    goal: ConditionOn<'workloads'>['workloads'],
    signal: AbortSignal,
  ) => Promise<true | string>;
  /** Why a `traffic` step sends no requests, by its name. */
  readonly noTraffic?: ReadonlyMap<string, string>;
  /** Only a simulated run has them. */
  readonly models?: Pick<ModelChecker, 'progress'> | undefined;
}

/** Ends the wait for a condition before its time is over. */
export class NeverHolds extends Error {}

/**
 * @param sinceMs when the step before was over
 * @returns true if the condition holds, otherwise a description of the actual state
 */
export function checkCondition(
  condition: Condition,
  sinceMs: number,
  context: ConditionContext,
): Promise<true | string> {
  return withTimeout(context.clock, REQUEST_TIMEOUT_MS, (signal) => check(condition, sinceMs, context, signal));
}

async function check(
  condition: Condition,
  sinceMs: number,
  context: ConditionContext,
  signal: AbortSignal,
): Promise<true | string> {
  const { cluster, client } = context;
  if ('writes' in condition) {
    const { acknowledgedMs } = context;
    if (acknowledgedMs === undefined) {
      throw new Error('the condition "writes" needs the background writes of an experiment');
    }
    const last = acknowledgedMs.at(-1) ?? 0;
    if (condition.writes === 'acknowledged') return last > sinceMs || 'no write was acknowledged since';
    return context.clock.now() - last > SILENCE_MS || 'writes are acknowledged';
  }
  if ('leader' in condition) {
    const leaders = (await cluster.members()).filter(({ kind, leader }) => kind === condition.leader && leader);
    const isOther = leaders[0]?.name !== context.ledBefore.get(condition.leader);
    return (leaders.length === 1 && isOther === (condition.changed ?? isOther)) || `leaders: ${names(leaders)}`;
  }
  if ('daemon' in condition) {
    const members = await cluster.members();
    const [found, second] = daemonsNamed(condition.daemon, members);
    if (second !== undefined) throw new NeverHolds(notOneDaemon(condition.daemon, members));
    // A later step, or another branch, may still add it.
    if (found === undefined) return notOneDaemon(condition.daemon, members);
    return found.state === condition.state || `${condition.daemon} is ${found.state}`;
  }
  if ('node' in condition) return judgeNode(condition, await client.get(resources.nodes, condition.node, { signal }));
  if ('pods' in condition) {
    const { namespace = 'default', pods: labelSelector } = condition;
    const { items } = await client.list(resources.pods, { namespace, labelSelector, signal });
    return judgePods(condition, items);
  }
  if ('settled' in condition) return checkSettled(condition.settled, context, signal);
  if ('workloads' in condition) {
    if (context.checkWorkloads === undefined) throw new NeverHolds('nothing is loaded');
    return context.checkWorkloads(condition.workloads, signal);
  }
  if ('converged' in condition) return checkConverged(context);
  if ('endpoints' in condition) {
    const { items } = await client.list(resources.endpointslices, { ...slicesOf(condition.endpoints), signal });
    return judgeEndpoints(condition, items);
  }
  if ('run' in condition) {
    const { output } = await cluster.command(splitArguments(condition.run));
    return new RegExp(condition.matches).test(output) || `output: ${output.trim().slice(-500)}`;
  }
  if ('traffic' in condition) {
    const reason = context.noTraffic?.get(condition.traffic);
    if (reason !== undefined) throw new NeverHolds(reason);
    const failures = context.traffic.get(condition.traffic)?.recentFailures;
    if (failures === undefined) return `there is no traffic "${condition.traffic}" yet`;
    return (failures === 0) === (condition.is === 'succeeding') || `${failures} of the last requests failed`;
  }
  if ('event' in condition) {
    if (context.events === undefined) throw new Error('the condition "event" needs the record of an experiment');
    const found = firstMatching(await context.events(), condition.event);
    if (found === undefined) return notKnown('events', context) ?? (!condition.logged || 'no daemon has logged it');
    return condition.logged || eventLine(found);
  }
  if ('fact' in condition) return checkFact(condition, context);
  if ('clients' in condition) {
    const load = context.clients.get(condition.clients);
    if (load === undefined) return `there are no clients "${condition.clients}"`;
    const { tally, clients } = load;
    if ('status' in condition) return tally.answered(condition.status) > 0 || tally.summary;
    const succeeding = tally.clientsThat(true);
    const failing = tally.clientsThat(false);
    const holds = tally.state.are === condition.are;
    return holds || `of ${clients} clients ${succeeding} succeed and ${failing} fail (${tally.summary})`;
  }
  const { resource, name, ...where } = await findObject(client, condition.object, signal);
  const found = await unlessNotFound(client.get(resource, name, { ...where, signal }));
  return judgeObject(condition, found);
}

const eventLine = ({ lane, text }: TimelineEvent): string => `${lane}: ${text}`;

export function firstMatching(events: readonly TimelineEvent[], pattern: string): TimelineEvent | undefined {
  const expression = new RegExp(pattern);
  return events.find((event) => expression.test(eventLine(event)));
}

/**
 * What has happened after a named step, or since the run began.
 * @returns undefined if that step has not completed
 */
export async function observedSince(
  step: string | undefined,
  { observed, afterMs }: ConditionContext,
): Promise<readonly Observation[] | undefined> {
  if (observed === undefined) throw new Error('the condition "fact" needs the record of an experiment');
  const fromMs = step === undefined ? 0 : afterMs?.get(step);
  if (fromMs === undefined) return undefined;
  return (await observed(fromMs)).filter(({ atMs }) => atMs >= fromMs);
}

async function checkFact(
  { fact, seen = true, since }: ConditionOn<'fact'>,
  context: ConditionContext,
): Promise<true | string> {
  const observations = await observedSince(since, context);
  if (observations === undefined) return `the step "${since}" has not completed`;
  const facts = new Set(observations.map((each) => each.fact));
  const unknown = facts.has(fact) ? undefined : notKnown(sourceOf(fact), context);
  if (unknown !== undefined) return unknown;
  return facts.has(fact) === seen || `seen: ${[...facts].sort().join(', ') || 'nothing'}`;
}

/** What a record lacks is no proof that it did not happen. */
function notKnown(part: Gap['of'][number] | undefined, { gaps }: ConditionContext): string | undefined {
  const gap = part && lacks(gaps?.() ?? [], part);
  return gap && `not known: ${gap.text}`;
}

function checkConverged({ models }: ConditionContext): true | string {
  if (models === undefined) throw new NeverHolds('the condition "converged" needs an experiment with --simulate');
  const { outstanding, overdue } = models.progress();
  if (overdue.length > 0) throw new NeverHolds(overdue.slice(0, UNMET_SHOWN_MAX).join('; '));
  return outstanding.length === 0 || outstanding.slice(0, UNMET_SHOWN_MAX).join('; ');
}

async function checkSettled(
  namespace: string,
  { client, containers }: ConditionContext,
  signal: AbortSignal,
): Promise<true | string> {
  const objects: ApiObject[] = [];
  for (const resource of settledResources) {
    const fieldSelector = resource === resources.namespaces ? `metadata.name=${namespace}` : '';
    const { items } = await client.list(resource, { ...(resource.namespaced && { namespace }), fieldSelector, signal });
    objects.push(...items.map((item) => ({ ...item, kind: resource.kind })));
  }
  const runs = containers?.runs.filter(({ identity }) => identity.startsWith(`${namespace}/`)) ?? [];
  const pods = objects.filter(({ kind }) => kind === 'Pod') as Pod[];
  const unmet = [...unmetSpecsOf(objects), ...strayContainers(runs, pods)];
  return unmet.length === 0 || unmet.slice(0, UNMET_SHOWN_MAX).join('; ');
}

const names = (members: readonly { readonly name: string }[]): string =>
  members.length === 0 ? 'none' : members.map(({ name }) => name).join(', ');
