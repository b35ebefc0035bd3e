// Requests to servers of other APIs, in the name of our callers.

import type { IncomingMessage } from 'node:http';
import type { Agent } from 'node:https';
import type { Clock, Random } from '@wherry/daemon';
import type { UserInfo } from '../auth/user.ts';
import type { Destination, Dialer } from '../proxying/dialer.ts';
import { DialingAgent } from '../proxying/dialing-agent.ts';
import { sendRequest } from '../proxying/send-request.ts';
import type { ExtensionServer } from './extension-servers.ts';

/** PEM texts: by this certificate the other servers know that we may speak for others. */
export interface ProxyCredentials {
  readonly certificate: string;
  readonly key: string;
}

export type CallerHeaders = Readonly<Record<string, readonly string[]>>;

/** What upstream's front proxy says of a caller (--requestheader-* of the other server). */
export function callerHeaders({ name, uid, groups, extra }: UserInfo): CallerHeaders {
  const headers: Record<string, readonly string[]> = { 'X-Remote-User': [name] };
  if (uid !== '') headers['X-Remote-Uid'] = [uid];
  if (groups.length > 0) headers['X-Remote-Group'] = groups;
  for (const [key, values] of Object.entries(extra)) headers[`X-Remote-Extra-${encodeURIComponent(key)}`] = values;
  return headers;
}

interface Kept {
  readonly server: ExtensionServer;
  readonly agent: Agent;
}

export interface ExtensionRequest {
  readonly method: string;
  /** With the query. */
  readonly path: string;
  readonly headers: CallerHeaders;
  readonly body?: AsyncIterable<Uint8Array>;
  readonly signal: AbortSignal;
  readonly answerMsMax?: number;
}

export class ExtensionClient {
  readonly #credentials: ProxyCredentials | undefined;
  readonly dialer: Dialer;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #kept = new Map<string, Kept>();

  constructor(credentials: ProxyCredentials | undefined, dialer: Dialer, clock: Clock, random: Random) {
    this.dialer = dialer;
    this.#credentials = credentials;
    this.#clock = clock;
    this.#random = random;
  }

  pick(addresses: readonly Destination[]): Destination | undefined {
    return addresses.length === 0 ? undefined : addresses[this.#random.integer(addresses.length)];
  }

  tls({ service, namespace, authority, isUnchecked }: ExtensionServer) {
    return {
      ...(this.#credentials && { cert: this.#credentials.certificate, key: this.#credentials.key }),
      ...(authority !== undefined && { ca: authority }),
      rejectUnauthorized: !isUnchecked,
      servername: `${service}.${namespace}.svc`,
    };
  }

  /** @throws StatusError ServiceUnavailable when nobody answers */
  request(server: ExtensionServer, address: Destination, request: ExtensionRequest): Promise<IncomingMessage> {
    const { body, ...about } = request;
    return sendRequest({ ...about, ...address, agent: this.#agent(server) }, body, this.#clock);
  }

  #agent(server: ExtensionServer): Agent {
    const known = this.#kept.get(server.name);
    const isSame = known?.server.authority === server.authority && known?.server.isUnchecked === server.isUnchecked;
    if (known !== undefined && isSame) return known.agent;
    known?.agent.destroy();
    const agent = new DialingAgent(this.dialer, this.tls(server));
    this.#kept.set(server.name, { server, agent });
    return agent;
  }

  /** Closes the connections to servers that nobody asks for any more. */
  forgetOthers(servers: readonly ExtensionServer[]): void {
    for (const [name, { agent }] of this.#kept) {
      if (servers.some((server) => server.name === name)) continue;
      agent.destroy();
      this.#kept.delete(name);
    }
  }
}
