import { StatusError } from '@wherry/api';
import {
  type ApiRequest,
  type ApiResponse,
  daemonTransport,
  readBody,
  type Transport,
  withTimeout,
} from '@wherry/client';
import { type Clock, pause, type Random, silentLogger } from '@wherry/daemon';
import { CLIENT_TIMED_OUT } from '../facts/names.ts';
import type { Observations } from '../facts/observations.ts';
import type { RecordedName, RecordedWait } from '../record/waits.ts';
import type { ApiLoadRequest } from './request.ts';
import type { Tally } from './tally.ts';

/** Experiment files bind roles to this name. */
export const DEFAULT_USER = 'lab-crowd';

/** What all clients of a step share. */
export interface Crowd {
  /** The step's name. */
  readonly name: string;
  readonly request: ApiLoadRequest;
  readonly tally: Tally;
  /** How many writes the clients have begun. */
  readonly writes: { count: number };
  readonly observations: Observations | undefined;
  readonly clock: Clock;
  readonly random: Random;
  /** Aborts when the step is stopped. */
  readonly signal: AbortSignal;
  /** A simulated server is charged for a whole list before it answers, so its clients need to read only the start. */
  readonly isSimulated: boolean;
}

export interface Identity {
  readonly user: string;
  readonly groups: readonly string[];
}

const WAITS_MAX = 200;
const ANSWERED: RecordedName = { kind: 'delay', reason: 'a client waited for its answer' };
const FAILED: RecordedName = { kind: 'delay', reason: 'a client waited for an answer that was an error' };
const TIMED_OUT: RecordedName = {
  kind: 'timeout',
  reason: 'a client waited until it timed out',
  setting: 'timeout',
};
const NEXT_TURN: RecordedName = { kind: 'period', reason: "until a client's next request" };
const BACKED_OFF: RecordedName = {
  kind: 'delay',
  reason: 'a client backed off before it tried again',
  setting: 'retry',
};

type Read<T> = (response: ApiResponse) => Promise<T>;

/** One client that behaves as client-go's do: it has an HTTP/2 connection of its own, and obeys `Retry-After`. */
export class CrowdClient {
  readonly crowd: Crowd;
  /** The clients are numbered from 0. */
  readonly index: number;
  readonly #transport: Transport;
  readonly #headers: Readonly<Record<string, string | string[]>>;
  /** The client's latest waits, at most `WAITS_MAX`. */
  readonly #waits: RecordedWait[] = [];

  /** @param transport closed by `close` */
  constructor(crowd: Crowd, index: number, transport: Transport, { user, groups }: Identity) {
    this.crowd = crowd;
    this.index = index;
    this.#headers = { 'impersonate-user': user, 'impersonate-group': [...groups, 'system:authenticated'] };
    const counted: Transport = {
      async request(request) {
        const response = await transport.request(request);
        crowd.tally.noteAnswer(response.status);
        return response;
      },
      close: () => transport.close(),
    };
    this.#transport = daemonTransport(counted, { clock: crowd.clock, logger: silentLogger });
  }

  /**
   * Sends a request that counts in the tally, and reads its response within the timeout.
   * @throws StatusError, or the error of the connection or of the timeout
   */
  async call<T>(request: ApiRequest, timeoutMs: number, read: Read<T>): Promise<T> {
    const { clock, tally, observations, signal: stopped } = this.crowd;
    const atMs = clock.now();
    const exchange = async (signal: AbortSignal): Promise<T> => {
      try {
        return await read(await this.open({ ...request, signal }));
      } catch (error) {
        if (signal.aborted && !stopped.aborted) {
          observations?.note(CLIENT_TIMED_OUT);
        }
        throw error;
      }
    };
    tally.waiting++;
    try {
      const result = await withTimeout(clock, timeoutMs, exchange, stopped);
      tally.noteRequest({ atMs, tookMs: clock.now() - atMs });
      this.noteWait(ANSWERED, atMs);
      return result;
    } catch (error) {
      const status = error instanceof StatusError ? error.code : undefined;
      const hasTimedOut = clock.now() - atMs >= timeoutMs - 1;
      this.noteWait(hasTimedOut ? TIMED_OUT : FAILED, atMs);
      if (hasTimedOut) {
        tally.noteTimeout(this.#waits);
      }
      if (!stopped.aborted) {
        tally.noteRequest({ atMs, failedAfterMs: clock.now() - atMs }, status);
      }
      throw error;
    } finally {
      tally.waiting--;
    }
  }

  /** @throws StatusError unless the response is a success */
  async open(request: ApiRequest): Promise<ApiResponse> {
    const headers = { ...this.#headers, ...request.headers };
    const response = await this.#transport.request({ ...request, headers });
    if (response.status < 300) {
      return response;
    }
    throw new StatusError({ code: response.status, message: String(await readBody(response)) });
  }

  noteAttempt(succeeded: boolean): void {
    if (!this.crowd.signal.aborted) {
      this.crowd.tally.noteClient(this.index, succeeded, this.#waits);
    }
  }

  /** Waits before the attempt that follows a failure. */
  backOff(ms: number): Promise<void> {
    return this.#pause(ms, BACKED_OFF);
  }

  /** Waits before the attempt that follows a success. */
  rest(ms: number): Promise<void> {
    return this.#pause(ms, NEXT_TURN);
  }

  async #pause(ms: number, name: RecordedName): Promise<void> {
    const { clock, signal } = this.crowd;
    const fromMs = clock.now();
    await pause(clock, ms, signal);
    this.noteWait(name, fromMs);
  }

  /** Notes a wait that ends now. */
  noteWait(name: RecordedName, fromMs: number): void {
    const { clock } = this.crowd;
    const key = `${this.crowd.name} ${this.index + 1}`;
    this.#waits.push({ ...name, lane: 'clients', key, fromMs, toMs: clock.now() });
    if (this.#waits.length > WAITS_MAX) {
      this.#waits.shift();
    }
  }

  close(): Promise<void> {
    return this.#transport.close();
  }
}
