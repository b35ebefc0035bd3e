// Upstream: k8s.io/client-go/transport/token_source.go.
import { type Host, readText } from '@wherry/daemon';
import { explaining } from '@wherry/formats';

/** client-go keeps a token for a minute, and reads the next one 10 s before that ends. */
const KEEP_MS = 50_000;
/** client-go tries again for each request, which would fill a busy daemon's log. */
const RETRY_MS = 1_000;

/** A bearer token that another process replaces. It is read when a request needs it. */
export class TokenFile {
  readonly #path: string;
  readonly #host: Pick<Host, 'clock' | 'logger'>;
  #token: string;
  #readAgainAtMs = Number.NEGATIVE_INFINITY;

  /**
   * @param given the token that is used until the file has one
   * @throws Error if there is neither
   */
  constructor(path: string, given: string | undefined, host: Pick<Host, 'clock' | 'logger'>) {
    this.#path = path;
    this.#host = host;
    this.#token = given ?? this.#read();
  }

  /** While the file is empty or missing, this is the last token that it had. */
  token(): string {
    const nowMs = this.#host.clock.monotonicMs();
    if (nowMs < this.#readAgainAtMs) return this.#token;
    try {
      this.#token = this.#read();
      this.#readAgainAtMs = nowMs + KEEP_MS;
    } catch (error) {
      this.#readAgainAtMs = nowMs + RETRY_MS;
      this.#host.logger.warn({ err: error }, 'Unable to rotate token');
    }
    return this.#token;
  }

  #read(): string {
    const token = explaining(`failed to read token file "${this.#path}"`, () => readText(this.#path)).trim();
    if (token === '') throw new Error(`read empty token from file "${this.#path}"`);
    return token;
  }
}
