// The client for the kubelets' /metrics/resource.

import type { IncomingMessage } from 'node:http';
import { type Agent, request } from 'node:https';
import { kubeletAddressOf, type Node } from '@wherry/api';
import { type ClientCredentials, tokenOf } from '@wherry/client';
import { type Clock, readAtMost, TlsAgent, TlsClient } from '@wherry/daemon';

export interface KubeletCredentials extends ClientCredentials {
  /** The CA as PEM. When it is undefined, the kubelets' certificates are not verified. */
  readonly authority: string | undefined;
}

export interface KubeletsOptions {
  readonly credentials: KubeletCredentials;
  /** The types of node address, in order of preference. */
  readonly addressTypes: readonly string[];
  readonly timeoutMs: number;
  readonly clock: Clock;
}

/** A node with 110 pods sends about 60 KB. */
const BODY_BYTES_MAX = 16 << 20;
/**
 * Cached TLS sessions, which make the next handshake with a node cheap. With fewer entries than nodes, each would be
 * evicted before its next use. Kubernetes supports 5,000 nodes.
 */
const SESSIONS_MAX = 5_000;

/** Node's default list makes a key share for slow curves too: a resumed handshake took 3.8 ms instead of 1.8. */
const CURVES = 'X25519:P-256:P-384:P-521';

export class Kubelets {
  readonly #options: KubeletsOptions;
  readonly #agent: Agent;

  constructor(options: KubeletsOptions) {
    this.#options = options;
    const { cert, key, certificateSource, authority } = options.credentials;
    const settings = { cert, key, certificateSource, ca: authority, insecureSkipTlsVerify: authority === undefined };
    const tls = new TlsClient(settings, { ecdhCurve: CURVES });
    this.#agent = new TlsAgent(tls, { maxCachedSessions: SESSIONS_MAX });
  }

  /** @throws when the node has no address, times out, or responds with an error */
  async resourceMetrics(node: Node, signal: AbortSignal): Promise<string> {
    const { addressTypes, timeoutMs, clock, credentials } = this.#options;
    const address = kubeletAddressOf(node, addressTypes);
    if (address === undefined) {
      throw new Error(`it has no address of the types ${addressTypes.join(', ')}`);
    }
    const token = tokenOf(credentials);
    const headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
    return new Promise((resolve, reject) => {
      const outgoing = request({ agent: this.#agent, ...address, path: '/metrics/resource', headers, signal });
      const timer = clock.setTimer(timeoutMs, () => outgoing.destroy(new Error(`no answer in ${timeoutMs} ms`)));
      outgoing.once('close', () => timer.cancel());
      outgoing.once('error', reject);
      outgoing.once('response', (response) => textOf(response).then(resolve, reject));
      outgoing.end();
    });
  }
}

async function textOf(response: IncomingMessage): Promise<string> {
  const text = String(await readAtMost(response, BODY_BYTES_MAX, `more than ${BODY_BYTES_MAX} bytes`));
  if (response.statusCode !== 200) {
    throw new Error(`status ${response.statusCode}: ${text.slice(0, 200)}`);
  }
  return text;
}
