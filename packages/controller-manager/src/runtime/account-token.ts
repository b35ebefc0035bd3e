// Upstream: k8s.io/controller-manager/pkg/clientbuilder/client_builder_dynamic.go.

import { ignoreErrors, isAlreadyExists, isNotFound, type Resource, resources, type TokenRequest } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import type { Clock, Logger, Scope } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { TOKEN_RENEWAL } from './waits.ts';

export const ACCOUNTS_NAMESPACE = 'kube-system';
const EXPIRATION_SECONDS = 3_600;
/** A token is renewed after this part of its lifetime. */
const RENEWAL_SHARE = TOKEN_RENEWAL.ms / (EXPIRATION_SECONDS * 1000);

export interface AccountTokenOptions {
  /** Acts as the manager, whose role lets it create ServiceAccounts and their tokens. */
  readonly client: ApiClient;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Ends a request for a token, which several of the controller's requests may wait for. */
  readonly scope: Scope;
}

/** The token of a controller's ServiceAccount. It is requested when it is first needed. */
export class AccountToken {
  readonly #options: AccountTokenOptions;
  readonly #account: string;
  #current: { readonly token: string; readonly renewalMs: number } | undefined;
  #renewal: Promise<string> | undefined;

  constructor(account: string, options: AccountTokenOptions) {
    this.#account = account;
    this.#options = options;
  }

  /** @throws Error if there is no token yet and none can be had */
  async get(): Promise<string> {
    const current = this.#current;
    if (current !== undefined && this.#options.clock.monotonicMs() < current.renewalMs) {
      return current.token;
    }
    this.#renewal ??= this.#renew().finally(() => {
      this.#renewal = undefined;
    });
    return this.#renewal;
  }

  /** Call it when the API server has refused a token: its account may have been deleted, or the signing key replaced. */
  discard(token: string): void {
    if (this.#current?.token === token) {
      this.#current = undefined;
    }
  }

  async #renew(): Promise<string> {
    const { clock, logger } = this.#options;
    try {
      const { spec, status } = await this.#request().catch(async (error: unknown) => {
        if (!isNotFound(error)) {
          throw error;
        }
        await this.createAccount();
        return this.#request();
      });
      if (status === undefined) {
        throw new Error('the answer has no token');
      }
      const lifetimeMs = (spec.expirationSeconds ?? EXPIRATION_SECONDS) * 1000;
      this.#current = { token: status.token, renewalMs: clock.monotonicMs() + lifetimeMs * RENEWAL_SHARE };
    } catch (error) {
      // The new error has no `cause`. With one, a controller would take a NotFound or Forbidden for the answer to its
      // own request.
      const message = `failed to get token for ${ACCOUNTS_NAMESPACE}/${this.#account}: ${messageOf(error)}`;
      if (this.#current === undefined) {
        throw new Error(message);
      }
      logger.warn({ account: this.#account, err: error }, 'cannot renew a token, keeping the one in use');
    }
    return this.#current.token;
  }

  async createAccount(): Promise<void> {
    const metadata = { namespace: ACCOUNTS_NAMESPACE, name: this.#account };
    const { client, scope } = this.#options;
    await client
      .create(resources.serviceaccounts, { metadata }, { signal: scope.signal })
      .catch(ignoreErrors(isAlreadyExists));
  }

  async #request(): Promise<TokenRequest> {
    const request: TokenRequest = {
      apiVersion: 'authentication.k8s.io/v1',
      kind: 'TokenRequest',
      spec: { audiences: [], expirationSeconds: EXPIRATION_SECONDS },
    };
    const { client, scope } = this.#options;
    // Upstream reads the account first, so a token costs two requests of the manager's limit.
    await client.get(resources.serviceaccounts, this.#account, { namespace: ACCOUNTS_NAMESPACE, signal: scope.signal });
    const options = { namespace: ACCOUNTS_NAMESPACE, name: this.#account, subresource: 'token', signal: scope.signal };
    return client.create(resources.serviceaccounts as Resource<TokenRequest>, request, options);
  }
}
