import type { ClientRequestArgs } from 'node:http';
import { Agent, type AgentOptions } from 'node:https';
import type { Duplex } from 'node:stream';
import type { TlsClient } from '@wherry/daemon';
import type { Dialer } from './dialer.ts';
import type { Destination } from './outbound.ts';

/** A keep-alive agent that opens its connections through the Dialer. */
export class DialingAgent extends Agent {
  readonly #dialer: Dialer;
  readonly #tls: TlsClient;

  constructor(dialer: Dialer, tls: TlsClient, limits: Pick<AgentOptions, 'maxSockets' | 'timeout'> = {}) {
    super({ ...limits, keepAlive: true });
    this.#dialer = dialer;
    this.#tls = tls;
  }

  override createConnection(
    options: ClientRequestArgs,
    opened: (error: Error | null, stream: Duplex) => void,
  ): Duplex | undefined {
    try {
      return this.#dialer.secure(options as Destination, this.#tls);
    } catch (error) {
      // Passed to the callback: a queued request calls this later, when a throw would be uncaught.
      opened(error as Error, undefined as unknown as Duplex);
      return undefined;
    }
  }
}
