import { readFileSync } from 'node:fs';
import { type Lease, type Node, resources } from '@wherry/api';
import { type ApiClient, createClient, loadKubeconfig } from '@wherry/client';
import { Failure } from '@wherry/kubectl/failure';
import type { Context } from '../context.ts';
import { askProbe } from '../daemons/health.ts';
import { stateOf } from '../daemons/process-identity.ts';
import { type ObservedDaemon, observeDaemons } from '../daemons/records.ts';
import type { DaemonSpec } from '../daemons/spec.ts';
import { lastWords } from '../daemons/start.ts';
import { waitLimitMs } from '../wait-limit.ts';
import type { ClusterLayout } from './layout.ts';
import { isServer } from './specs.ts';

const POLL_MS = 40;
const API_MS_MAX = 30_000;
const NODES_MS_MAX = 60_000;
const HEALTH_MS_MAX = 30_000;

/** The administrator's client; close it when done. */
export function adminClient(layout: ClusterLayout): ApiClient {
  const text = readFileSync(layout.kubeconfig, 'utf8');
  return createClient(loadKubeconfig(text, (path) => readFileSync(path, 'utf8')).connection);
}

/** Waits until the API server says that it is ready. @throws Failure when a daemon ends meanwhile, or after a time limit */
export async function waitForApi(context: Context, layout: ClusterLayout, client: ApiClient): Promise<void> {
  const wait: Wait = { context, layout, needed: isServer, msMax: API_MS_MAX, what: 'the API server' };
  await waitUntil(wait, async () => {
    const response = await client.raw({ method: 'GET', path: '/readyz', signal: context.signal });
    return { done: response.status === 200, detail: '' };
  });
}

/** Does what may be done twice until it has worked: a balancer may still cut connections to servers that have just started. */
export function untilDone(
  context: Context,
  layout: ClusterLayout,
  what: string,
  work: () => Promise<void>,
): Promise<void> {
  return waitUntil({ context, layout, needed: isServer, msMax: API_MS_MAX, everyMs: 500, what }, async () => {
    await work();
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
  const { signal } = context;
  let nodes: readonly Node[] = [];
  const wait: Wait = { context, layout, needed: () => true, msMax: NODES_MS_MAX, what: `nodes ${names.join(', ')}` };
  await waitUntil(wait, async () => {
    const [found, leases] = await Promise.all([
      client.list(resources.nodes, { signal }),
      client.list(resources.leases, { namespace: 'kube-node-lease', signal }),
    ]);
    nodes = found.items.filter(({ metadata }) => names.includes(metadata?.name ?? ''));
    const ready = new Set(nodes.filter(isReady).map(({ metadata }) => metadata?.name));
    const alive = new Set(leases.items.filter((lease) => isFresh(layout, lease)).map(({ metadata }) => metadata?.name));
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

/** Waits until every daemon has said that it is healthy, or has ended. @returns those that did not within the limit */
export async function waitForHealth(context: Context, layout: ClusterLayout): Promise<readonly DaemonProblem[]> {
  const deadlineMs = context.clock.monotonicMs() + waitLimitMs(context, HEALTH_MS_MAX);
  const healthy = new Set<string>();
  for (;;) {
    const open = observeDaemons(layout).filter(
      ({ record, state }) => state === 'gone' || !healthy.has(record.spec.name),
    );
    const asked = await Promise.all(open.map((daemon) => problemOf(layout, daemon)));
    for (const [index, { record }] of open.entries()) if (asked[index] === undefined) healthy.add(record.spec.name);
    const isSettled = open.every(({ record, state }) => state === 'gone' || healthy.has(record.spec.name));
    if (isSettled || context.clock.monotonicMs() > deadlineMs) return asked.filter((one) => one !== undefined);
    await context.clock.sleep(POLL_MS, context.signal);
  }
}

/** Why a daemon is not healthy, in its own words where it has any. */
export async function problemOf(
  layout: ClusterLayout,
  { record, state }: ObservedDaemon,
): Promise<DaemonProblem | undefined> {
  const { name, probe } = record.spec;
  if (state === 'gone') return { name, problem: `ended: ${await lastWords(layout, name)}` };
  if (state === 'paused') return { name, problem: 'paused' };
  const answer = await askProbe(probe, '/healthz');
  if (answer?.status === 200) return undefined;
  if (answer === undefined) return { name, problem: `does not answer: ${await lastWords(layout, name)}` };
  const lines = answer.body.trim().split('\n');
  const failed = lines.filter((line) => line.startsWith('[-]'));
  return { name, problem: (failed.length > 0 ? failed : lines).join('; ') };
}

/** Whether the node's kubelet that runs now has renewed it: a node that went down keeps saying Ready for a while. */
function isFresh(layout: ClusterLayout, lease: Lease): boolean {
  const node = lease.metadata?.name;
  const kubelet = observeDaemons(layout).find(
    ({ record }) => record.spec.kind === 'kubelet' && record.spec.node === node,
  );
  return kubelet !== undefined && Date.parse(lease.spec?.renewTime ?? '') >= Date.parse(kubelet.record.startedAt);
}

export function isReady(node: Node): boolean {
  return node.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') === true;
}

export const notReadyReason = (node: Node): string | undefined =>
  isReady(node) ? undefined : (node.status?.conditions?.find(({ type }) => type === 'Ready')?.message ?? 'no status');

interface Wait {
  readonly context: Context;
  readonly layout: ClusterLayout;
  /** Daemons without which waiting is in vain. */
  readonly needed: (spec: DaemonSpec) => boolean;
  readonly msMax: number;
  readonly what: string;
  readonly everyMs?: number;
}

/** @throws Failure with the last detail, when time is over or a needed daemon has ended */
export async function waitUntil(
  { context, layout, needed, msMax, what, everyMs = POLL_MS }: Wait,
  check: () => Promise<{ readonly done: boolean; readonly detail: string }>,
): Promise<void> {
  const limitMs = waitLimitMs(context, msMax);
  const deadlineMs = context.clock.monotonicMs() + limitMs;
  let reason = 'no answer';
  for (;;) {
    try {
      const { done, detail } = await check();
      if (done) return;
      if (detail !== '') reason = detail;
    } catch (error) {
      context.signal.throwIfAborted();
      // Refused connections and 503s are what a server that is starting gives.
      reason = error instanceof Error ? error.message : String(error);
    }
    for (const { record } of observeDaemons(layout)) {
      if (needed(record.spec) && stateOf(record.process) === 'gone') {
        throw new Failure(`${record.spec.name} ended: ${await lastWords(layout, record.spec.name)}`);
      }
    }
    if (context.clock.monotonicMs() > deadlineMs)
      throw new Failure(`Waited ${limitMs / 1000} s (--timeout) for ${what}: ${reason}`);
    await context.clock.sleep(everyMs, context.signal);
  }
}
