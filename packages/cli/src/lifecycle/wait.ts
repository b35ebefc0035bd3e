import { isConditionTrue, type Lease, type Node, resources } from '@wherry/api';
import { type ApiClient, createClient, readConnection, withTimeout } from '@wherry/client';
import { Failure } from '@wherry/kubectl/failure';
import type { Context } from '../context/context.ts';
import { waitLimitMs } from '../context/wait-limit.ts';
import { requestHealth } from '../daemons/health.ts';
import { lastLogMessage } from '../daemons/logs.ts';
import { type ObservedDaemon, observeDaemons } from '../daemons/records.ts';
import { stateOf } from '../host/process-identity.ts';
import { isServer } from '../specs/specs.ts';
import type { DaemonSpec } from '../state/daemon-spec.ts';
import type { ClusterLayout } from '../state/layout.ts';

const POLL_MS = 40;
/** The last attempt gets this long, so that its result is reported and not just its timeout. */
const ATTEMPT_MS_MIN = 2_000;
/** A TLS handshake costs as much as ten requests, and `up` sends some thirty requests at once. */
const CONNECTIONS_MAX = 3;
const API_MS_MAX = 30_000;
const NODES_MS_MAX = 60_000;
const HEALTH_MS_MAX = 30_000;
/** Upstream's programs take several times as long to start. */
const OFFICIAL_MS_MAX = 120_000;

/** Runs `work` with an admin client, and closes the client. */
export async function withAdminClient<T>(layout: ClusterLayout, work: (client: ApiClient) => Promise<T>): Promise<T> {
  const client = createClient({ ...readConnection(layout.kubeconfig), connectionsMax: CONNECTIONS_MAX });
  return work(client).finally(() => client.close());
}

/** Waits until /readyz succeeds. @throws Failure on timeout, or when a store or API server exits */
export async function waitForApi(context: Context, layout: ClusterLayout, client: ApiClient): Promise<void> {
  const isOfficial = observeDaemons(layout).some(({ record }) => record.spec.official !== undefined);
  const pace = isOfficial ? { msMax: OFFICIAL_MS_MAX, everyMs: 250 } : { msMax: API_MS_MAX };
  const wait: Wait = { context, layout, needed: isServer, ...pace, what: 'the API server' };
  await waitUntil(wait, async (signal) => {
    const response = await client.raw({ method: 'GET', path: '/readyz', whole: true, signal });
    return { done: response.status === 200, detail: '' };
  });
}

/** kube-controller-manager is healthy some seconds before its controllers run. Until then no pod is admitted. */
export function waitForControllers(context: Context, layout: ClusterLayout): Promise<void> {
  const needed = ({ official }: DaemonSpec) => official !== undefined;
  const wait: Wait = { context, layout, needed, msMax: OFFICIAL_MS_MAX, everyMs: 250, what: 'kube-controller-manager' };
  return withAdminClient(layout, (client) =>
    waitUntil(wait, async (signal) => {
      await client.get(resources.serviceaccounts, 'default', { namespace: 'default', signal });
      return { done: true, detail: '' };
    }),
  );
}

/**
 * Retries idempotent work until it succeeds: a balancer may still close connections to servers that have just started.
 */
export function retryUntilDone(
  context: Context,
  layout: ClusterLayout,
  what: string,
  work: (signal: AbortSignal) => Promise<void>,
): Promise<void> {
  return waitUntil({ context, layout, needed: isServer, msMax: API_MS_MAX, everyMs: 500, what }, async (signal) => {
    await work(signal);
    return { done: true, detail: '' };
  });
}

/** Waits until these nodes are registered and Ready. @returns the nodes */
export async function waitForNodes(
  context: Context,
  layout: ClusterLayout,
  client: ApiClient,
  names: readonly string[],
  report: (detail: string) => void,
): Promise<readonly Node[]> {
  let nodes: readonly Node[] = [];
  const wait: Wait = { context, layout, needed: () => true, msMax: NODES_MS_MAX, what: `nodes ${names.join(', ')}` };
  await waitUntil(wait, async (signal) => {
    const found = await client.list(resources.nodes, { signal });
    nodes = found.items.filter(({ metadata }) => names.includes(metadata.name));
    const ready = new Set(nodes.filter(isReady).map(({ metadata }) => metadata?.name));
    const scope = { namespace: 'kube-node-lease', signal };
    const leases = ready.size === 0 ? [] : (await client.list(resources.leases, scope)).items;
    const alive = new Set(leases.filter((lease) => isFresh(layout, lease)).map(({ metadata }) => metadata.name));
    const waiting = names.filter((name) => !ready.has(name) || !alive.has(name));
    report(`${names.length - waiting.length} of ${names.length} nodes are Ready`);
    const reason = nodes.map(notReadyReason).find((text) => text !== undefined);
    return { done: waiting.length === 0, detail: `${waiting.join(', ')} not Ready${reason ? `: ${reason}` : ''}` };
  });
  return nodes;
}

export interface DaemonProblem {
  readonly name: string;
  readonly problem: string;
}

export class Unhealthy extends Failure {
  constructor(cluster: string, daemons: readonly DaemonProblem[]) {
    const lines = daemons.map(({ name, problem }) => `\n  ${name}: ${problem}`).join('');
    super(
      `Cluster "${cluster}" is not healthy; it stays as it is for "wherry doctor" and "wherry daemon logs":${lines}`,
    );
  }
}

/** The NOSPACE alarm is part of the store's data: neither waiting nor other flags end it. */
export const isStoreAlarm = ({ problem }: DaemonProblem): boolean => problem === '[-]space failed: NOSPACE alarm';

/** Waits until every daemon is healthy or has exited, or the time limit passes. @returns the unhealthy daemons */
export async function waitForHealth(context: Context, layout: ClusterLayout): Promise<readonly DaemonProblem[]> {
  const deadlineMs = context.clock.monotonicMs() + waitLimitMs(context, HEALTH_MS_MAX);
  const healthy = new Set<string>();
  for (;;) {
    const pending = observeDaemons(layout).filter(
      ({ record, state }) => state === 'gone' || !healthy.has(record.spec.name),
    );
    const problems = await Promise.all(pending.map((daemon) => diagnoseDaemon(layout, daemon)));
    for (const [index, { record }] of pending.entries())
      if (problems[index] === undefined) healthy.add(record.spec.name);
    const isSettled = pending.every(({ state }, index) => {
      const problem = problems[index];
      return state === 'gone' || problem === undefined || isStoreAlarm(problem);
    });
    if (isSettled || context.clock.monotonicMs() > deadlineMs)
      return problems.filter((problem) => problem !== undefined);
    await context.clock.sleep(POLL_MS, context.signal);
  }
}

/** Why a daemon is unhealthy, from its /healthz or its log; undefined if it is healthy. */
export async function diagnoseDaemon(
  layout: ClusterLayout,
  { record, state }: ObservedDaemon,
): Promise<DaemonProblem | undefined> {
  const { name, probe } = record.spec;
  if (state === 'gone') return { name, problem: `ended: ${await lastLogMessage(layout, name)}` };
  if (state === 'paused') return { name, problem: 'paused' };
  const response = await requestHealth(probe);
  if (response?.status === 200) return undefined;
  if (response === undefined) return { name, problem: `does not answer: ${await lastLogMessage(layout, name)}` };
  const lines = response.body.trim().split('\n');
  const failed = lines.filter((line) => line.startsWith('[-]'));
  return { name, problem: (failed.length > 0 ? failed : lines).join('; ') };
}

/** Whether the current kubelet process has renewed the Lease. A stopped node stays Ready for a while. */
function isFresh(layout: ClusterLayout, lease: Lease): boolean {
  const node = lease.metadata?.name;
  const kubelet = observeDaemons(layout).find(
    ({ record }) => record.spec.kind === 'kubelet' && record.spec.node === node,
  );
  return kubelet !== undefined && Date.parse(lease.spec?.renewTime ?? '') >= Date.parse(kubelet.record.startedAt);
}

export function isReady(node: Node): boolean {
  return isConditionTrue(node.status?.conditions, 'Ready');
}

export const notReadyReason = (node: Node): string | undefined =>
  isReady(node) ? undefined : (node.status?.conditions?.find(({ type }) => type === 'Ready')?.message ?? 'no status');

interface Wait {
  readonly context: Context;
  readonly layout: ClusterLayout;
  /** Selects the daemons whose exit ends the wait. */
  readonly needed: (spec: DaemonSpec) => boolean;
  readonly msMax: number;
  readonly what: string;
  readonly everyMs?: number;
}

/**
 * Polls `check`, whose signal aborts at the time limit.
 * @throws Failure with the last detail on timeout, or when a needed daemon exits
 */
export async function waitUntil(
  { context, layout, needed, msMax, what, everyMs = POLL_MS }: Wait,
  check: (signal: AbortSignal) => Promise<{ readonly done: boolean; readonly detail: string }>,
): Promise<void> {
  const limitMs = waitLimitMs(context, msMax);
  const deadlineMs = context.clock.monotonicMs() + limitMs;
  let reason = 'no answer';
  for (;;) {
    try {
      const leftMs = Math.max(ATTEMPT_MS_MIN, deadlineMs - context.clock.monotonicMs());
      const { done, detail } = await withTimeout(context.clock, leftMs, (timeout) =>
        check(AbortSignal.any([context.signal, timeout])),
      );
      if (done) return;
      if (detail !== '') reason = detail;
    } catch (error) {
      context.signal.throwIfAborted();
      // A server that is starting refuses connections or responds with 503.
      reason = error instanceof Error ? error.message : String(error);
    }
    for (const { record } of observeDaemons(layout)) {
      if (needed(record.spec) && stateOf(record.process) === 'gone') {
        throw new Failure(`${record.spec.name} ended: ${await lastLogMessage(layout, record.spec.name)}`);
      }
    }
    if (context.clock.monotonicMs() >= deadlineMs)
      throw new Failure(`Waited ${limitMs / 1000} s (--timeout) for ${what}: ${reason}`);
    await context.clock.sleep(everyMs, context.signal);
  }
}
