import type { IncomingMessage } from 'node:http';
import { type KubeletAddress, kubeletAddressOf, type Node, serviceUnavailable } from '@wherry/api';
import { type Clock, TlsAgent, TlsClient } from '@wherry/daemon';
import { sendRequest } from './send-request.ts';

export interface KubeletClientOptions {
  /** PEM texts. */
  readonly certificate: string;
  readonly key: string;
  /** Undefined skips verification, upstream's default, since kubelet certificates may be self-signed. */
  readonly authority: string | undefined;
  readonly clock: Clock;
  /** In order of preference. */
  readonly addressTypes: readonly string[];
}

/** Connections to kubelets, with the API server's client certificate. */
export class KubeletClient {
  readonly #options: KubeletClientOptions;
  readonly tls: TlsClient;
  readonly #agent: TlsAgent;

  constructor(options: KubeletClientOptions) {
    this.#options = options;
    const { certificate: cert, key, authority: ca } = options;
    this.tls = new TlsClient({ cert, key, ca, insecureSkipTlsVerify: ca === undefined });
    this.#agent = new TlsAgent(this.tls, { keepAlive: true });
  }

  /** @throws StatusError ServiceUnavailable when the node has no address of the preferred types */
  addressOf(node: Node): KubeletAddress {
    const address = kubeletAddressOf(node, this.#options.addressTypes);
    if (address !== undefined) return address;
    throw serviceUnavailable(
      `node ${node.metadata?.name ?? ''} has no address of the types ${this.#options.addressTypes.join(', ')}`,
    );
  }

  /** Sends a request and resolves with its response, whatever its status. A proxied one, with `body`, may take any time. */
  request(
    address: KubeletAddress,
    method: string,
    path: string,
    headers: Record<string, string | readonly string[]>,
    body: AsyncIterable<Uint8Array> | undefined,
    signal: AbortSignal,
  ): Promise<IncomingMessage> {
    const { host, port } = address;
    const options = {
      agent: this.#agent,
      host,
      port,
      method,
      path,
      headers,
      signal,
      isLongRunning: body !== undefined,
    };
    return sendRequest(options, body, this.#options.clock);
  }

  close(): void {
    this.#agent.destroy();
  }
}
