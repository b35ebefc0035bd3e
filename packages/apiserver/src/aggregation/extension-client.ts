// Sends requests to extension API servers on behalf of a user.

import type { IncomingMessage } from 'node:http';
import type { Agent } from 'node:https';
import { type Clock, type Random, TlsClient } from '@wherry/daemon';
import { headerOfText } from '@wherry/formats';
import type { UserInfo } from '../auth/user.ts';
import type { Destination, Dialer } from '../proxying/dialer.ts';
import { DialingAgent } from '../proxying/dialing-agent.ts';
import { type OutgoingRequest, sendRequest } from '../proxying/send-request.ts';
import type { ExtensionServer } from './extension-servers.ts';

/** The front-proxy client certificate and key (PEM), by which extension API servers trust the X-Remote-* headers. */
export interface ProxyCredentials {
  readonly certificate: string;
  readonly key: string;
}

export type CallerHeaders = Readonly<Record<string, readonly string[]>>;

/**
 * The front-proxy headers that identify the user; see the --requestheader-* flags.
 * @throws Error for a value that a header would change: its reader would take `system:masters ` for `system:masters`
 */
export function callerHeaders({ name, uid, groups, extra }: UserInfo): CallerHeaders {
  const headers: Record<string, readonly string[]> = { 'X-Remote-User': [name] };
  if (uid !== '') headers['X-Remote-Uid'] = [uid];
  if (groups.length > 0) headers['X-Remote-Group'] = groups;
  for (const [key, values] of Object.entries(extra)) headers[`X-Remote-Extra-${escapedKey(key)}`] = values;
  return Object.fromEntries(
    Object.entries(headers).map(([header, texts]) => {
      const values = texts.map(headerOfText);
      if (values.some((value) => /^[ \t]|[ \t]$|[^\t -~\x80-\xff]/.test(value))) {
        throw new Error(`net/http: invalid header field value for "${header}"`);
      }
      return [header, values];
    }),
  );
}

/** Parentheses cannot stand in a header's name. */
function escapedKey(key: string): string {
  return encodeURIComponent(key.toWellFormed()).replace(
    /[()]/g,
    (character) => `%${character.charCodeAt(0).toString(16)}`,
  );
}

interface CachedAgent {
  readonly server: ExtensionServer;
  readonly agent: Agent;
}

export interface ExtensionRequest extends Omit<OutgoingRequest, 'agent' | 'host' | 'port'> {
  readonly body?: AsyncIterable<Uint8Array>;
}

export class ExtensionClient {
  readonly #credentials: ProxyCredentials | undefined;
  readonly dialer: Dialer;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #agents = new Map<string, CachedAgent>();

  constructor(credentials: ProxyCredentials | undefined, dialer: Dialer, clock: Clock, random: Random) {
    this.dialer = dialer;
    this.#credentials = credentials;
    this.#clock = clock;
    this.#random = random;
  }

  pick(addresses: readonly Destination[]): Destination | undefined {
    return addresses.length === 0 ? undefined : addresses[this.#random.integer(addresses.length)];
  }

  /** @throws Error for a caBundle without certificates */
  tls({ service, namespace, authority, skipsTlsVerify }: ExtensionServer): TlsClient {
    const pair = { cert: this.#credentials?.certificate, key: this.#credentials?.key };
    return new TlsClient({
      ...pair,
      ca: authority,
      tlsServerName: `${service}.${namespace}.svc`,
      insecureSkipTlsVerify: skipsTlsVerify,
    });
  }

  /** @throws StatusError ServiceUnavailable when the server cannot be reached */
  request(server: ExtensionServer, address: Destination, request: ExtensionRequest): Promise<IncomingMessage> {
    const { body, ...options } = request;
    return sendRequest({ ...options, ...address, agent: this.#agent(server) }, body, this.#clock);
  }

  #agent(server: ExtensionServer): Agent {
    const cached = this.#agents.get(server.name);
    const isSame = (['service', 'namespace', 'authority', 'skipsTlsVerify'] as const).every(
      (field) => cached?.server[field] === server[field],
    );
    if (cached !== undefined && isSame) return cached.agent;
    cached?.agent.destroy();
    const agent = new DialingAgent(this.dialer, this.tls(server));
    this.#agents.set(server.name, { server, agent });
    return agent;
  }

  /** Closes the connections to servers whose APIServices are gone. */
  forgetOthers(servers: readonly ExtensionServer[]): void {
    for (const [name, { agent }] of this.#agents) {
      if (servers.some((server) => server.name === name)) continue;
      agent.destroy();
      this.#agents.delete(name);
    }
  }
}
