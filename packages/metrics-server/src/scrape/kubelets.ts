// Asks kubelets for their figures.
import { Agent, request } from 'node:https';
import { createSecureContext } from 'node:tls';
import { kubeletAddressOf, type Node } from '@wherry/api';
import type { Clock } from '@wherry/daemon';

export interface KubeletCredentials {
  readonly cert: string | undefined;
  readonly key: string | undefined;
  readonly token: string | undefined;
  /** PEM; undefined: certificates of kubelets are not checked. */
  readonly authority: string | undefined;
}

export interface KubeletsOptions {
  readonly credentials: KubeletCredentials;
  /** In order of preference. */
  readonly addressTypes: readonly string[];
  readonly timeoutMs: number;
  readonly clock: Clock;
}

/** 110 pods take 60 KB. */
const bodyBytesMax = 16 << 20;
/**
 * What is remembered of a connection makes the next one to that node cheap. With fewer than there are nodes, each is forgotten before
 * its node's turn comes again; upstream's clusters have 5,000 at most.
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
      // Made once: else keys and authority would be read anew for each connection.
      secureContext: createSecureContext({ cert, key, ca: authority }),
      rejectUnauthorized: authority !== undefined,
    });
  }

  /** @throws when the node has no address, does not answer in time, or refuses */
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
