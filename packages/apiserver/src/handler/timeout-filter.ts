// Upstream: k8s.io/apiserver/pkg/server/filters/timeout.go.

import { logWait } from '@wherry/daemon';
import { formatDuration } from '@wherry/formats';
import { mediaTypes } from '../codecs/negotiate.ts';
import type { ApiResponse } from '../request/exchange.ts';
import { isMutating } from '../request/request-info.ts';
import { REQUEST_TIMEOUT, WRITE_MS_MAX } from '../request/timeouts.ts';
import type { Call, HandlerOptions } from './call.ts';
import { withDeadline } from './deadline.ts';
import { forMetrics } from './request-labels.ts';

/**
 * Answers with 504 when the request's time is up. As upstream, a request whose client has gone counts as timed out too,
 * and the end of its work is logged, since a write may have happened after all.
 */
export function inTime(server: HandlerOptions, call: Call, work: Promise<ApiResponse>): Promise<ApiResponse> {
  const { clock, metrics, kinds, logger } = server;
  const { info, request, signal } = call;
  let timedOutAtMs: number | undefined;
  const onTimeout = (): void => {
    timedOutAtMs = clock.monotonicMs();
    metrics.terminated(forMetrics(info, kinds).info, request, 504);
    const type = request.header('accept')?.startsWith(mediaTypes.protobuf) ? mediaTypes.protobuf : mediaTypes.json;
    for (const response of [type, `fallback ${type}`]) {
      const err = `apiserver was unable to write a ${response} response: http: Handler timeout`;
      logger.warn({ err, method: request.method, path: info.path }, 'Unhandled Error');
    }
  };
  const onEnd = (hasFailed: boolean): void => {
    if (timedOutAtMs === undefined && hasFailed && signal.aborted) {
      onTimeout();
      metrics.aborted(forMetrics(info, kinds).info, request);
      logger.warn({ method: request.method, URI: info.path }, 'Timeout or abort while handling');
    }
    if (timedOutAtMs === undefined) {
      return;
    }
    metrics.endedAfterTimeout(isMutating(info.verb), hasFailed);
    const timeElapsed = formatDuration(clock.monotonicMs() - timedOutAtMs);
    logger.info({ timeElapsed, method: request.method, path: info.path }, 'Post-timeout activity');
  };
  const onDeadline = (): void => {
    logTimeout(server, call.timeoutMs);
    onTimeout();
  };
  return withDeadline(work, clock, call.timeoutMs, onDeadline, onEnd);
}

/** A shorter timeout is the client's, which names its own wait. */
function logTimeout({ logger, requestMsMax = REQUEST_TIMEOUT.ms }: HandlerOptions, ms: number): void {
  if (ms !== requestMsMax && ms !== WRITE_MS_MAX) {
    return;
  }
  const setting = ms === requestMsMax ? '--request-timeout' : undefined;
  logWait(logger, { ...REQUEST_TIMEOUT, setting, ms });
}
