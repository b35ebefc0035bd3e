import { request } from 'node:http';
import { text } from 'node:stream/consumers';
import type { Context, ProcessState } from '@wherry/clusters/home';
import { shortSocketPath } from '@wherry/daemon';
import { Failure, hasCode } from '@wherry/kubectl/failure';

const REQUEST_TIMEOUT_MS = 5000;
/** Long enough to send the request. */
const PAUSED_TIMEOUT_MS = 200;
const START_MS_MAX = 30_000;
const POLL_MS = 50;
/** The errors of a daemon that does not listen yet, has exited, or exits during the request. */
const ABSENT = ['ENOENT', 'ECONNREFUSED', 'ECONNRESET', 'EPIPE'];

export interface InjectionTarget {
  readonly name: string;
  readonly socket: string;
  state(): ProcessState;
}

/**
 * Makes a daemon read the record of faults again, and waits for one that has just started to listen. One that is gone
 * reads the record when it starts, and one that is paused or too slow to answer finds the request later.
 * @throws Failure if it refuses, or does not listen in time
 */
export async function refreshFaults(
  { clock, signal }: Pick<Context, 'clock' | 'signal'>,
  { name, socket, state }: InjectionTarget,
): Promise<void> {
  const deadlineMs = clock.monotonicMs() + START_MS_MAX;
  for (let now = state(); now !== 'gone'; now = state()) {
    try {
      const { status, body } = await postRefresh(socket, now === 'paused' ? PAUSED_TIMEOUT_MS : REQUEST_TIMEOUT_MS);
      if (status !== 200) {
        throw new Failure(`${name} cannot read the faults: ${body}`);
      }
      return;
    } catch (error) {
      if (hasCode(error, 'ABORT_ERR')) {
        return;
      }
      if (!hasCode(error, ...ABSENT)) {
        throw error;
      }
    }
    if (now === 'paused') {
      return;
    }
    if (clock.monotonicMs() > deadlineMs) {
      throw new Failure(`${name} has not opened ${socket} within ${START_MS_MAX / 1000} s`);
    }
    await clock.sleep(POLL_MS, signal);
  }
}

async function postRefresh(
  socket: string,
  timeoutMs: number,
): Promise<{ readonly status: number; readonly body: string }> {
  using short = shortSocketPath(socket);
  return await new Promise((resolve, reject) => {
    const options = {
      socketPath: short.path,
      method: 'POST',
      path: '/refresh',
      signal: AbortSignal.timeout(timeoutMs),
    };
    const sent = request(options, (response) => {
      text(response).then((body) => resolve({ status: response.statusCode ?? 0, body }), reject);
    });
    sent.on('error', reject);
    sent.end();
  });
}
