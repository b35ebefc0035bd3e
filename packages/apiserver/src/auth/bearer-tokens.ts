import type { BootstrapTokens } from './bootstrap-tokens.ts';
import type { SecretTokens } from './secret-tokens.ts';
import type { ServiceAccountTokens, TokenVerdict } from './service-account-tokens.ts';
import { userOfToken } from './token-file.ts';
import type { UserInfo } from './user.ts';

export interface TokenSources {
  /** Of --token-auth-file. */
  readonly file: ReadonlyMap<string, UserInfo>;
  readonly accounts: ServiceAccountTokens;
  readonly secrets: SecretTokens;
  /** Undefined without --enable-bootstrap-token-auth. */
  readonly bootstrap: BootstrapTokens | undefined;
}

/** Whatever a bearer token may be: from the token file, of a service account, of a host that joins. */
export class BearerTokens {
  readonly #sources: TokenSources;

  constructor(sources: TokenSources) {
    this.#sources = sources;
  }

  /** Of this API: what a token is meant for when nobody says otherwise. */
  get audiences(): readonly string[] {
    return this.#sources.accounts.audiences;
  }

  /** @param audiences any of which the token must be meant for */
  async authenticate(token: string, audiences: readonly string[]): Promise<TokenVerdict> {
    const { file, accounts, secrets } = this.#sources;
    const listed = userOfToken(file, token);
    if (listed !== undefined) {
      return this.#forThisApi(listed, audiences);
    }
    const verdict = await accounts.authenticate(token, audiences);
    if (verdict.kind !== 'foreign') {
      return verdict;
    }
    const lasting = await secrets.authenticate(token, audiences);
    if (lasting.kind !== 'foreign') {
      return lasting;
    }
    const bootstrap = this.#sources.bootstrap?.authenticate(token);
    if (bootstrap === undefined) {
      return verdict;
    }
    return bootstrap.kind === 'refused'
      ? { kind: 'invalid', reason: bootstrap.reason }
      : this.#forThisApi(bootstrap.user, audiences);
  }

  /** Tokens that name no audience are meant for this API alone. */
  #forThisApi(user: UserInfo, audiences: readonly string[]): TokenVerdict {
    const matching = audiences.filter((audience) => this.audiences.includes(audience));
    return matching.length === 0 ? { kind: 'foreign' } : { kind: 'user', user, audiences: matching };
  }
}
