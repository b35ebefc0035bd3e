import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { request as httpRequest } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { SAMPLE_TIMEOUT_MS } from '@wherry/clusters/home';
import { shortSocketPath, tlsDefaults } from '@wherry/daemon';
import type { Restarts } from '@wherry/presets';
import type { DaemonSpec, Probe } from '../state/daemon-spec.ts';
import { listeningOn } from './listening.ts';
import { hasLostNode } from './lost-node.ts';
import { isBackingOff, type ObservedDaemon } from './records.ts';

/** One line of `wherry status`; the field names are those of `-o json`. */
export interface DaemonStatus extends Restarts {
  readonly name: string;
  readonly kind: DaemonSpec['kind'];
  readonly state: ObservedDaemon['state'];
  /** 0 if it is not running. */
  readonly pid: number;
  /** The addresses that it listens on. */
  readonly addresses: readonly string[];
  readonly healthy: boolean;
  readonly leader: boolean;
  /** Set for one of upstream's programs. */
  readonly official?: DaemonSpec['official'];
}

/** On a busy machine a healthy daemon, or the process that asks it, may wait seconds for a core. */
const PROBE_TIMEOUT_MS = 5000;

const BODY_BYTES_MAX = 8 << 20;

/** Probes all daemons concurrently. One that does not respond in time is unhealthy. */
export function daemonStatuses(
  daemons: readonly ObservedDaemon[],
  timeoutMs?: number,
): Promise<readonly DaemonStatus[]> {
  return Promise.all(daemons.map((daemon) => statusOf(daemon, timeoutMs)));
}

/** `wherry status` waits longer, so a daemon that is only late must not be called unhealthy. */
export async function askBriefly(daemon: ObservedDaemon): Promise<DaemonStatus & { readonly isUnanswered?: true }> {
  const deadline = AbortSignal.timeout(SAMPLE_TIMEOUT_MS);
  const status = await statusOf(daemon, SAMPLE_TIMEOUT_MS);
  return { ...status, ...(deadline.aborted && { isUnanswered: true }) };
}

async function statusOf(daemon: ObservedDaemon, timeoutMs: number | undefined): Promise<DaemonStatus> {
  const { record, state } = daemon;
  const { name, kind, probe, official } = record.spec;
  const addresses = listeningOn(record.spec);
  const [health, leader = false] =
    state === 'running' ? await Promise.all([requestHealth(probe, timeoutMs), isLeader(probe, timeoutMs)]) : [];
  const pid = state === 'gone' ? 0 : record.process.pid;
  const healthy = health?.status === 200 && !hasLostNode(daemon);
  return { name, kind, state, pid, addresses, healthy, leader, ...(official && { official }), ...restartsOf(daemon) };
}

export function restartsOf(daemon: ObservedDaemon): Restarts {
  const { restarts = 0, lastExit } = daemon.record;
  return lastExit === undefined ? {} : { restarts, lastExit, backingOff: isBackingOff(daemon) };
}

export function requestHealth(probe: Probe, limit?: number | AbortSignal): Promise<ProbeResponse | undefined> {
  return requestAsClient(probe, probe.path ?? '/healthz', limit);
}

/** @returns undefined on a connection error or timeout, or if the probe's certificate cannot be read */
export function requestAsClient(
  probe: Probe,
  path: string,
  limit?: number | AbortSignal,
): Promise<ProbeResponse | undefined> {
  if (probe.client === undefined) {
    return requestProbe(probe, path, limit);
  }
  return Promise.all([readFile(probe.client.cert, 'utf8'), readFile(probe.client.key, 'utf8')]).then(
    ([cert, key]) => requestProbe(probe, path, limit, { cert, key }),
    () => undefined,
  );
}

export const isLeader = (probe: Probe, timeoutMs?: number): Promise<boolean> => hasLeaderMetric(probe, 1, timeoutMs);

/** Whether it says that it does not lead. A daemon that does not answer or elects no leader is neither. */
export const isStandby = (probe: Probe): Promise<boolean> => hasLeaderMetric(probe, 0);

async function hasLeaderMetric(probe: Probe, value: 0 | 1, timeoutMs?: number): Promise<boolean> {
  if (probe.leaderMetric === undefined) {
    return false;
  }
  const response = await requestAsClient(probe, '/metrics', timeoutMs);
  return response !== undefined && reportsLeader(probe, response.body, value);
}

export const reportsLeader = ({ leaderMetric }: Probe, metrics: string, value = 1): boolean =>
  new RegExp(`^${leaderMetric}(\\{[^}]*\\})? ${value}$`, 'm').test(metrics);

interface ProbeResponse {
  readonly status: number;
  readonly body: string;
}

/**
 * Sends a GET to a daemon's health port.
 * @param limit a timeout in milliseconds, or the signal of a wait that has its own limits
 * @returns undefined on a connection error or timeout
 */
export async function requestProbe(
  probe: Probe,
  path: string,
  limit: number | AbortSignal = PROBE_TIMEOUT_MS,
  client: { cert?: string; key?: string } = {},
): Promise<ProbeResponse | undefined> {
  if (probe.socket !== undefined && !existsSync(probe.socket)) {
    return undefined;
  }
  using socket = probe.socket === undefined ? undefined : shortSocketPath(probe.socket);
  // The certificate is not verified, because a health check sends nothing secret.
  const options = {
    ...client,
    host: probe.host,
    port: probe.port,
    socketPath: socket?.path,
    path,
    agent: false as const,
    rejectUnauthorized: false,
    ...tlsDefaults(),
    signal: typeof limit === 'number' ? AbortSignal.timeout(limit) : limit,
  };
  return await new Promise((resolve) => {
    const send = probe.scheme === 'https' ? httpsRequest : httpRequest;
    const request = send(options, (response) => {
      let body = '';
      response.setEncoding('utf8');
      response.on('data', (text: string) => {
        if (body.length < BODY_BYTES_MAX) {
          body += text;
        }
      });
      response.on('end', () => resolve({ status: response.statusCode ?? 0, body }));
      response.on('error', () => resolve(undefined));
    });
    request.on('error', () => resolve(undefined));
    request.end();
  });
}
