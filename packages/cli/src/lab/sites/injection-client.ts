import { request } from 'node:http';
import { type ActiveFault, type Fault, shortSocketPath } from '@wherry/daemon';
import { Failure, hasCode } from '@wherry/kubectl/failure';
import { DEFAULT_CLUSTER, hintFor, type NamedCluster } from '@wherry/presets';
import type { Context } from '../../context/context.ts';

const REQUEST_TIMEOUT_MS = 5000;
const START_MS_MAX = 30_000;
const POLL_MS = 50;
/** The errors of a daemon that does not listen yet, has exited, or exits during the request. */
const ABSENT = ['ENOENT', 'ECONNREFUSED', 'ECONNRESET', 'EPIPE'];

interface FaultResponse {
  readonly status: number;
  readonly body: { readonly id?: string; readonly message?: string };
}

export interface InjectionTarget {
  readonly name: string;
  readonly cluster?: NamedCluster;
  readonly socket: string;
  /** Whether it was started with --enable-fault-injection. A killed predecessor's socket file may be there anyway. */
  readonly isInjectable: boolean;
  isAlive(): boolean;
}

/**
 * Sends a fault to a daemon's fault injection API, and waits for a daemon that has just started to open it.
 * @returns the fault's ID there
 * @throws Failure if it is rejected
 */
export async function injectFault(
  { clock, signal }: Pick<Context, 'clock' | 'signal'>,
  { name, cluster = DEFAULT_CLUSTER, socket, isInjectable, isAlive }: InjectionTarget,
  injection: { readonly fault: Fault; readonly owner: string; readonly forMs: number },
): Promise<string> {
  if (!isInjectable) {
    throw new Failure(
      `Cannot break ${name} from inside: it runs without --enable-fault-injection. Allow it with ${hintFor(cluster, 'up --enable-fault-injection')}`,
    );
  }
  const deadlineMs = clock.monotonicMs() + START_MS_MAX;
  for (;;) {
    try {
      const { body } = await send(socket, 'POST', '/faults', injection);
      if (body.id === undefined) throw new Failure(`Cannot break ${name}: ${body.message}`);
      return body.id;
    } catch (error) {
      if (!hasCode(error, ...ABSENT)) throw error;
    }
    if (!isAlive())
      throw new Failure(`Cannot break ${name}: it has exited. See ${hintFor(cluster, `daemon logs ${name}`)}`);
    if (clock.monotonicMs() > deadlineMs)
      throw new Failure(`Cannot break ${name}: it has not opened ${socket} within ${START_MS_MAX / 1000} s`);
    await clock.sleep(POLL_MS, signal);
  }
}

/**
 * Removes an injected fault. It has already ended if the daemon died; a paused daemon handles the request on resume.
 */
export async function withdrawFault(socket: string, id: string): Promise<void> {
  try {
    await send(socket, 'DELETE', `/faults/${id}`);
  } catch (error) {
    if (!hasCode(error, ...ABSENT, 'ABORT_ERR')) throw error;
  }
}

/** @returns undefined if the daemon is gone or does not answer */
export async function listInjected(socket: string): Promise<readonly ActiveFault[] | undefined> {
  try {
    const { body } = await send(socket, 'GET', '/faults');
    return Array.isArray(body) ? body : undefined;
  } catch (error) {
    if (hasCode(error, ...ABSENT, 'ABORT_ERR')) return undefined;
    throw error;
  }
}

async function send(socket: string, method: string, path: string, body?: unknown): Promise<FaultResponse> {
  using short = shortSocketPath(socket);
  return await new Promise((resolve, reject) => {
    const signal = AbortSignal.timeout(REQUEST_TIMEOUT_MS);
    const sent = request({ socketPath: short.path, method, path, signal }, (response) => {
      let text = '';
      response.setEncoding('utf8').on('data', (chunk: string) => {
        text += chunk;
      });
      response.on('error', reject);
      response.on('end', () => {
        try {
          resolve({ status: response.statusCode ?? 0, body: JSON.parse(text) });
        } catch (error) {
          // A partial response, from a daemon that is exiting.
          reject(error);
        }
      });
    });
    sent.on('error', reject);
    sent.end(body === undefined ? undefined : JSON.stringify(body));
  });
}
