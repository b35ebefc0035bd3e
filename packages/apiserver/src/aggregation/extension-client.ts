// Sends requests to extension API servers on behalf of a user.

import type { Clock, Random } from '@wherry/daemon';
import { headerOfText } from '@wherry/formats';
import type { UserInfo } from '../auth/user.ts';
import {
  type BackendResponse,
  type Connections,
  type Destination,
  type Outbound,
  sendInTime,
  type TimedRequest,
} from '../proxying/outbound.ts';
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

export class ExtensionClient {
  readonly #credentials: ProxyCredentials | undefined;
  readonly #outbound: Outbound;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #pools = new Map<string, { readonly server: ExtensionServer; readonly connections: Connections }>();

  constructor(credentials: ProxyCredentials | undefined, outbound: Outbound, clock: Clock, random: Random) {
    this.#credentials = credentials;
    this.#outbound = outbound;
    this.#clock = clock;
    this.#random = random;
  }

  pick(addresses: readonly Destination[]): Destination | undefined {
    return addresses.length === 0 ? undefined : addresses[this.#random.integer(addresses.length)];
  }

  /** @throws StatusError ServiceUnavailable when the server cannot be reached */
  request(server: ExtensionServer, request: TimedRequest): Promise<BackendResponse> {
    return sendInTime(this.connectionsTo(server), request, this.#clock);
  }

  /** @throws Error for a caBundle without certificates */
  connectionsTo(server: ExtensionServer): Connections {
    const cached = this.#pools.get(server.name);
    const isSame = (['service', 'namespace', 'authority', 'skipsTlsVerify'] as const).every(
      (field) => cached?.server[field] === server[field],
    );
    if (cached !== undefined && isSame) return cached.connections;
    cached?.connections.close();
    const connections = this.#outbound.pooled({
      cert: this.#credentials?.certificate,
      key: this.#credentials?.key,
      ca: server.authority,
      tlsServerName: `${server.service}.${server.namespace}.svc`,
      insecureSkipTlsVerify: server.skipsTlsVerify,
    });
    this.#pools.set(server.name, { server, connections });
    return connections;
  }

  /** Closes the connections to servers whose APIServices are gone. */
  forgetOthers(servers: readonly ExtensionServer[]): void {
    for (const [name, { connections }] of this.#pools) {
      if (servers.some((server) => server.name === name)) continue;
      connections.close();
      this.#pools.delete(name);
    }
  }
}
