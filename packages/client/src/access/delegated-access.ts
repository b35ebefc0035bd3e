// Delegated authentication and authorization, for daemons that serve HTTP themselves: TokenReview and
// SubjectAccessReview, with cached results so that a frequent scraper does not load the API server.
// Upstream: k8s.io/apiserver/pkg/authorization/authorizerfactory/delegating.go.

import { resources, type SubjectAccessReview, type TokenReview } from '@wherry/api';
import type { Clock } from '@wherry/daemon';
import { SizedCache, sha256, withoutUndefined } from '@wherry/formats';
import type { ApiClient } from '../api/api-client.ts';
import type { Caller } from './request-user.ts';

/** The action to authorize, in the form of a SubjectAccessReview. */
export type AccessAttributes = Pick<
  NonNullable<SubjectAccessReview['spec']>,
  'resourceAttributes' | 'nonResourceAttributes'
>;

export type Permission = { readonly allowed: true } | { readonly allowed: false; readonly reason: string };

export interface Access {
  /** The user of a bearer token; undefined when the token is not valid. */
  authenticate(token: string): Promise<Caller | undefined>;
  permit(caller: Caller, attributes: AccessAttributes): Promise<Permission>;
}

export type Denial = { readonly code: 401 | 403; readonly message: string };

/** How long review results are cached. */
export interface CacheTtls {
  readonly tokenMs: number;
  readonly allowedMs: number;
  readonly deniedMs: number;
}

/**
 * Upstream's defaults for components with their own endpoints. Denials are not cached: access may be granted at any
 * time.
 */
const defaultTtls: CacheTtls = { tokenMs: 10_000, allowedMs: 10_000, deniedMs: 0 };

/** Upstream's default for components with their own endpoints. The API server allows this group everything. */
const defaultAlwaysAllowedGroups: readonly string[] = ['system:masters'];
/** Upstream's cache size. The oldest entry is evicted first. */
const CACHE_BYTES_MAX = 8 << 20;

class TtlCache<T> {
  readonly #clock: Clock;
  readonly #entries = new SizedCache<{ readonly expiresMs: number; readonly result: T }>(CACHE_BYTES_MAX);

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  async get(key: string, load: () => Promise<T>, ttlMs: (result: T) => number): Promise<T> {
    const nowMs = this.#clock.monotonicMs();
    const cached = this.#entries.get(key);
    if (cached !== undefined && cached.expiresMs > nowMs) {
      return cached.result;
    }
    const result = await load();
    this.#entries.set(key, { expiresMs: nowMs + ttlMs(result), result }, JSON.stringify([result]).length);
    return result;
  }
}

export class DelegatedAccess implements Access {
  readonly #client: ApiClient;
  readonly #ttls: CacheTtls;
  readonly #alwaysAllowedGroups: readonly string[];
  readonly #callers: TtlCache<Caller | undefined>;
  readonly #permissions: TtlCache<Permission>;

  /** @param alwaysAllowedGroups their members need no review, so their requests succeed while the API server is down */
  constructor(client: ApiClient, clock: Clock, ttls = defaultTtls, alwaysAllowedGroups = defaultAlwaysAllowedGroups) {
    this.#client = client;
    this.#ttls = ttls;
    this.#alwaysAllowedGroups = alwaysAllowedGroups;
    this.#callers = new TtlCache(clock);
    this.#permissions = new TtlCache(clock);
  }

  refuseCaller(caller: Caller | undefined, verb: string, path: string): Promise<Denial | undefined> {
    return refuseCaller(this, caller, verb, path);
  }

  authenticate(token: string): Promise<Caller | undefined> {
    const { tokenMs, deniedMs } = this.#ttls;
    const load = async () => {
      const review: TokenReview = { spec: { token } };
      const { status } = await this.#client.create(resources.tokenreviews, review);
      const { username: name, uid, groups = [], extra } = status?.user ?? {};
      if (status?.authenticated !== true || name === undefined) {
        return undefined;
      }
      return withoutUndefined({ name, groups, uid, extra });
    };
    // The cache is keyed by a hash, so that it does not hold tokens in memory.
    const key = sha256(token).toString('base64');
    return this.#callers.get(key, load, (caller) => (caller === undefined ? deniedMs : tokenMs));
  }

  async permit(caller: Caller, attributes: AccessAttributes): Promise<Permission> {
    if (caller.groups.some((group) => this.#alwaysAllowedGroups.includes(group))) {
      return { allowed: true };
    }
    const { allowedMs, deniedMs } = this.#ttls;
    const { name: user, groups, uid, extra } = caller;
    const spec = { ...withoutUndefined({ user, groups, uid, extra }), ...attributes };
    const load = async (): Promise<Permission> => {
      const { status } = await this.#client.create(resources.subjectaccessreviews, { spec });
      return status?.allowed === true ? { allowed: true } : { allowed: false, reason: status?.reason ?? '' };
    };
    return this.#permissions.get(JSON.stringify(spec), load, ({ allowed }) => (allowed ? allowedMs : deniedMs));
  }
}

/**
 * Authorizes a request for a non-resource path.
 * @returns undefined when it is allowed
 */
export async function refuseCaller(
  access: Access,
  caller: Caller | undefined,
  verb: string,
  path: string,
): Promise<Denial | undefined> {
  if (caller === undefined) {
    return { code: 401, message: 'Unauthorized' };
  }
  const { allowed } = await access.permit(caller, { nonResourceAttributes: { verb, path } });
  if (allowed) {
    return undefined;
  }
  return { code: 403, message: `forbidden: User "${caller.name}" cannot ${verb} path "${path}"` };
}
