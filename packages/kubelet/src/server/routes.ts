// The plain requests to the kubelet's port: logs, pods, statistics, metrics and health.
// Upstream: pkg/kubelet/server/server.go.
import type { Access } from '@wherry/client';
import type { Clock, Health, Logger, Metrics, ZPages } from '@wherry/daemon';
import type { PodDirectory } from '../pods/pod-directory.ts';
import { type Runtime, RuntimeError } from '../runtime/runtime.ts';
import type { NodeStats } from '../stats/node-stats.ts';
import { containerLogs } from './container-logs.ts';
import { HttpError } from './http-error.ts';
import { findContainer, runningPods } from './pod-lookup.ts';

/** A node that this server serves. A hollow-nodes process has many. */
export interface ServedNode {
  readonly nodeName: string;
  readonly directory: PodDirectory;
  readonly runtime: Runtime;
  readonly stats: NodeStats;
  /** Upstream's KubeletConfiguration. */
  readonly configuration: object;
  /** The host's log directory; undefined on hollow nodes. */
  readonly logFolder: string | undefined;
  /** The node's pods are simulated, so nothing listens on their addresses. */
  readonly isHollow: boolean;
}

/** What a kubelet, or a process of hollow nodes, serves. */
export interface Serving {
  /** The node that has this address; undefined if none does. */
  readonly servedAt: (localAddress: string) => ServedNode | undefined;
  readonly access: Access;
  /** Whether a request without credentials is `system:anonymous`. Otherwise it gets 401. */
  readonly allowsAnonymous?: boolean;
  /** The errors that disabled endpoints answer with, as `disabledEndpoints` returns them. */
  readonly disabled?: ReadonlyMap<string, HttpError>;
  readonly health: Health;
  readonly zPages?: ZPages | undefined;
  readonly metrics: Metrics;
  readonly clock: Clock;
  readonly logger: Logger;
}

export interface Answer {
  readonly status: number;
  readonly contentType: string;
  readonly body: string | AsyncIterable<Buffer>;
}

const LISTED_PATHS: readonly string[] = ['/configz', '/healthz', '/metrics'];

export const PLAIN_TEXT = 'text/plain; charset=utf-8';

/**
 * Answers an authorized request.
 * @param signal aborts when the client has left
 * @param accept the request's header
 * @throws what `statusOf` maps
 */
export async function answer(
  url: URL,
  { directory, runtime, stats, configuration }: ServedNode,
  { health, metrics: { registry }, clock, zPages }: Serving,
  signal: AbortSignal,
  accept?: string,
): Promise<Answer> {
  const ok = (contentType: string, body: Answer['body']): Answer => ({ status: 200, contentType, body });
  const json = (value: unknown) => ok('application/json', JSON.stringify(value));
  const [kind = '', ...names] = segmentsOf(url);
  if (kind === 'containerLogs') {
    const [namespace = '', pod = '', container = ''] = names;
    const request = { namespace, pod, container, query: url.searchParams, nowMs: clock.now() };
    return ok(PLAIN_TEXT, await containerLogs(request, directory, runtime, signal));
  }
  if (url.pathname === '/metrics/slis') {
    return ok(registry.contentType, health.slis());
  }
  if (kind === 'metrics' && names.length === 0) {
    const ofProcess = await registry.metrics();
    const ofVolumes = await stats.volumes();
    return ok(registry.contentType, ofProcess + ofVolumes);
  }
  if (kind === 'pods' || kind === 'runningpods') {
    const items = kind === 'pods' ? directory.list() : runningPods(await runtime.list());
    return json({ kind: 'PodList', apiVersion: 'v1', metadata: {}, items });
  }
  if (kind === 'configz') {
    return json({ kubeletconfig: configuration });
  }
  const page = zPages?.answer(url.pathname, accept, LISTED_PATHS);
  if (page !== undefined) {
    return page;
  }
  if (kind === 'checkpoint') {
    const [namespace = '', pod = '', container = ''] = names;
    findContainer(directory, namespace, pod, container);
    const reason = 'Wherry lacks the feature ContainerCheckpoint';
    throw new HttpError(501, `checkpointing of ${namespace}/${pod}/${container} failed (${reason})`);
  }
  const measured = await stats.answer(url);
  if (measured !== undefined) {
    return ok(measured.contentType, measured.body);
  }
  if (kind === 'exec' || kind === 'attach' || kind === 'portForward') {
    throw new HttpError(400, `you must specify at least one supported protocol: ${kind} needs a WebSocket upgrade`);
  }
  const checked = await health.answer(url.pathname, url.searchParams.has('verbose'));
  if (checked === undefined) {
    throw new HttpError(404, '404 page not found');
  }
  return { status: checked.status, contentType: PLAIN_TEXT, body: checked.body };
}

export const segmentsOf = ({ pathname }: URL): readonly string[] =>
  pathname.split('/').slice(1).map(decodeURIComponent);

/** @throws HttpError if no node has the address */
export function servedNode({ servedAt }: Serving, address: string): ServedNode {
  const node = servedAt(address);
  if (node === undefined) {
    throw new HttpError(404, `no node has the address ${address}`);
  }
  return node;
}

export function statusOf(error: unknown): number {
  if (error instanceof HttpError) {
    return error.status;
  }
  if (error instanceof URIError) {
    return 400;
  }
  if (!(error instanceof RuntimeError)) {
    return 500;
  }
  if (error.failure === 'not-found') {
    return 404;
  }
  return error.failure === 'refused' ? 400 : 500;
}
