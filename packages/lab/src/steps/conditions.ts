import { type ApiObject, isPodReady, objectKey, type Pod, resources } from '@wherry/api';
import { type ApiClient, unlessNotFound, withTimeout } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { strayContainers } from '../checks/container-runs.ts';
import { settledResources, unmetSpecs } from '../checks/settled.ts';
import type { ApiLoad } from '../clients/api-load.ts';
import type { ContainerRuns, ExperimentCluster } from '../cluster/experiment-cluster.ts';
import type { Condition } from '../experiments/experiment.ts';
import type { Observation } from '../facts/observations.ts';
import type { Traffic } from '../load/traffic.ts';
import type { ModelChecker } from '../models/model-checker.ts';
import type { TimelineEvent } from '../record/event.ts';
import { splitArguments, substituteVariables } from './command-line.ts';
import { containsFields } from './contains-fields.ts';
import { findObject } from './objects.ts';

/** Writes count as stopped after this long without an acknowledgement. */
const SILENCE_MS = 2_000;
const UNMET_SHOWN_MAX = 5;
const REQUEST_TIMEOUT_MS = 5_000;

export interface ConditionContext {
  readonly cluster: Pick<ExperimentCluster, 'members' | 'command'>;
  readonly client: ApiClient;
  /** When the last background write was acknowledged. */
  readonly lastWriteMs?: () => number;
  readonly clock: Clock;
  /** The leader of each kind when the latest fault began. */
  readonly ledBefore: ReadonlyMap<string, string>;
  readonly clients: ReadonlyMap<string, Pick<ApiLoad, 'clients' | 'tally'>>;
  readonly traffic: ReadonlyMap<string, Pick<Traffic, 'recentFailures'>>;
  /** The events logged since the run began. */
  readonly events?: () => Promise<readonly TimelineEvent[]>;
  /** What has happened since the run began. */
  readonly observed?: () => Promise<readonly Observation[]>;
  /** When each named step completed. */
  readonly moments?: ReadonlyMap<string, number>;
  readonly containers?: Pick<ContainerRuns, 'runs'> | undefined;
  readonly variables: ReadonlyMap<string, string>;
  /** Only a simulated run has them. */
  readonly models?: Pick<ModelChecker, 'progress'> | undefined;
}

/** Ends the wait for a condition before its time is over. */
export class NeverHolds extends Error {}

/** @returns true if the condition holds, otherwise a description of the actual state */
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
    const last = context.lastWriteMs?.();
    if (last === undefined) throw new Error('the condition "writes" needs the background writes of an experiment');
    if (condition.writes === 'acknowledged') return last > sinceMs || 'no write was acknowledged since';
    return context.clock.now() - last > SILENCE_MS || 'writes are acknowledged';
  }
  if ('leader' in condition) {
    const leaders = (await cluster.members()).filter(({ kind, leader }) => kind === condition.leader && leader);
    const isOther = leaders[0]?.name !== context.ledBefore.get(condition.leader);
    return (leaders.length === 1 && isOther === (condition.changed ?? isOther)) || `leaders: ${names(leaders)}`;
  }
  if ('daemon' in condition) {
    const found = (await cluster.members()).find(({ name }) => name === condition.daemon);
    return found?.state === condition.state || `${condition.daemon} is ${found?.state ?? 'unknown'}`;
  }
  if ('node' in condition) {
    const { status } = await client.get(resources.nodes, condition.node, { signal });
    const ready = status?.conditions?.find(({ type }) => type === 'Ready')?.status;
    return (ready === 'True') === condition.ready || `${condition.node} has Ready ${ready}`;
  }
  if ('pods' in condition) {
    const { namespace = 'default', onNode, notOnNode } = condition;
    const { items } = await client.list(resources.pods, { namespace, labelSelector: condition.pods, signal });
    const ready = items
      .filter(isPodReady)
      .filter(
        ({ spec, metadata }) =>
          metadata.deletionTimestamp === undefined &&
          (onNode === undefined || spec?.nodeName === onNode) &&
          (notOnNode === undefined || spec?.nodeName !== notOnNode),
      );
    return ready.length === condition.ready || `${ready.length} of ${items.length} pods are ready there`;
  }
  if ('settled' in condition) return checkSettled(condition.settled, context, signal);
  if ('converged' in condition) return checkConverged(context);
  if ('endpoints' in condition) {
    const [namespace = '', name = ''] = condition.endpoints.split('/');
    const labelSelector = `kubernetes.io/service-name=${name}`;
    const { items } = await client.list(resources.endpointslices, { namespace, labelSelector, signal });
    const ready = items
      .flatMap(({ endpoints }) => endpoints ?? [])
      .filter(({ conditions }) => conditions?.ready !== false)
      .flatMap(({ addresses }) => addresses);
    return ready.length === condition.count || `${ready.length} addresses`;
  }
  if ('run' in condition) {
    const { output } = await cluster.command(splitArguments(substituteVariables(condition.run, context.variables)));
    return new RegExp(condition.matches).test(output) || `output: ${output.trim().slice(-500)}`;
  }
  if ('traffic' in condition) {
    const failures = context.traffic.get(condition.traffic)?.recentFailures;
    if (failures === undefined) return `there is no traffic "${condition.traffic}" yet`;
    return (failures === 0) === (condition.is === 'succeeding') || `${failures} of the last requests failed`;
  }
  if ('event' in condition) {
    if (context.events === undefined) throw new Error('the condition "event" needs the record of an experiment');
    const pattern = new RegExp(condition.event);
    const found = (await context.events())
      .map(({ lane, text }) => `${lane}: ${text}`)
      .find((line) => pattern.test(line));
    return (found !== undefined) === condition.logged || (found ?? 'no daemon has logged it');
  }
  if ('fact' in condition) return checkFact(condition, context);
  if ('clients' in condition) {
    const load = context.clients.get(condition.clients);
    if (load === undefined) return `there are no clients "${condition.clients}"`;
    const { tally, clients } = load;
    if ('status' in condition) return tally.answered(condition.status) > 0 || tally.summary;
    const succeeding = tally.clientsThat(true);
    const failing = tally.clientsThat(false);
    const holds = condition.are === 'succeeding' ? succeeding === clients : failing > clients / 2;
    return holds || `of ${clients} clients ${succeeding} succeed and ${failing} fail (${tally.summary})`;
  }
  const { resource, name, ...where } = await findObject(client, condition.object, signal);
  const found = await unlessNotFound(client.get(resource, name, { ...where, signal }));
  if (condition.exists === false) return found === undefined || `${condition.object} exists`;
  if (found === undefined) return `${condition.object} does not exist`;
  return containsFields(found, condition.contains ?? {}) || `${condition.object} has other values`;
}

async function checkFact(
  { fact, seen = true, since }: Extract<Condition, { fact: string }>,
  { observed, moments }: ConditionContext,
): Promise<true | string> {
  if (observed === undefined) throw new Error('the condition "fact" needs the record of an experiment');
  const fromMs = since === undefined ? 0 : moments?.get(since);
  if (fromMs === undefined) return `the step "${since}" has not completed`;
  const facts = new Set((await observed()).filter(({ atMs }) => atMs >= fromMs).map((each) => each.fact));
  return facts.has(fact) === seen || `seen: ${[...facts].sort().join(', ') || 'nothing'}`;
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
  const byKind = new Map<string, readonly ApiObject[]>();
  for (const resource of settledResources) {
    const fieldSelector = resource === resources.namespaces ? `metadata.name=${namespace}` : '';
    const { items } = await client.list(resource, { ...(resource.namespaced && { namespace }), fieldSelector, signal });
    byKind.set(resource.kind, items);
  }
  const list = <T extends ApiObject>(kind: string) => (byKind.get(kind) ?? []) as readonly T[];
  const runs = containers?.runs.filter(({ identity }) => identity.startsWith(`${namespace}/`)) ?? [];
  const unmet = [
    ...unmetSpecs({ list, get: (kind, key) => list(kind).find((object) => objectKey(object) === key) }),
    ...strayContainers(runs, list<Pod>('Pod')),
  ];
  return unmet.length === 0 || unmet.slice(0, UNMET_SHOWN_MAX).join('; ');
}

const names = (members: readonly { readonly name: string }[]): string =>
  members.length === 0 ? 'none' : members.map(({ name }) => name).join(', ');
