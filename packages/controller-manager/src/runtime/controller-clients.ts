// Upstream: k8s.io/controller-manager/pkg/clientbuilder.

import { ignoreErrors, isNotFound, resources } from '@wherry/api';
import type { ApiClient, ClientThrottle, RequestLimit } from '@wherry/client';
import { allSettledOrThrow } from '@wherry/daemon';
import { getOrInsert } from '@wherry/formats';
import { ACCOUNTS_NAMESPACE, AccountToken, type AccountTokenOptions } from './account-token.ts';
import { AS_MANAGER, type ControllerDescriptor } from './descriptor.ts';
import { ACCOUNT_REQUESTS } from './waits.ts';

export const USER_AGENT = 'kube-controller-manager';

/** Upstream gives discovery this limit whatever the flags say. */
const DISCOVERY_LIMIT: RequestLimit = { qps: 20, burst: 200 };

export interface ControllerClientsOptions extends AccountTokenOptions {
  /** Connections without the manager's credentials. With them, each controller acts as its own ServiceAccount. */
  readonly anonymous?: ApiClient | undefined;
  readonly throttle: ClientThrottle;
  /** The limit of each client; undefined for none. */
  readonly limit: RequestLimit | undefined;
}

/** Gives each controller a client with its own identity, user agent and limit, so that a busy one delays no other. */
export class ControllerClients {
  readonly #options: ControllerClientsOptions;
  /** The client for tokens and for the few requests that no controller's role allows. */
  readonly manager: ApiClient;
  readonly #tokens = new Map<string, AccountToken>();

  constructor(options: ControllerClientsOptions) {
    this.#options = options;
    this.manager = options.throttle.limited(options.client, options.limit, undefined, ACCOUNT_REQUESTS);
  }

  /**
   * The client of the informers, which all controllers share. It has no limit: upstream's get their lists through
   * watches, which need no token.
   */
  informers(): ApiClient {
    return this.#asManager('shared-informers');
  }

  discovery(): ApiClient {
    const { throttle, limit } = this.#options;
    return throttle.limited(this.#asManager('controller-discovery'), limit && DISCOVERY_LIMIT);
  }

  of({ name, account, limitFactors = { qps: 1, burst: 1 }, limitWait }: ControllerDescriptor): ApiClient {
    const { throttle, limit } = this.#options;
    const client = account === AS_MANAGER ? this.#asManager(name) : this.#asAccount(account);
    const ownLimit = limit && { qps: limit.qps * limitFactors.qps, burst: limit.burst * limitFactors.burst };
    return throttle.limited(client, ownLimit, name, limitWait);
  }

  /**
   * Upstream's getOrCreateServiceAccount for each client, one after the other, before any controller starts. Under a
   * request limit that delays a new leader, and the first of a cluster most.
   */
  async prepareAccounts(descriptors: Iterable<ControllerDescriptor>, signal: AbortSignal): Promise<void> {
    if (this.#options.anonymous === undefined) {
      return;
    }
    for (const { account, clientCount = 1, needsTokenToStart } of descriptors) {
      for (let made = 0; account !== AS_MANAGER && made < clientCount; made++) {
        const existing = await this.manager
          .get(resources.serviceaccounts, account, { namespace: ACCOUNTS_NAMESPACE, signal })
          .catch(ignoreErrors(isNotFound));
        if (existing === undefined) {
          await this.manager.get(resources.namespaces, ACCOUNTS_NAMESPACE, { signal });
          await this.#tokenOf(account).createAccount();
        }
      }
      if (needsTokenToStart && account !== AS_MANAGER) {
        await this.#tokenOf(account).get();
      }
    }
  }

  /** Creates the missing accounts side by side, and without the limit. */
  async createAccounts(descriptors: Iterable<ControllerDescriptor>, signal: AbortSignal): Promise<void> {
    if (this.#options.anonymous === undefined) {
      return;
    }
    const { items } = await this.#options.client.list(resources.serviceaccounts, {
      namespace: ACCOUNTS_NAMESPACE,
      signal,
    });
    const wanted = new Set([...descriptors].flatMap(({ account }) => (account === AS_MANAGER ? [] : [account])));
    const missing = [...wanted].filter((account) => !items.some(({ metadata }) => metadata.name === account));
    await allSettledOrThrow(missing.map((account) => new AccountToken(account, this.#options).createAccount()));
  }

  #tokenOf(account: string): AccountToken {
    const options = { ...this.#options, client: this.manager };
    return getOrInsert(this.#tokens, account, () => new AccountToken(account, options));
  }

  #asManager(name: string): ApiClient {
    return this.#options.client.withHeaders({ 'user-agent': `${USER_AGENT}/${name}` });
  }

  #asAccount(account: string): ApiClient {
    const { anonymous } = this.#options;
    if (anonymous === undefined) {
      return this.#asManager(account);
    }
    const userAgent = `${USER_AGENT}/system:serviceaccount:${ACCOUNTS_NAMESPACE}:${account}`;
    const tokens = this.#tokenOf(account);
    return anonymous.intercepted(async (request, send) => {
      const token = await tokens.get();
      const headers = { ...request.headers, 'user-agent': userAgent, authorization: `Bearer ${token}` };
      const response = await send({ ...request, headers });
      if (response.status === 401) {
        tokens.discard(token);
      }
      return response;
    });
  }
}
