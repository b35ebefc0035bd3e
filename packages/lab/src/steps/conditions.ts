// The conditions of the steps `until` and `assert`, one row for each kind.
//
// The problem. A condition is polled, is printed in reports, and decides on which clusters its experiment can run.
// If each of those places knew the conditions for itself, a new one would be forgotten in some of them.
//
// The idea. A condition gets its `kind` when its file is read, and all that a step asks about it is in that kind's row.
// What other folders know, such as the event that made it true, is a switch on the kind that the compiler checks.
//
// The invariant. A check returns true only for what it has observed, and otherwise says what it has found instead.
// What a record lacks is "not known", and never proof that something did not happen.
import {
  type ApiObject,
  controllerOf,
  type EndpointSlice,
  type Node,
  objectKey,
  type Pod,
  resources,
} from '@wherry/api';
import { unlessNotFound, withTimeout } from '@wherry/client';
import { suggest } from '@wherry/formats';
import { strayContainers } from '../checks/container-runs.ts';
import { settledResources } from '../checks/settled.ts';
import type { Condition, ConditionKind } from '../experiments/experiment.ts';
import { sourceOf } from '../facts/names.ts';
import type { Observation } from '../facts/observations.ts';
import type { Need } from '../members/capabilities.ts';
import type { Member } from '../members/member.ts';
import { CHECK_EVERY_MS } from '../models/model-checker.ts';
import type { TimelineEvent } from '../record/event.ts';
import { type Gap, isTotal, lacks } from '../record/gaps.ts';
import { needsOfCommand, splitArguments } from './command-line.ts';
import type { ConditionContext } from './condition-context.ts';
import { judgeEndpoints, judgeNode, judgeObject, judgePods, podsOf, slicesOf, unmetSpecsOf } from './judge-objects.ts';
import { type ObjectQuery, selecting } from './object-query.ts';
import { findObject } from './objects.ts';
import { NeverHolds, NotKnown, POLL_MS_MAX, type PollOptions } from './polling.ts';

/** Writes count as stopped after this long without an acknowledgement. */
const SILENCE_MS = 2_000;
const UNMET_SHOWN_MAX = 5;
const REQUEST_TIMEOUT_MS = 5_000;
/** Each real command is a process, so polling one without a pause would take a whole core. */
const REAL_COMMAND_PAUSE_MS = 500;

/** True if the condition holds, otherwise a description of the actual state. */
type Answer = true | string;

interface Row<Own> {
  /** Describes the condition for the terminal and the report. */
  text(condition: Own): string;
  needs(condition: Own): readonly Need[];
  /** @throws NeverHolds if waiting longer cannot help */
  check(condition: Own, context: ConditionContext, signal: AbortSignal): Answer | Promise<Answer>;
  /** Gives the check of a condition on objects as a function of them, so that their changes can date the condition. */
  objects?(condition: Own): ObjectQuery;
  /** Tells whether this pod or set may explain why a condition that depends on pods does not hold. */
  dependsOn?(object: ApiObject, condition: Own, labNamespace: string): boolean;
  /** Returns the shortest pause between two polls of a costly check. */
  pauseMsMin?(options: Pick<PollOptions, 'slowsDown'>): number;
  /** The condition reads what only an experiment observes, so a challenge cannot have it. */
  readonly needsExperiment?: true;
}

const onlyApi = (): readonly Need[] => [];
const outsideLab = ({ metadata }: ApiObject, _: Condition, lab: string): boolean => metadata?.namespace !== lab;

const rows: { readonly [Kind in ConditionKind]: Row<Condition<Kind>> } = {
  writes: {
    text: ({ writes }) => `writes are ${writes}`,
    needs: onlyApi,
    check({ writes }, { acknowledgedMs, sinceMs, clock }) {
      const lastMs = acknowledgedMs.at(-1) ?? 0;
      if (writes === 'acknowledged') {
        return lastMs > sinceMs || 'no write was acknowledged since';
      }
      return clock.now() - lastMs > SILENCE_MS || 'writes are acknowledged';
    },
    needsExperiment: true,
  },
  leader: {
    text({ leader, changed }) {
      const which = changed ? 'another' : 'the same';
      return `${changed === undefined ? 'a' : which} ${leader} leads`;
    },
    needs: () => ['daemons'],
    async check({ leader, changed }, { cluster, ledBefore }) {
      const members = await cluster.members();
      const names = members.filter((member) => member.kind === leader && member.leader).map(({ name }) => name);
      const isOther = names[0] !== ledBefore.get(leader);
      const holds = names.length === 1 && (changed === undefined || changed === isOther);
      return holds || `leaders: ${names.join(', ') || 'none'}`;
    },
  },
  daemon: {
    text: ({ daemon, state }) => `${daemon} is ${state}`,
    needs: () => ['daemons'],
    async check({ daemon, state }, { cluster }) {
      const members = await cluster.members();
      const [found, second] = daemonsNamed(daemon, members);
      if (second !== undefined) {
        throw new NeverHolds(notOneDaemon(daemon, members));
      }
      // A later step, or another branch, may still add it.
      if (found === undefined) {
        return notOneDaemon(daemon, members);
      }
      return found.state === state || `${daemon} is ${found.state}`;
    },
  },
  node: {
    text: ({ node, ready }) => `${node} is ${ready ? 'Ready' : 'NotReady'}`,
    needs: onlyApi,
    async check(condition, { client }, signal) {
      return judgeNode(condition, await client.get(resources.nodes, condition.node, { signal }));
    },
    objects: (condition) => ({
      resources: ['nodes'],
      selects: ({ metadata }) => metadata?.name === condition.node,
      holds: ([node]) => node !== undefined && judgeNode(condition, node as Node) === true,
    }),
  },
  pods: {
    text({ pods, ready, onNode, notOnNode }) {
      const elsewhere = notOnNode === undefined ? '' : ` on nodes other than ${notOnNode}`;
      return `${ready} pods ${pods} are ready${onNode === undefined ? elsewhere : ` on ${onNode}`}`;
    },
    needs: onlyApi,
    async check(condition, { client }, signal) {
      const { items } = await client.list(resources.pods, { ...podsOf(condition), signal });
      return judgePods(condition, items);
    },
    objects: (condition) => ({
      resources: ['pods'],
      selects: selecting(podsOf(condition)),
      holds: (pods) => judgePods(condition, pods as Pod[]) === true,
    }),
    dependsOn: (object, condition) => selecting(podsOf(condition))(object),
  },
  settled: {
    text: ({ settled }) => `namespace ${settled} has settled`,
    needs: onlyApi,
    check: checkSettled,
    objects: ({ settled }) => ({
      resources: settledResources.map(({ resource }) => resource),
      selects: ({ kind, metadata }) => kind === 'Node' || (metadata?.namespace ?? metadata?.name) === settled,
      holds: (objects) => unmetSpecsOf(objects).length === 0,
    }),
    dependsOn: ({ metadata }, { settled }) => metadata?.namespace === settled,
    // The check lists a dozen resources.
    pauseMsMin: () => POLL_MS_MAX,
  },
  workloads: {
    text: ({ workloads }) => `the workloads ${workloads === 'ready' ? 'are ready' : 'have recovered'}`,
    needs: onlyApi,
    check({ workloads }, { checkWorkloads }, signal) {
      if (checkWorkloads === undefined) {
        throw new NeverHolds('nothing is loaded');
      }
      return checkWorkloads(workloads, signal);
    },
    // This condition also depends on the faults, so `recoveredMs` dates it.
    objects: () => ({ resources: ['pods'], selects: () => true, holds: () => false }),
    dependsOn({ metadata }, _, labNamespace) {
      // Only a StatefulSet waits for a pod to go before it makes the next.
      const mayMatter = !metadata?.deletionTimestamp || controllerOf(metadata)?.kind === 'StatefulSet';
      return metadata?.namespace !== labNamespace && mayMatter;
    },
    pauseMsMin: () => POLL_MS_MAX,
  },
  converged: {
    text: () => 'the cluster has converged',
    needs: () => ['simulation'],
    check(_, { models }) {
      if (models === undefined) {
        throw new NeverHolds('the condition "converged" needs an experiment with --simulate');
      }
      const { outstanding, overdue } = models.progress();
      if (overdue.length > 0) {
        throw new NeverHolds(firstOf(overdue));
      }
      return outstanding.length === 0 || firstOf(outstanding);
    },
    pauseMsMin: () => CHECK_EVERY_MS,
    needsExperiment: true,
  },
  endpoints: {
    text: ({ endpoints, count }) => `${endpoints} has ${count} endpoints`,
    needs: onlyApi,
    async check(condition, { client }, signal) {
      const { items } = await client.list(resources.endpointslices, { ...slicesOf(condition), signal });
      return judgeEndpoints(condition, items);
    },
    objects: (condition) => ({
      resources: ['endpointslices'],
      selects: selecting(slicesOf(condition)),
      holds: (slices) => judgeEndpoints(condition, slices as EndpointSlice[]) === true,
    }),
    dependsOn: ({ metadata }, condition) => metadata?.namespace === slicesOf(condition).namespace,
  },
  object: {
    text({ object, exists, contains }) {
      const present = contains ? `contains ${JSON.stringify(contains)}` : 'exists';
      return `${object} ${exists === false ? 'is gone' : present}`;
    },
    needs: onlyApi,
    async check(condition, { client }, signal) {
      const { resource, name, ...where } = await findObject(client, condition.object, signal);
      const found = await unlessNotFound(client.get(resource, name, { ...where, signal }));
      return judgeObject(condition, found);
    },
    objects(condition) {
      const [plural = '', first = '', second] = condition.object.split('/');
      const keys = second === undefined ? [first, `default/${first}`] : [second, `${first}/${second}`];
      return {
        resources: [plural],
        selects: (object) => keys.includes(objectKey(object)),
        holds: ([object]) => judgeObject(condition, object) === true,
      };
    },
    dependsOn: outsideLab,
  },
  run: {
    text: ({ run, matches }) => `wherry ${run} prints ${matches}`,
    needs: ({ run }) => needsOfCommand(run),
    async check({ run, matches }, { cluster }) {
      const { output } = await cluster.command(splitArguments(run));
      return new RegExp(matches).test(output) || `output: ${output.trim().slice(-500)}`;
    },
    dependsOn: outsideLab,
    pauseMsMin: ({ slowsDown }) => (slowsDown === true ? 0 : REAL_COMMAND_PAUSE_MS),
  },
  traffic: {
    text: ({ is }) => `requests are ${is}`,
    needs: onlyApi,
    check({ traffic: name, is }, { traffic, noTraffic }) {
      const reason = noTraffic.get(name);
      if (reason !== undefined) {
        throw new NeverHolds(reason);
      }
      const failures = traffic.get(name)?.recentFailures;
      if (failures === undefined) {
        return `there is no traffic "${name}" yet`;
      }
      return (failures === 0) === (is === 'succeeding') || `${failures} of the last requests failed`;
    },
    dependsOn: outsideLab,
  },
  event: {
    text: ({ event, logged }) => `${logged ? 'a' : 'no'} daemon has logged "${event}"`,
    needs: () => ['logs'],
    async check({ event, logged }, context) {
      const found = firstMatching(await context.events(), event);
      if (found === undefined) {
        return notKnown('events', context) ?? (!logged || 'no daemon has logged it');
      }
      return logged || eventLine(found);
    },
  },
  fact: {
    text: ({ fact, seen = true, since }) =>
      `"${fact}" is ${seen ? 'seen' : 'not seen'}${since === undefined ? '' : ` after "${since}"`}`,
    needs: onlyApi,
    async check({ fact, seen = true, since }, context) {
      const observations = await observedSince(since, context);
      if (observations === undefined) {
        return `the step "${since}" has not completed`;
      }
      const facts = new Set(observations.map((each) => each.fact));
      const unknown = facts.has(fact) ? undefined : notKnown(sourceOf(fact), context);
      return unknown ?? (facts.has(fact) === seen || `seen: ${[...facts].sort().join(', ') || 'nothing'}`);
    },
    needsExperiment: true,
  },
  clients: {
    text: ({ clients, status, are }) => `"${clients}" ${status === undefined ? `are ${are}` : `gets status ${status}`}`,
    needs: onlyApi,
    check({ clients: name, status, are }, context) {
      const load = context.clients.get(name);
      if (load === undefined) {
        return `there are no clients "${name}"`;
      }
      const { tally, clients } = load;
      if (status !== undefined) {
        return tally.answered(status) > 0 || tally.summary;
      }
      const counts = `${tally.clientsThat(true)} succeed and ${tally.clientsThat(false)} fail`;
      return tally.state.are === are || `of ${clients} clients ${counts} (${tally.summary})`;
    },
  },
};

export function rowOf<Kind extends ConditionKind>({ kind }: Condition<Kind>): Row<Condition<Kind>> {
  return rows[kind];
}

export function checkCondition(condition: Condition, context: ConditionContext): Promise<Answer> {
  const row = rowOf(condition);
  return withTimeout(context.clock, REQUEST_TIMEOUT_MS, async (signal) => row.check(condition, context, signal));
}

/** What a cluster must have, beyond the Kubernetes API, for the condition to be checked on it. */
export const needsOfCondition = (condition: Condition): readonly Need[] => rowOf(condition).needs(condition);

/** @returns undefined for a condition that is not about objects */
export const objectQuery = (condition: Condition): ObjectQuery | undefined => rowOf(condition).objects?.(condition);

/** A daemon has its own name, and that of its kind. */
export function daemonsNamed(name: string, members: readonly Member[]): readonly Member[] {
  const exact = members.filter((member) => member.name === name);
  return exact.length > 0 ? exact : members.filter(({ kind }) => kind === name);
}

export function notOneDaemon(name: string, members: readonly Member[]): string {
  const found = daemonsNamed(name, members).map((member) => member.name);
  const all = members.map((member) => member.name);
  return found.length === 0
    ? `there is no daemon "${name}"${suggest(name, all)}`
    : `"${name}" is ${found.length} daemons: name one, such as ${found[0]}`;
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
  const fromMs = step === undefined ? 0 : afterMs.get(step);
  if (fromMs === undefined) {
    return undefined;
  }
  return (await observed(fromMs)).filter(({ atMs }) => atMs >= fromMs);
}

/** @throws NotKnown if the record has nothing of that part */
function notKnown(part: Gap['of'][number] | undefined, { gaps }: ConditionContext): string | undefined {
  const gap = part && lacks(gaps(), part);
  if (gap === undefined) {
    return undefined;
  }
  const answer = `not known: ${gap.text}`;
  if (isTotal(gap)) {
    throw new NotKnown(answer);
  }
  return answer;
}

async function checkSettled(
  { settled: namespace }: Condition<'settled'>,
  { client, containers }: ConditionContext,
  signal: AbortSignal,
): Promise<Answer> {
  const objects: ApiObject[] = [];
  for (const resource of settledResources) {
    const fieldSelector = resource === resources.namespaces ? `metadata.name=${namespace}` : '';
    const { items } = await client.list(resource, { ...(resource.namespaced && { namespace }), fieldSelector, signal });
    objects.push(...items.map((item) => ({ ...item, kind: resource.kind })));
  }
  const runs = containers?.runs.filter(({ identity }) => identity.startsWith(`${namespace}/`)) ?? [];
  const pods = objects.filter(({ kind }) => kind === 'Pod') as Pod[];
  const unmet = [...unmetSpecsOf(objects), ...strayContainers(runs, pods)];
  return unmet.length === 0 || firstOf(unmet);
}

const firstOf = (problems: readonly string[]): string => problems.slice(0, UNMET_SHOWN_MAX).join('; ');
