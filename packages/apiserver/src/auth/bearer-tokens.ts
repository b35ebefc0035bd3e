import { declareWait, type WaitLengths } from '@wherry/daemon';
import type { BootstrapTokens } from './bootstrap-tokens.ts';
import type { SecretTokens } from './secret-tokens.ts';
import { invalidToken, type ServiceAccountTokens, type TokenResult } from './service-account-tokens.ts';
import { userOfToken } from './token-file.ts';
import type { UserInfo } from './user.ts';

export type ExternalTokens = (token: string, audiences: readonly string[]) => Promise<TokenResult>;

export interface TokenSources {
  /** The users of --token-auth-file, by token. */
  readonly file: ReadonlyMap<string, UserInfo>;
  readonly accounts: ServiceAccountTokens;
  readonly secrets: SecretTokens;
  /** Undefined without --enable-bootstrap-token-auth. */
  readonly bootstrap: BootstrapTokens | undefined;
  /** JWT issuers and the token webhook, if any are configured. */
  readonly external?: ExternalTokens | undefined;
  readonly cache: TokenCache;
  readonly lengthOf: WaitLengths;
}

export interface TokenCache {
  get(
    question: string,
    ask: () => Promise<TokenResult>,
    ttlMsOf: (result: TokenResult) => number,
  ): TokenResult | Promise<TokenResult>;
}

/** A token that was accepted stays valid this long, whatever happens to its account. */
const ACCEPTED_TTL = declareWait({
  id: 'accepted-token-cache',
  promptMs: 0,
  ms: 10_000,
  upstream: { source: 'pkg/kubeapiserver/options/authentication.go, TokenSuccessCacheTTL', length: '10 s' },
  standing: { kind: 'unchecked', why: 'A command of a simulated experiment cannot send a token.' },
});

/** Tries each kind of bearer token: static, bound service account, legacy Secret-based, bootstrap, external. */
export class BearerTokens {
  readonly #sources: TokenSources;

  constructor(sources: TokenSources) {
    this.#sources = sources;
  }

  /** The API server's own audiences, the default for a TokenReview. */
  get audiences(): readonly string[] {
    return this.#sources.accounts.audiences;
  }

  /** @param audiences the token must be valid for at least one of them */
  authenticate(token: string, audiences: readonly string[]): Promise<TokenResult> {
    const { cache, lengthOf } = this.#sources;
    const ttlMsOf = ({ kind }: TokenResult): number => (kind === 'user' ? lengthOf(ACCEPTED_TTL) : 0);
    return Promise.resolve(cache.get(JSON.stringify([token, audiences]), () => this.#check(token, audiences), ttlMsOf));
  }

  #check(token: string, audiences: readonly string[]): Promise<TokenResult> {
    const { external } = this.#sources;
    const builtIn = this.#builtIn(token, audiences);
    if (external === undefined) {
      return builtIn;
    }
    return builtIn.then(async (first) => {
      const second = first.kind === 'user' ? first : await external(token, audiences);
      return second.kind === 'foreign' ? first : second;
    });
  }

  async #builtIn(token: string, audiences: readonly string[]): Promise<TokenResult> {
    const { file, accounts, secrets } = this.#sources;
    const staticUser = userOfToken(file, token);
    if (staticUser !== undefined) {
      return this.#withApiAudiences(staticUser, audiences);
    }
    const bound = await accounts.authenticate(token, audiences);
    if (bound.kind !== 'foreign') {
      return bound;
    }
    const legacy = await secrets.authenticate(token, audiences);
    if (legacy.kind !== 'foreign') {
      return legacy;
    }
    const bootstrap = this.#sources.bootstrap?.authenticate(token);
    if (bootstrap === undefined) {
      return bound;
    }
    return typeof bootstrap === 'string' ? invalidToken(bootstrap) : this.#withApiAudiences(bootstrap, audiences);
  }

  /** Tokens without an audience are valid only for the API server's own. */
  #withApiAudiences(user: UserInfo, audiences: readonly string[]): TokenResult {
    const matching = audiences.filter((audience) => this.audiences.includes(audience));
    return matching.length === 0 ? { kind: 'foreign' } : { kind: 'user', user, audiences: matching };
  }
}
