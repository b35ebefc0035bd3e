import { badRequest, timeout } from '@wherry/api';
import type { Clock } from '@wherry/daemon';
import { parseDuration } from '@wherry/formats';
import { isMutating } from '../request/request-info.ts';

/** Upstream's --request-timeout. */
const REQUEST_MS_MAX = 60_000;
/** Upstream's for writes: whoever waits for a webhook must not wait for ever. Of a collection many objects go, in their time. */
const WRITE_MS_MAX = 34_000;

/**
 * How long a request may take: what the client asks for with `?timeout=`, if that is less than the server's own limit.
 * @throws StatusError BadRequest
 */
export function deadlineMs(query: URLSearchParams, verb: string): number {
  const allowedMs = isMutating(verb) && verb !== 'deletecollection' ? WRITE_MS_MAX : REQUEST_MS_MAX;
  const text = query.get('timeout') ?? '';
  if (text === '') {
    return allowedMs;
  }
  const asked = parseDuration(text);
  if (asked === undefined) {
    throw badRequest(`invalid timeout specified in the request URL - ${durationProblem(text)}`);
  }
  return asked > 0 ? Math.min(asked, allowedMs) : allowedMs;
}

/** As Go's time.ParseDuration says it. */
function durationProblem(text: string): string {
  const quoted = JSON.stringify(text);
  return /^[+-]?\d+(?:\.\d*)?$/.test(text)
    ? `time: missing unit in duration ${quoted}`
    : `time: invalid duration ${quoted}`;
}

/** @param onLate called when it is refused because its time is over */
export function withDeadline<T>(answer: Promise<T>, clock: Clock, ms: number, onLate: () => void): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = clock.setTimer(ms, () => {
      onLate();
      reject(timeout('request did not complete within the allotted timeout'));
    });
    answer.then(
      (value) => {
        timer.cancel();
        resolve(value);
      },
      (error: unknown) => {
        timer.cancel();
        reject(error);
      },
    );
  });
}
