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
  if (uid !== '') {
    headers['X-Remote-Uid'] = [uid];
  }
  if (groups.length > 0) {
    headers['X-Remote-Group'] = groups;
  }
  for (const [key, values] of Object.entries(extra)) {
    headers[`X-Remote-Extra-${escapedKey(key)}`] = values;
  }
  const encoded: Record<string, readonly string[]> = {};
  for (const [header, texts] of Object.entries(headers)) {
    const values = texts.map(headerOfText);
    if (values.some((value) => INVALID_HEADER_VALUE.test(value))) {
      throw new Error(`net/http: invalid header field value for "${header}"`);
    }
    encoded[header] = values;
  }
  return encoded;
}

/** A blank at either end, or a control character. */
const INVALID_HEADER_VALUE = /^[ \t]|[ \t]$|[^\t -~\x80-\xff]/;

/** `encodeURIComponent` leaves parentheses, which a header's name must not have. */
function escapedKey(key: string): string {
  const encoded = encodeURIComponent(key.toWellFormed());
  return encoded.replaceAll('(', '%28').replaceAll(')', '%29');
}

function hasSameTls(left: ExtensionServer, right: ExtensionServer): boolean {
  return (
    left.service === right.service &&
    left.namespace === right.namespace &&
    left.authority === right.authority &&
    left.skipsTlsVerify === right.skipsTlsVerify
  );
}

export class ExtensionClient {
  readonly #credentials: ProxyCredentials | undefined;
  readonly #outbound: Outbound;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #pools = new Map<string, { readonly server: ExtensionServer; readonly connections: Connections }>();
  /** The one that the pools present. That of `#credentials` is replaced when its file changes. */
  #certificate: string | undefined;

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
    if (this.#certificate !== this.#credentials?.certificate) {
      this.forgetOthers([]);
    }
    this.#certificate = this.#credentials?.certificate;
    const cached = this.#pools.get(server.name);
    if (cached !== undefined && hasSameTls(cached.server, server)) {
      return cached.connections;
    }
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
      if (servers.some((server) => server.name === name)) {
        continue;
      }
      connections.close();
      this.#pools.delete(name);
    }
  }
}
