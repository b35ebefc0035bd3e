// Upstream: k8s.io/client-go/transport/token_source.go.
import { declareWait, type Host, readText } from '@wherry/daemon';
import { readTokenFile } from './credentials.ts';

/** client-go keeps a token for a minute, and reads the next one 10 s before that ends. */
const TOKEN_RELOAD = declareWait({
  id: 'token-file-reload',
  ms: 50_000,
  upstream: {
    source: 'staging/src/k8s.io/client-go/transport/token_source.go, NewCachedFileTokenSource',
    length: '50 s',
  },
  standing: { kind: 'unchecked', why: 'Simulated daemons have no token files.' },
});
/** client-go tries again for each request, which would fill a busy daemon's log. */
const RETRY_MS = 1_000;

/** A bearer token that another process replaces. It is read when a request needs it. */
export class TokenFile {
  readonly #path: string;
  readonly #host: Pick<Host, 'clock' | 'logger'>;
  #token: string;
  #hasRead = false;
  #readAgainAtMs = Number.NEGATIVE_INFINITY;

  /** @param first the token that is used until the file has another */
  constructor(path: string, first: string, host: Pick<Host, 'clock' | 'logger'>) {
    this.#path = path;
    this.#host = host;
    this.#token = first;
  }

  /** While the file is empty or missing, this is the last token that it had. */
  token(): string {
    const nowMs = this.#host.clock.monotonicMs();
    if (nowMs < this.#readAgainAtMs) {
      return this.#token;
    }
    try {
      this.#token = readTokenFile(this.#path, readText);
      this.#hasRead = true;
      this.#readAgainAtMs = nowMs + TOKEN_RELOAD.ms;
    } catch (error) {
      this.#readAgainAtMs = nowMs + RETRY_MS;
      // As in client-go, a file that has never had a token is no reason to warn.
      this.#host.logger[this.#hasRead ? 'warn' : 'debug']({ err: error }, 'Unable to rotate token');
    }
    return this.#token;
  }
}
