import { isConditionTrue, type Node, resources } from '@wherry/api';
import { type ApiClient, createClient, readConnection } from '@wherry/client';
import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { counted } from '@wherry/formats';
import { describeError, Failure } from '@wherry/kubectl/failure';
import { hintFor, isHindered } from '@wherry/presets';
import { requestHealth } from '../daemons/health.ts';
import { lastLogMessage } from '../daemons/logs.ts';
import { hasLostNode, LOST_NODE } from '../daemons/lost-node.ts';
import { type ObservedDaemon, observeDaemons } from '../daemons/records.ts';
import {
  type Attempt,
  TimedOut,
  type Wait,
  waitWhileProgressing,
  watchedDaemons,
} from '../daemons/wait-for-progress.ts';
import { isServer } from '../specs/specs.ts';
import type { DaemonSpec } from '../state/daemon-spec.ts';
import { faultsInForce } from '../state/fault-records.ts';
import { findUnreadableSecret, missingKeyCure } from './unreadable-secrets.ts';

/** A TLS handshake costs as much as ten requests, and `up` sends some thirty requests at once. */
const CONNECTIONS_MAX = 3;
/** The `IDLE_MS_MAX` constants limit the time without progress. */
const IDLE_MS_MAX = 30_000;
const NODES_IDLE_MS_MAX = 60_000;
/** Upstream's programs sleep on longer timers. */
const OFFICIAL_IDLE_MS_MAX = 120_000;
const OFFICIAL_POLL_MS = 250;
/** A server that starts as usual has filled its caches by then, and is asked nothing more. */
const SECRETS_CHECK_AFTER_MS = 2_000;

/** Runs `work` with an admin client, and closes the client. */
export async function withAdminClient<T>(
  layout: Pick<ClusterLayout, 'kubeconfig'>,
  work: (client: ApiClient) => Promise<T>,
): Promise<T> {
  const client = createClient({ ...readConnection(layout.kubeconfig), connectionsMax: CONNECTIONS_MAX });
  return work(client).finally(() => client.close());
}

/**
 * Waits until /readyz succeeds.
 * @throws UnreadableSecret; Failure on timeout, or when a store or API server exits
 */
export async function waitForApi(context: Context, layout: ClusterLayout, client: ApiClient): Promise<void> {
  const isOfficial = observeDaemons(layout).some(({ record }) => record.spec.official !== undefined);
  const pace = isOfficial ? { idleMsMax: OFFICIAL_IDLE_MS_MAX, everyMs: OFFICIAL_POLL_MS } : { idleMsMax: IDLE_MS_MAX };
  const wait: DaemonWait = { context, layout, needed: isServer, ...pace, what: 'the API server' };
  let checkMs: number | undefined;
  let unreadable: string | undefined;
  await waitUntil(wait, async (signal) => {
    try {
      await client.raw({ method: 'GET', path: '/readyz', whole: true, signal });
    } catch (error) {
      // As upstream, an API server that cannot read all Secrets never becomes ready.
      if (describeError(error).includes('[-]informer-sync')) {
        checkMs ??= context.clock.monotonicMs() + SECRETS_CHECK_AFTER_MS;
        if (context.clock.monotonicMs() >= checkMs) {
          checkMs = undefined;
          unreadable = await findUnreadableSecret(client, signal);
        }
      }
      if (unreadable === undefined) {
        throw error;
      }
    }
    return { done: true, detail: '' };
  });
  if (unreadable !== undefined) {
    throw new UnreadableSecret(layout, unreadable);
  }
}

/**
 * Retries idempotent work until it succeeds: a balancer may still close connections to servers that have just started.
 * @param needed the daemons whose end makes it fail
 */
export function retryUntilDone(
  context: Context,
  layout: ClusterLayout,
  what: string,
  work: (signal: AbortSignal) => Promise<void>,
  needed = isServer,
): Promise<void> {
  return waitUntil({ context, layout, needed, idleMsMax: IDLE_MS_MAX, everyMs: 500, what }, async (signal) => {
    await work(signal);
    return { done: true, detail: '' };
  });
}

/**
 * Waits until these nodes are registered and Ready.
 * @returns the nodes
 */
export async function waitForNodes(
  context: Context,
  layout: ClusterLayout,
  client: ApiClient,
  names: readonly string[],
  report: (detail: string) => void,
): Promise<readonly Node[]> {
  let nodes: readonly Node[] = [];
  const wait: DaemonWait = {
    context,
    layout,
    needed: () => true,
    idleMsMax: NODES_IDLE_MS_MAX,
    what: `${names.length === 1 ? 'node' : 'nodes'} ${names.join(', ')}`,
  };
  await waitUntil(wait, async (signal) => {
    const found = await client.list(resources.nodes, { signal });
    nodes = found.items.filter(({ metadata }) => names.includes(metadata.name));
    const current = nodes.filter((node) => isSinceStart(layout, node.metadata?.name, lastHeartbeatOf(node)));
    const ready = new Set(current.filter(isReady).map(({ metadata }) => metadata?.name));
    const scope = { namespace: 'kube-node-lease', signal };
    const leases = ready.size === 0 ? [] : (await client.list(resources.leases, scope)).items;
    const renewed = leases.filter(({ metadata, spec }) =>
      isSinceStart(layout, metadata.name, Date.parse(spec?.renewTime ?? '')),
    );
    const alive = new Set(renewed.map(({ metadata }) => metadata.name));
    const waiting = names.filter((name) => !ready.has(name) || !alive.has(name));
    report(`${names.length - waiting.length} of ${counted(names.length, 'node')} Ready`);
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
      `Cluster "${cluster}" is not healthy; it stays as it is for ${hintFor({ name: cluster }, 'doctor')} and ${hintFor({ name: cluster }, 'daemon logs')}:${lines}`,
    );
  }
}

export class UnreadableSecret extends Unhealthy {
  constructor(layout: ClusterLayout, problem: string) {
    super(layout.name, [{ name: 'apiserver', problem: `${problem}. ${missingKeyCure(layout)}` }]);
  }
}

/** The NOSPACE alarm is part of the store's data: neither waiting nor other flags end it. etcd names it in JSON. */
export const isStoreAlarm = ({ problem }: DaemonProblem): boolean =>
  problem === '[-]space failed: NOSPACE alarm' || problem.includes('"reason":"ALARM NOSPACE"');

/**
 * Waits until every selected daemon is healthy or has exited, or progress ends.
 * @returns the unhealthy daemons
 */
export async function waitForHealth(
  context: Context,
  layout: ClusterLayout,
  { select = () => true, idleMsMax = IDLE_MS_MAX }: { select?: (name: string) => boolean; idleMsMax?: number } = {},
): Promise<readonly DaemonProblem[]> {
  const healthy = new Set<string>();
  const diagnose = async (signal?: AbortSignal) => {
    const pending = observeDaemons(layout).filter(
      ({ record, state }) => select(record.spec.name) && (state === 'gone' || !healthy.has(record.spec.name)),
    );
    const found = pending.map(async (daemon) => {
      const problem = await diagnoseDaemon(layout, daemon, signal);
      if (problem === undefined) {
        healthy.add(daemon.record.spec.name);
      }
      return problem === undefined ? [] : [{ problem, isFinal: daemon.state === 'gone' || isStoreAlarm(problem) }];
    });
    return (await Promise.all(found)).flat();
  };
  const watched = watchedDaemons(layout, (spec) => isServer(spec) || (select(spec.name) && !healthy.has(spec.name)));
  let found: Awaited<ReturnType<typeof diagnose>> = [];
  try {
    await waitWhileProgressing(context, { what: 'the daemons', watched, idleMsMax }, async (signal) => {
      found = await diagnose(signal);
      const names = found.filter(({ isFinal }) => !isFinal).map(({ problem }) => problem.name);
      return { done: names.length === 0, detail: `${names.join(', ')} not healthy` };
    });
  } catch (error) {
    if (!(error instanceof TimedOut)) {
      throw error;
    }
    context.terminal.err(`  · ${error.message}`);
    // The last probes were aborted, so they do not say what is wrong.
    found = await diagnose();
  }
  return found.map(({ problem }) => problem);
}

/** Why a daemon is unhealthy, from its /healthz or its log; undefined if it is healthy. */
export async function diagnoseDaemon(
  layout: ClusterLayout,
  daemon: ObservedDaemon,
  signal?: AbortSignal,
): Promise<DaemonProblem | undefined> {
  const { record, state } = daemon;
  const { name, probe } = record.spec;
  if (state === 'gone' && record.killedBy !== undefined) {
    return { name, problem: `killed by ${record.killedBy}` };
  }
  if (state === 'gone') {
    return { name, problem: `ended: ${await lastLogMessage(layout, name)}` };
  }
  if (state === 'paused') {
    return { name, problem: 'paused' };
  }
  if (hasLostNode(daemon)) {
    return { name, problem: LOST_NODE };
  }
  const response = await requestHealth(probe, signal);
  if (response?.status === 200) {
    return undefined;
  }
  if (response === undefined) {
    return { name, problem: `does not answer: ${await lastLogMessage(layout, name)}` };
  }
  const lines = response.body.trim().split('\n');
  const failed = lines.filter((line) => line.startsWith('[-]'));
  return { name, problem: (failed.length > 0 ? failed : lines).join('; ') };
}

/** Whether the node's current kubelet ran at that time. A stopped node keeps its status and its Lease for a while. */
function isSinceStart(layout: ClusterLayout, node: string | undefined, timeMs: number): boolean {
  const kubelet = observeDaemons(layout).find(
    ({ record }) => record.spec.kind === 'kubelet' && record.spec.node === node,
  );
  return kubelet !== undefined && timeMs >= Date.parse(kubelet.record.startedAt);
}

/** A condition's times are whole seconds, so this is the end of that second. */
function lastHeartbeatOf({ status }: Node): number {
  const ready = status?.conditions?.find(({ type }) => type === 'Ready');
  return Date.parse(ready?.lastHeartbeatTime ?? '') + 999;
}

export function isReady(node: Node): boolean {
  return isConditionTrue(node.status?.conditions, 'Ready');
}

export const notReadyReason = (node: Node): string | undefined =>
  isReady(node) ? undefined : (node.status?.conditions?.find(({ type }) => type === 'Ready')?.message ?? 'no status');

interface DaemonWait extends Omit<Wait, 'watched' | 'onSample'> {
  readonly context: Context;
  readonly layout: ClusterLayout;
  /** Selects the daemons whose exit ends the wait. Their progress prolongs it, as does that of the servers. */
  readonly needed: (spec: DaemonSpec) => boolean;
}

/**
 * Polls `check` while the daemons make progress. An error of `check` is an attempt that failed.
 * @throws TimedOut with the last detail; Failure when a needed daemon exits
 */
export async function waitUntil(
  { context, layout, needed, ...wait }: DaemonWait,
  check: (signal: AbortSignal) => Promise<Attempt>,
): Promise<void> {
  // The others may do without a daemon that is gone because of a fault.
  const isHeldByFault = (spec: DaemonSpec): boolean => isHindered(faultsInForce(layout, context.clock.now()), spec);
  const findExited = () =>
    observeDaemons(layout).find(
      ({ record: { spec }, state }) => needed(spec) && state === 'gone' && !isHeldByFault(spec),
    )?.record.spec.name;
  const exited = new AbortController();
  const watched = watchedDaemons(layout, (spec) => needed(spec) || isServer(spec));
  // A request that depends on a daemon which has exited may never be answered.
  const onSample = (): void => {
    if (findExited() !== undefined) {
      exited.abort();
    }
  };
  await waitWhileProgressing(context, { ...wait, watched, onSample }, async (signal) => {
    const attempt = await check(AbortSignal.any([signal, exited.signal])).catch((error: unknown) => {
      signal.throwIfAborted();
      // A server that is starting refuses connections or responds with 503.
      return { done: false, detail: firstProblem(error instanceof Error ? error.message : String(error)) };
    });
    const name = attempt.done ? undefined : findExited();
    if (name !== undefined) {
      throw new Failure(`${name} ended: ${await lastLogMessage(layout, name)}`);
    }
    return attempt;
  });
}

/** Shortens an error to one line. That of /readyz lists every check, with `[+]` before those that pass. */
const firstProblem = (text: string): string => text.replace(/\[\+\].*\n?/g, '').replace(/\n.*/s, '');
