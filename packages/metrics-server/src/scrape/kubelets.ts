// The client for the kubelets' /metrics/resource.
import { Agent, request } from 'node:https';
import { createSecureContext } from 'node:tls';
import { kubeletAddressOf, type Node } from '@wherry/api';
import type { Clock } from '@wherry/daemon';

export interface KubeletCredentials {
  readonly cert: string | undefined;
  readonly key: string | undefined;
  readonly token: string | undefined;
  /** PEM. When undefined, the kubelets' certificates are not verified. */
  readonly authority: string | undefined;
}

export interface KubeletsOptions {
  readonly credentials: KubeletCredentials;
  /** In order of preference. */
  readonly addressTypes: readonly string[];
  readonly timeoutMs: number;
  readonly clock: Clock;
}

/** A node with 110 pods sends about 60 KB. */
const bodyBytesMax = 16 << 20;
/**
 * Cached TLS sessions, which make the next handshake with a node cheap. With fewer entries than nodes, each would be
 * evicted before its next use. Kubernetes supports 5,000 nodes.
 */
const sessionsMax = 5_000;

export class Kubelets {
  readonly #options: KubeletsOptions;
  readonly #agent: Agent;

  constructor(options: KubeletsOptions) {
    this.#options = options;
    const { cert, key, authority } = options.credentials;
    this.#agent = new Agent({
      maxCachedSessions: sessionsMax,
      // Created once; otherwise the key and CA would be parsed for each connection.
      secureContext: createSecureContext({ cert, key, ca: authority }),
      rejectUnauthorized: authority !== undefined,
    });
  }

  /** @throws when the node has no address, times out, or responds with an error */
  resourceMetrics(node: Node, signal: AbortSignal): Promise<string> {
    const { addressTypes, timeoutMs, clock, credentials } = this.#options;
    const address = kubeletAddressOf(node, addressTypes);
    if (address === undefined)
      return Promise.reject(new Error(`it has no address of the types ${addressTypes.join(', ')}`));
    const headers = credentials.token === undefined ? {} : { authorization: `Bearer ${credentials.token}` };
    return new Promise((resolve, reject) => {
      const outgoing = request({ agent: this.#agent, ...address, path: '/metrics/resource', headers, signal });
      const timer = clock.setTimer(timeoutMs, () => outgoing.destroy(new Error(`no answer in ${timeoutMs} ms`)));
      outgoing.once('close', () => timer.cancel());
      outgoing.once('error', reject);
      outgoing.once('response', (response) => {
        const chunks: Buffer[] = [];
        let sizeBytes = 0;
        response.on('data', (chunk: Buffer) => {
          sizeBytes += chunk.length;
          if (sizeBytes > bodyBytesMax) response.destroy(new Error(`more than ${bodyBytesMax} bytes`));
          else chunks.push(chunk);
        });
        response.once('error', reject);
        response.once('end', () => {
          const text = Buffer.concat(chunks).toString();
          if (response.statusCode === 200) resolve(text);
          else reject(new Error(`status ${response.statusCode}: ${text.slice(0, 200)}`));
        });
      });
      outgoing.end();
    });
  }
}
