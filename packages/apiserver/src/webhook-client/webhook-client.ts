// Questions to webhooks: those of admission, and those that convert custom resources.
import type { IncomingMessage } from 'node:http';
import { type Agent, request as httpsRequest, type RequestOptions } from 'node:https';
import type { WebhookClientConfig } from '@wherry/api';
import type { Clock, Random } from '@wherry/daemon';
import type { ObjectReader } from '../cache/object-reader.ts';
import type { Dialer } from '../proxying/dialer.ts';
import { type Place, placeOf, serversOf } from './address.ts';
import { WebhookConnections } from './connections.ts';
import { type CredentialBook, credentialsFor } from './credentials.ts';
import { failureText } from './go-error-text.ts';
import { Refused, readAnswer } from './response.ts';

const ANSWER_BYTES_MAX = 8 << 20;

export interface Question {
  /** A review as JSON. */
  readonly body: string;
  /** More than 0. The webhook is told, in whole seconds. */
  readonly timeoutMs: number;
  /** Of the request that the question is about. */
  readonly signal: AbortSignal;
  /** Who this server says that it is; nobody in particular by default. */
  readonly users?: CredentialBook;
  /** @default 8 MiB */
  readonly answerBytesMax?: number;
}

/** There is no answer that could be used; the text is upstream's, such as `Post "https://…?timeout=10s": …`. */
export class WebhookCallError extends Error {
  override readonly name = 'WebhookCallError';
  /** What the webhook's server answered with; 400, as upstream counts it, when it did not answer. */
  readonly code: number;

  constructor(message: string, code: number, options: { readonly cause: unknown }) {
    super(message, options);
    this.code = code;
  }
}

/** With this configuration nobody can be asked. */
export class UnusableConfigError extends WebhookCallError {}

interface Way {
  readonly place: Place;
  readonly agent: Agent;
  readonly authorization: string | undefined;
}

export interface WebhookClientOptions {
  readonly dialer: Dialer;
  readonly reader: ObjectReader;
  readonly clock: Clock;
  readonly random: Random;
}

export class WebhookClient {
  readonly #options: WebhookClientOptions;
  readonly #connections: WebhookConnections;

  constructor(options: WebhookClientOptions) {
    this.#options = options;
    this.#connections = new WebhookConnections(options.dialer);
  }

  /** Resolves with what the webhook answered, parsed and not looked at. @throws WebhookCallError */
  async ask(config: WebhookClientConfig, question: Question): Promise<unknown> {
    const { reader, random } = this.#options;
    const { place, agent, authorization } = this.#wayTo(config, question);
    const path = `${place.path}?timeout=${durationText(question.timeoutMs)}`;
    const { signal, done } = this.#patience(question);
    try {
      const servers = serversOf(place, reader);
      const to = {
        ...servers[random.integer(servers.length)],
        agent,
        path,
        headers: { host: place.origin.slice('https://'.length), ...(authorization && { authorization }) },
      };
      return await readAnswer(await post(to, question.body, signal), question.answerBytesMax ?? ANSWER_BYTES_MAX);
    } catch (error) {
      if (error instanceof Refused) throw new WebhookCallError(error.message, error.code, { cause: error });
      const cause = signal.aborted ? signal.reason : error;
      const url = JSON.stringify(`${place.origin}${path}`);
      throw new WebhookCallError(`Post ${url}: ${failureText(cause, place.host)}`, 400, { cause });
    } finally {
      done();
    }
  }

  /** @throws UnusableConfigError */
  #wayTo(config: WebhookClientConfig, { users }: Question): Way {
    try {
      const place = placeOf(config);
      const credentials = users && credentialsFor(users, place.host, place.port);
      const agent = this.#connections.to(place, config, credentials);
      return { place, agent, authorization: credentials?.authorization };
    } catch (cause) {
      throw new UnusableConfigError(cause instanceof Error ? cause.message : String(cause), 400, { cause });
    }
  }

  /** Ends with the time, and with the request; the reasons are Go's. */
  #patience({ timeoutMs, signal }: Question): { readonly signal: AbortSignal; readonly done: () => void } {
    const controller = new AbortController();
    const timer = this.#options.clock.setTimer(timeoutMs, () =>
      controller.abort(new Error('context deadline exceeded')),
    );
    const cancel = () => controller.abort(new Error('context canceled'));
    signal.addEventListener('abort', cancel);
    if (signal.aborted) cancel();
    return {
      signal: controller.signal,
      done: () => {
        timer.cancel();
        signal.removeEventListener('abort', cancel);
      },
    };
  }
}

function post(to: RequestOptions, body: string, signal: AbortSignal): Promise<IncomingMessage> {
  const headers = {
    ...to.headers,
    accept: 'application/json, */*',
    'content-type': 'application/json',
    'content-length': Buffer.byteLength(body),
    'user-agent': 'kube-apiserver-admission',
  };
  return new Promise((resolve, reject) => {
    const request = httpsRequest({ ...to, method: 'POST', headers, signal }, resolve);
    request.on('error', (error: NodeJS.ErrnoException) => {
      // The server closed a kept connection just when we took it: nobody has read the question.
      const isUnheard = request.reusedSocket && error.code === 'ECONNRESET';
      if (isUnheard && !signal.aborted) resolve(post(to, body, signal));
      else reject(error);
    });
    request.end(body);
  });
}

/** Whole seconds, rounded up, as Go writes them: `5s`, `1m0s`. */
function durationText(ms: number): string {
  const seconds = Math.ceil(ms / 1000);
  return seconds < 60 ? `${seconds}s` : `${Math.floor(seconds / 60)}m${seconds % 60}s`;
}
