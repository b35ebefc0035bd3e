import { type Agent, request } from 'node:https';
import type { Socket } from 'node:net';
import type { ClientCredentials } from '@wherry/client';
import { TlsAgent, TlsClient } from '@wherry/daemon';
import type { HostPort } from '@wherry/formats';

/** How much of a response body is kept for the log. */
const BODY_CHARS_MAX = 2048;
/** One for each path, so that a slow readiness check does not delay the liveness check. */
const CONNECTIONS_MAX = 2;

export type Answer =
  | { readonly kind: 'answered'; readonly status: number; readonly body: string }
  | { readonly kind: 'failed'; readonly code: string; readonly message: string };

/** Sends health requests to one backend. Never rejects. */
export interface Checker {
  /** An aborted request resolves as failed. */
  ask(path: string, signal: AbortSignal): Promise<Answer>;
  close(): void;
}

export interface HttpsCheckerOptions {
  readonly address: HostPort;
  /** The trusted CAs, as PEM. */
  readonly authority: string;
  readonly client?: ClientCredentials | undefined;
  readonly serverName: string | undefined;
  /** Called when the backend closes a keep-alive connection, which suggests before the next check that it died. */
  readonly onLost: () => void;
}

/** Reuses its connections, since a TLS handshake would cost both sides more than the rest of a check. */
export class HttpsChecker implements Checker {
  readonly #options: HttpsCheckerOptions;
  readonly #agent: Agent;
  readonly #known = new WeakSet<Socket>();
  /** Sockets whose close is expected, because this side or the response asked for it. */
  readonly #dropped = new WeakSet<Socket>();
  #closed = false;

  constructor(options: HttpsCheckerOptions) {
    this.#options = options;
    const tls = new TlsClient({ ca: options.authority, ...options.client, tlsServerName: options.serverName });
    this.#agent = new TlsAgent(tls, {
      keepAlive: true,
      maxSockets: CONNECTIONS_MAX,
      maxFreeSockets: CONNECTIONS_MAX,
      // A resumed session would skip the check of the certificate.
      maxCachedSessions: 0,
    });
  }

  async ask(path: string, signal: AbortSignal): Promise<Answer> {
    // Each failure discards one stale connection, so the loop ends with a new one.
    for (;;) {
      const { answer, reused } = await this.#askOnce(path, signal);
      const wasStale = reused && answer.kind === 'failed' && !signal.aborted;
      if (!wasStale) {
        return answer;
      }
    }
  }

  close(): void {
    this.#closed = true;
    this.#agent.destroy();
  }

  #askOnce(path: string, signal: AbortSignal): Promise<{ readonly answer: Answer; readonly reused: boolean }> {
    return new Promise((resolve) => {
      const { host, port } = this.#options.address;
      const outgoing = request({ agent: this.#agent, host, port, path, headers: { 'user-agent': 'wherry-balancer' } });
      const drop = () => {
        if (outgoing.socket !== null) {
          this.#dropped.add(outgoing.socket);
        }
        outgoing.destroy(new Error('no longer waited for'));
      };
      const finish = (answer: Answer) => {
        signal.removeEventListener('abort', drop);
        resolve({ answer, reused: outgoing.reusedSocket });
      };
      const fail = (error: Error & { readonly code?: string }) => {
        if (outgoing.socket !== null) {
          this.#dropped.add(outgoing.socket);
        }
        finish({ kind: 'failed', code: error.code ?? '', message: error.message });
      };
      outgoing.on('socket', (socket) => this.#follow(socket));
      outgoing.on('error', fail);
      outgoing.on('response', (response) => {
        if (response.headers.connection?.toLowerCase() === 'close') {
          this.#dropped.add(response.socket);
        }
        let body = '';
        response.setEncoding('utf8');
        response.on('data', (text: string) => {
          if (body.length < BODY_CHARS_MAX) {
            body += text.slice(0, BODY_CHARS_MAX - body.length);
          }
        });
        response.on('error', fail);
        response.on('end', () => finish({ kind: 'answered', status: response.statusCode ?? 0, body }));
      });
      if (signal.aborted) {
        drop();
      } else {
        signal.addEventListener('abort', drop, { once: true });
      }
      outgoing.end();
    });
  }

  #follow(socket: Socket): void {
    if (this.#known.has(socket)) {
      return;
    }
    this.#known.add(socket);
    let established = false;
    socket.once('secureConnect', () => {
      established = true;
    });
    socket.once('close', () => {
      if (established && !this.#closed && !this.#dropped.has(socket)) {
        this.#options.onLost();
      }
    });
  }
}
