// Runs one probe once. A connection error counts as a failed probe, with upstream's message.
// Upstream: pkg/kubelet/prober/prober.go.
import type { Container, Probe } from '@wherry/api';
import { type Clock, connectionMessage } from '@wherry/daemon';
import { formatHostPort, messageOf } from '@wherry/formats';
import { DeadlineExceeded, withDeadline } from '../concurrency/deadline.ts';
import { DialError, RpcError } from '../plugins/rpc-error.ts';
import { expandAll } from '../podspec/expand.ts';
import { type Runtime, RuntimeError } from '../runtime/runtime.ts';
import { type HttpRequest, type HttpResponse, httpRequest, portNumber } from './plan/http-request.ts';
import { type ProbeResult, probeTiming } from './plan/probe-state.ts';
import type { ProbeKind } from './plan/probe-status.ts';

export interface ProbeTarget {
  readonly kind: ProbeKind;
  readonly container: Container;
  readonly containerId: string;
  readonly podIp: string;
}

/** Probes a container. Hollow nodes simulate the result. */
export type RunProbe = (probe: Probe, target: ProbeTarget, signal: AbortSignal) => Promise<ProbeResult>;

/** The connections that probes open. */
export interface ProbeSockets {
  /** @throws Error with upstream's message when there is no response */
  httpGet(request: HttpRequest, signal: AbortSignal): Promise<HttpResponse>;
  dial(host: string, port: number, signal: AbortSignal): Promise<void>;
  /** Loading is a step of its own, so that a probe's timeout does not include it. */
  loadHealthCheck(): Promise<CheckHealth>;
}

/**
 * @returns a `HealthCheckResponse.ServingStatus`
 * @throws RpcError
 */
export type CheckHealth = (
  request: { readonly host: string; readonly port: number; readonly service: string; readonly timeoutMs: number },
  clock: Clock,
  signal: AbortSignal,
) => Promise<number>;

type Dialer = ProbeSockets & { readonly clock: Clock };

/** Probe output ends up in events; upstream has the same limit. */
const OUTPUT_CHARS_MAX = 10_240;
/** Attempts for a probe that cannot be run, before its result is dropped (upstream's maxProbeRetries). */
const TRIES_MAX = 3;

async function probeHttp(
  probe: Probe,
  target: ProbeTarget,
  { clock, httpGet }: Dialer,
  signal: AbortSignal,
): Promise<ProbeResult> {
  const action = probe.httpGet;
  if (action === undefined) {
    return { kind: 'error', message: 'no HTTP action' };
  }
  const request = httpRequest(action, target.container, target.podIp, 'probe');
  return withDeadline(clock, probeTiming(probe).timeoutMs, signal, (inner) =>
    httpGet(request, inner).then(httpResult, (error: unknown) => {
      signal.throwIfAborted();
      return { kind: 'failure', output: connectionMessage(error) };
    }),
  );
}

function httpResult({ status, body, bodyError }: HttpResponse): ProbeResult {
  if (bodyError !== undefined) {
    return { kind: 'error', state: 'failure', message: bodyError };
  }
  if (status < 200 || status >= 400) {
    return { kind: 'failure', output: `HTTP probe failed with statuscode: ${status}` };
  }
  if (status < 300) {
    return { kind: 'success', output: body };
  }
  const warning = `Probe terminated redirects, Response body: ${body}`;
  return { kind: 'success', output: warning, warning };
}

async function probeTcp(
  probe: Probe,
  target: ProbeTarget,
  { clock, dial }: Dialer,
  signal: AbortSignal,
): Promise<ProbeResult> {
  const action = probe.tcpSocket;
  if (action === undefined) {
    return { kind: 'error', message: 'no TCP action' };
  }
  const host = action.host ? action.host : target.podIp;
  const port = portNumber(target.container, action.port);
  try {
    await withDeadline(clock, probeTiming(probe).timeoutMs, signal, (inner) => dial(host, port, inner));
    return { kind: 'success', output: '' };
  } catch (error) {
    signal.throwIfAborted();
    const reason = error instanceof DeadlineExceeded ? 'i/o timeout' : connectionMessage(error);
    return { kind: 'failure', output: `dial tcp ${formatHostPort(host, port)}: ${reason}` };
  }
}

/** Names of `ServingStatus`. */
const servingNames: readonly string[] = ['UNKNOWN', 'SERVING', 'NOT_SERVING', 'SERVICE_UNKNOWN'];
const codes = { deadlineExceeded: 4, unimplemented: 12 } as const;

/** gRPC's first back-off between attempts to connect. */
const RECONNECT_MS = 1_000;

/** Upstream's gRPC client goes on connecting until the probe's time is up. */
async function onceConnected<T>(call: () => Promise<T>, clock: Clock, signal: AbortSignal): Promise<T> {
  for (;;) {
    try {
      return await call();
    } catch (error) {
      const isRefused = error instanceof Error && 'syscall' in error && error.syscall === 'connect';
      if (!(isRefused || error instanceof DialError)) {
        throw error;
      }
    }
    await clock.sleep(RECONNECT_MS, signal);
  }
}

async function probeGrpc(
  probe: Probe,
  target: ProbeTarget,
  { clock, loadHealthCheck }: Dialer,
  signal: AbortSignal,
): Promise<ProbeResult> {
  const { port = 0, service = '' } = probe.grpc ?? {};
  const { timeoutMs } = probeTiming(probe);
  const address = formatHostPort(target.podIp, port);
  const failure = (output: string): ProbeResult => ({ kind: 'failure', output });
  const request = { host: target.podIp, port, service, timeoutMs };
  const checkHealth = await loadHealthCheck();
  try {
    const serving = await withDeadline(clock, timeoutMs, signal, (inner) =>
      onceConnected(() => checkHealth(request, clock, inner), clock, inner),
    );
    if (serving === 1) {
      return { kind: 'success', output: 'service healthy' };
    }
    return failure(`service unhealthy (responded with "${servingNames[serving] ?? serving}")`);
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof DeadlineExceeded) {
      return failure(
        `timeout: failed to connect service "${address}" within ${timeoutMs / 1000}s: context deadline exceeded`,
      );
    }
    if (error instanceof RpcError) {
      return failure(failedCallOutput(error, timeoutMs));
    }
    return failure(`error: failed to connect service at "${address}": ${connectionMessage(error)}`);
  }
}

function failedCallOutput({ code, details, message }: RpcError, timeoutMs: number): string {
  if (code === codes.unimplemented) {
    return `error: this server does not implement the grpc health protocol (grpc.health.v1.Health): ${details}`;
  }
  if (code === codes.deadlineExceeded) {
    return `timeout: health rpc did not complete within ${timeoutMs / 1000}s`;
  }
  return `error: health rpc probe failed: ${message}`;
}

async function probeExec(probe: Probe, target: ProbeTarget, runtime: Runtime): Promise<ProbeResult> {
  // Upstream knows only the spec here: a variable with `valueFrom` is empty, and values are not expanded in turn.
  const variables = new Map(target.container.env?.map(({ name, value = '' }) => [name, value]));
  const command = expandAll(probe.exec?.command ?? [], (name) => variables.get(name));
  const { timeoutMs } = probeTiming(probe);
  try {
    const { exitCode, output } = await runtime.exec(target.containerId, command, timeoutMs);
    const text = output.slice(0, OUTPUT_CHARS_MAX);
    return exitCode === 0 ? { kind: 'success', output: text } : { kind: 'failure', output: text };
  } catch (error) {
    if (error instanceof RuntimeError && error.failure === 'timeout') {
      const output = `command timed out: "${command.join(' ')}" timed out after ${timeoutMs / 1000}s`;
      return { kind: 'failure', output };
    }
    return { kind: 'error', message: messageOf(error) };
  }
}

export function realProber(runtime: Runtime, clock: Clock, sockets: ProbeSockets): RunProbe {
  const dialer = { ...sockets, clock };
  const runOnce: RunProbe = async (probe, target, signal) => {
    try {
      if (probe.exec !== undefined) {
        return await probeExec(probe, target, runtime);
      }
      if (probe.httpGet !== undefined) {
        return await probeHttp(probe, target, dialer, signal);
      }
      if (probe.tcpSocket !== undefined) {
        return await probeTcp(probe, target, dialer, signal);
      }
      if (probe.grpc !== undefined) {
        return await probeGrpc(probe, target, dialer, signal);
      }
      return { kind: 'error', message: 'missing probe handler' };
    } catch (error) {
      signal.throwIfAborted();
      return { kind: 'error', message: messageOf(error) };
    }
  };
  return async (probe, target, signal) => {
    for (let tries = 1; ; tries++) {
      const result = await runOnce(probe, target, signal);
      if (result.kind !== 'error' || tries === TRIES_MAX || signal.aborted) {
        return result;
      }
    }
  };
}
