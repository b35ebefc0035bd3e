import type { ClientRequest, IncomingMessage } from 'node:http';
import { type Agent, request as httpsRequest } from 'node:https';
import { serviceUnavailable } from '@wherry/api';
import type { Clock } from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';

/** Until the head of the answer. */
const ANSWER_MS_MAX = 30_000;

export interface OutgoingRequest {
  /** Keeps the connections, and knows with which certificates. */
  readonly agent: Agent;
  readonly host: string;
  readonly port: number;
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string | readonly string[]>>;
  readonly signal: AbortSignal;
  readonly answerMsMax?: number;
}

/** Sends a request and resolves with its response, whatever its status. @throws StatusError ServiceUnavailable */
export function sendRequest(
  { answerMsMax = ANSWER_MS_MAX, headers, ...about }: OutgoingRequest,
  body: AsyncIterable<Uint8Array> | undefined,
  clock: Clock,
): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    const options = { ...about, headers: headers as Record<string, string | string[]> };
    const outgoing = httpsRequest(options, (response) => {
      patience.cancel();
      resolve(response);
    });
    const patience = clock.setTimer(answerMsMax, () =>
      outgoing.destroy(new Error(`no answer from ${formatHostPort(about.host, about.port)} in ${answerMsMax} ms`)),
    );
    outgoing.on('error', (cause) => {
      patience.cancel();
      reject(unreachable(about, cause));
    });
    void pump(body, outgoing);
  });
}

/** Sends a body as it arrives, and ends the request. */
export async function pump(body: AsyncIterable<Uint8Array> | undefined, outgoing: ClientRequest): Promise<void> {
  try {
    for await (const chunk of body ?? []) {
      // The client's connection goes on, so the rest has to leave it.
      if (outgoing.destroyed) continue;
      // Else Node sends the body of a GET without saying so, and the other side takes it for further requests of ours.
      outgoing.useChunkedEncodingByDefault = true;
      if (!outgoing.write(chunk)) {
        await new Promise<void>((resolve) => {
          outgoing.once('drain', resolve);
          outgoing.once('close', resolve);
        });
      }
    }
    outgoing.end();
  } catch (error) {
    outgoing.destroy(error as Error);
  }
}

export function unreachable({ host, port }: { readonly host: string; readonly port: number }, cause: unknown): Error {
  const reason = cause instanceof Error ? cause.message : String(cause);
  return serviceUnavailable(`error dialing backend ${formatHostPort(host, port)}: ${reason}`, { cause });
}
