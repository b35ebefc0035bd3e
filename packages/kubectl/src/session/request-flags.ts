// --request-timeout and -v. Upstream: k8s.io/client-go/transport/round_trippers.go.

import type { Transport } from '@wherry/client';
import type { Clock, Timer } from '@wherry/daemon';
import type { Context } from '../command-line/context.ts';
import { durationMs } from '../command-line/durations.ts';
import type { Connection } from '../command-line/machine.ts';
import { CommandError } from '../errors/command-error.ts';

/** Limits each request, its body included, and tells the server the limit. A watch just ends. Zero is no limit. */
export function withRequestTimeout(inner: Transport, text: string, clock: Clock): Transport {
  const timeoutMs = Math.min(Math.ceil(durationMs('--request-timeout', text)), 2 ** 31 - 1);
  if (timeoutMs <= 0) {
    return inner;
  }
  const exceeded = (during: string) =>
    new CommandError(
      `Unable to connect to the server: context deadline exceeded (Client.Timeout exceeded while ${during})`,
      { plain: true },
    );
  const timers = new Set<Timer>();
  return {
    async request(request) {
      const expiry = new AbortController();
      const timer = clock.setTimer(timeoutMs, () => expiry.abort());
      timers.add(timer);
      const deadline = expiry.signal;
      const signal = AbortSignal.any(request.signal === undefined ? [deadline] : [deadline, request.signal]);
      const path = `${request.path}${request.path.includes('?') ? '&' : '?'}timeout=${timeoutMs / 1000}s`;
      const response = await inner.request({ ...request, path, signal }).catch((error: unknown) => {
        throw deadline.aborted ? exceeded('awaiting headers') : error;
      });
      async function* body(): AsyncGenerator<Uint8Array> {
        try {
          yield* response.body;
        } catch (error) {
          if (!deadline.aborted) {
            throw error;
          }
          if (!/[?&]watch=/.test(path)) {
            throw exceeded('reading body');
          }
        } finally {
          timer.cancel();
          timers.delete(timer);
        }
      }
      return { ...response, body: body() };
    },
    close() {
      for (const timer of timers) {
        timer.cancel();
      }
      return inner.close();
    },
  };
}

/** Requests whose bodies hold credentials: Secrets, TokenRequests and TokenReviews. */
const CREDENTIAL_PATH = /\/(secrets|token|tokenreviews)([/?]|$)/;
const CREDENTIAL_HEADER = /authorization|cookie/;

const percentDecode = (path: string): string =>
  path.replace(/%([0-7][0-9a-f])/gi, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));

/** Level 6 logs each response, 7 also requests with their headers, and 8 also response headers and bodies. */
export function withRequestLog(
  inner: Transport,
  { terminal, clock }: Context,
  { connection, statusText }: Connection,
  text: string,
): Transport {
  if (!/^\d+$/.test(text)) {
    throw new CommandError(`invalid argument "${text}" for "-v, --v" flag: must be a number`);
  }
  const level = Number(text);
  if (level < 6) {
    return inner;
  }
  const bodyBytesMax = level === 8 ? 1024 : level === 9 ? 10_240 : Number.POSITIVE_INFINITY;
  const log = (message: string): void => {
    const time = new Date(clock.now()).toISOString();
    terminal.err(`I${time.slice(5, 7)}${time.slice(8, 10)} ${time.slice(11, 23)}] ${message}`);
  };
  const headerLines = (headers: object): string =>
    ` headers=<\n${Object.entries(headers)
      .map(([name, value]) => `\t${name}: ${CREDENTIAL_HEADER.test(name) ? '<masked>' : value}\n`)
      .join('')} >`;
  return {
    async request(request) {
      const target = `verb="${request.method}" url="${new URL(connection.server).origin}${request.path}"`;
      const logBody = (title: string, body: string | Uint8Array): void => {
        const bytes = Buffer.from(body);
        const rest = bytes.length > bodyBytesMax ? ` [truncated ${bytes.length - bodyBytesMax} chars]` : '';
        const shown = `${bytes.subarray(0, bodyBytesMax).toString('utf8').trimEnd()}${rest}`;
        log(`"${title}" body=<\n\t${CREDENTIAL_PATH.test(percentDecode(request.path)) ? '<masked>' : shown}\n >`);
      };
      const authorization = connection.token === undefined ? {} : { authorization: '' };
      if (level >= 8 && request.body !== undefined) {
        logBody('Request Body', request.body);
      }
      if (level >= 7) {
        log(`"Request" ${target}${headerLines({ ...connection.headers, ...authorization, ...request.headers })}`);
      }
      const startMs = clock.monotonicMs();
      const logResponse = (status: string, headers = ''): void =>
        log(
          `"Response" ${target} status="${status}"${headers} milliseconds=${Math.round(clock.monotonicMs() - startMs)}`,
        );
      const response = await inner.request(request).catch((error: unknown) => {
        logResponse('');
        throw error;
      });
      logResponse(
        `${response.status} ${statusText(response.status) ?? ''}`,
        level >= 8 ? headerLines(response.headers) : '',
      );
      async function* body(): AsyncGenerator<Uint8Array> {
        for await (const chunk of response.body) {
          logBody('Response Body', chunk);
          yield chunk;
        }
      }
      return level >= 8 ? { ...response, body: body() } : response;
    },
    close: () => inner.close(),
  };
}
