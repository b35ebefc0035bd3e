// Runs postStart and preStop hooks: exec, httpGet or sleep.
// Upstream: pkg/kubelet/lifecycle/handlers.go.

import { type Container, type HTTPGetAction, type LifecycleHandler, objectKey, type Pod, quote } from '@wherry/api';
import { HTTP_RESPONSE_TO_HTTPS } from '@wherry/daemon';
import { formatHostPort, messageOf } from '@wherry/formats';
import { podDescription } from '../apiclient/pod-events.ts';
import { withDeadline } from '../concurrency/deadline.ts';
import { httpRequest, withoutHeader } from '../probes/plan/http-request.ts';
import type { PodEnvironment } from './pod-environment.ts';

export interface HookTarget {
  readonly pod: Pod;
  readonly container: Container;
  readonly containerId: string;
  readonly podIp: string;
}

type HookEnvironment = Pick<PodEnvironment, 'runtime' | 'clock' | 'logger' | 'httpGet' | 'events'>;

/**
 * Any status counts as success. As upstream, an HTTPS request that gets a plain HTTP response is repeated over HTTP,
 * without credentials.
 */
async function sendRequest(
  action: HTTPGetAction,
  { pod, container, podIp }: HookTarget,
  { httpGet, events }: HookEnvironment,
  signal: AbortSignal,
): Promise<void> {
  const request = httpRequest(action, container, podIp, 'lifecycle');
  try {
    await httpGet(request, signal);
  } catch (error) {
    if (!(error instanceof Error && error.message.endsWith(HTTP_RESPONSE_TO_HTTPS))) {
      throw error;
    }
    await httpGet({ ...withoutHeader(request, 'Authorization'), scheme: 'http' }, signal);
    const address = formatHostPort(request.host, request.port);
    const message = `request to HTTPS lifecycle hook ${address} got HTTP response, retry with HTTP succeeded`;
    events.pod(pod, 'Warning', 'LifecycleHTTPFallback', message);
  }
}

/** @throws Error with upstream's message when the hook fails or cannot be run */
export async function runHook(
  handler: LifecycleHandler,
  target: HookTarget,
  { timeoutMs, signal }: { readonly timeoutMs: number; readonly signal: AbortSignal },
  environment: HookEnvironment,
): Promise<void> {
  const { runtime, clock, logger } = environment;
  const { sleep, exec, httpGet } = handler;
  if (sleep !== undefined) {
    return clock.sleep(Math.min(Number(sleep.seconds) * 1000, timeoutMs), signal);
  }
  const where = `for Container ${quote(target.container.name)} in Pod ${quote(podDescription(target.pod))}`;
  const failure = (hook: string, cause: unknown, more = ''): Error => {
    const fields = { err: messageOf(cause), containerName: target.container.name, pod: objectKey(target.pod) };
    logger.warn(fields, `${exec === undefined ? 'HTTP' : 'Exec'} lifecycle hook for Container in Pod failed`);
    return new Error(`${hook} ${where} failed - error: ${messageOf(cause)}${more}`, { cause });
  };
  if (exec !== undefined) {
    const command = exec.command ?? [];
    const hook = `Exec lifecycle hook ([${command.join(' ')}])`;
    const { exitCode, output } = await runtime.exec(target.containerId, command, timeoutMs).catch((error: unknown) => {
      throw failure(hook, error, ', message: ""');
    });
    if (exitCode === 0) {
      return;
    }
    throw failure(hook, `command '${command.join(' ')}' exited with ${exitCode}: `, `, message: ${quote(output)}`);
  }
  if (httpGet === undefined) {
    throw new Error(`Cannot run handler: invalid handler: ${Object.keys(handler).join(', ') || 'empty'}`);
  }
  try {
    await withDeadline(clock, timeoutMs, signal, (inner) => sendRequest(httpGet, target, environment, inner));
  } catch (error) {
    throw failure(`HTTP lifecycle hook (${httpGet.path ?? ''})`, error);
  }
}
