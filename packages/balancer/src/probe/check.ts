import type { Clock, Timer } from '@wherry/daemon';
import type { CheckResult } from '../health/backend-health.ts';
import { setDeadline } from '../timing/deadline.ts';
import type { Answer, Checker } from './https-checker.ts';

export interface CheckOptions {
  readonly checker: Checker;
  readonly clock: Clock;
  readonly readyPath: string;
  readonly livePath: string;
  /** The timeout of the whole check. */
  readonly timeoutMs: number;
  /** When readiness has not responded after this long, liveness is requested too. Between 0 and `timeoutMs`. */
  readonly livenessAfterMs: number;
}

/** A shared abort reason. The default one captures a stack trace for each check, which is costly. */
const checkFinished = new Error('the check is over');

/**
 * Checks a backend once. /readyz waits for the store, so it cannot distinguish a paused server from one whose store is
 * down. If it is slow, /livez is requested too.
 */
export function check(options: CheckOptions, signal: AbortSignal): Promise<CheckResult> {
  const { checker, clock, readyPath, livePath, timeoutMs, livenessAfterMs } = options;
  return new Promise((resolve, reject) => {
    const requests = new AbortController();
    const timers: Timer[] = [];
    let finished = false;
    const finish = (result: CheckResult) => {
      if (finished) {
        return;
      }
      finished = true;
      for (const timer of timers) {
        timer.cancel();
      }
      signal.removeEventListener('abort', stop);
      requests.abort(checkFinished);
      resolve(result);
    };
    const stop = () => finish({ kind: 'failed', why: 'the check was stopped' });
    if (signal.aborted) {
      stop();
      return;
    }
    signal.addEventListener('abort', stop, { once: true });
    const ask = (path: string, toResult: (answer: Answer) => CheckResult) => {
      checker.ask(path, requests.signal).then((answer) => finish(toResult(answer)), reject);
    };
    ask(readyPath, (answer) => readiness(readyPath, answer));
    timers.push(
      setDeadline(clock, livenessAfterMs, () => {
        ask(livePath, (answer) =>
          answer.kind === 'answered'
            ? { kind: 'unready', why: `${readyPath} gave no answer within ${livenessAfterMs} ms` }
            : failure(answer),
        );
      }),
      setDeadline(clock, timeoutMs, () => finish({ kind: 'silent', why: `no answer within ${timeoutMs} ms` })),
    );
  });
}

function readiness(path: string, answer: Answer): CheckResult {
  if (answer.kind === 'failed') {
    return failure(answer);
  }
  if (answer.status === 200) {
    return { kind: 'ready' };
  }
  const failing = answer.body.split('\n').filter((line) => line.startsWith('[-]'));
  return { kind: 'unready', why: [`${path} says ${answer.status}`, ...failing].join('; ') };
}

function failure({ code, message }: Extract<Answer, { kind: 'failed' }>): CheckResult {
  return code === 'ECONNREFUSED' ? { kind: 'refused', why: message } : { kind: 'failed', why: message };
}
