// Upstream: k8s.io/apiserver/pkg/endpoints/filters/request_deadline.go.
import { badRequest, timeout } from '@wherry/api';
import type { Clock } from '@wherry/daemon';
import { parseDuration } from '@wherry/formats';
import { isMutating } from '../request/request-info.ts';
import { REQUEST_TIMEOUT, WRITE_MS_MAX } from '../request/timeouts.ts';

/**
 * The request's timeout: `?timeout=` if that is shorter than the server's limit.
 * @throws StatusError BadRequest
 */
export function deadlineMs(query: URLSearchParams, verb: string, limitMs: number = REQUEST_TIMEOUT.ms): number {
  const allowedMs = isMutating(verb) && verb !== 'deletecollection' ? Math.min(WRITE_MS_MAX, limitMs) : limitMs;
  const text = query.get('timeout') ?? '';
  if (text === '') {
    return allowedMs;
  }
  const requestedMs = parseDuration(text);
  if (requestedMs === undefined) {
    throw badRequest(`invalid timeout specified in the request URL - ${durationProblem(text)}`);
  }
  return requestedMs > 0 ? Math.min(requestedMs, allowedMs) : allowedMs;
}

/** The timeout by which flow control limits a request's wait. The shorter timeout of writes does not apply to it. */
export function queueTimeoutMs(query: URLSearchParams, verb: string, limitMs: number = REQUEST_TIMEOUT.ms): number {
  return verb === 'watch' ? limitMs : deadlineMs(query, 'get', limitMs);
}

/** The error message of Go's time.ParseDuration. */
function durationProblem(text: string): string {
  const quoted = JSON.stringify(text);
  return /^[+-]?\d+(?:\.\d*)?$/.test(text)
    ? `time: missing unit in duration ${quoted}`
    : `time: invalid duration ${quoted}`;
}

/** Rejects with 504 after `ms`; the work itself is not cancelled. */
export function withDeadline<T>(
  work: Promise<T>,
  clock: Clock,
  ms: number,
  onTimeout: () => void,
  onEnd?: (hasFailed: boolean) => void,
): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = clock.setTimer(ms, () => {
      onTimeout();
      reject(timeout('request did not complete within the allotted timeout'));
    });
    work.then(
      (value) => {
        timer.cancel();
        onEnd?.(false);
        resolve(value);
      },
      (error: unknown) => {
        timer.cancel();
        onEnd?.(true);
        reject(error);
      },
    );
  });
}
