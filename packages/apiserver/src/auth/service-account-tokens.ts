// Upstream: pkg/serviceaccount/jwt.go and claims.go.

import { type ApiObject, notFound, type Resource, resources } from '@wherry/api';
import { CREDENTIAL_ID } from '@wherry/client';
import type { Clock, Random } from '@wherry/daemon';
import { omit, SizedCache } from '@wherry/formats';
import { decodeJwt, decodeProtectedHeader, type JWK, type JWTPayload } from 'jose';
import type { ObjectReader } from '../cache/object-reader.ts';
import { claimTypeProblem, serviceAccountClaimTypes } from './claim-types.ts';
import { quotedList } from './rbac-rules.ts';
import { groups, serviceAccountGroups, serviceAccountUser, type UserInfo } from './user.ts';

/** Size of the cache of verified signatures. The bound objects are still checked on every request. */
const VERIFIED_BYTES_MAX = 12 << 20;
/** Upstream's allowance for clock skew: tokens stay valid this long after they expire. */
const LEEWAY_SECONDS = 60;

/** The keys of service account tokens. */
export interface KeyFile {
  readonly path: string;
  /** The key as PEM. */
  readonly text: string;
}

export interface TokenKeys {
  /** @returns a JSON Web Token */
  sign(claims: object): string;
  readonly verifying: readonly {
    /** The public key, with `kid` and `alg`. */
    readonly jwk: JWK;
    /** Rejects unless this key has signed the token. */
    verify(token: string): Promise<void>;
  }[];
}

export interface TokenOptions {
  readonly keys: TokenKeys;
  /** The first signs; tokens of all are accepted, which allows changing the issuer. */
  readonly issuers: readonly [string, ...string[]];
  readonly audiences: readonly string[];
  /** Extends projected tokens to a year, for clients that do not reload them. */
  readonly extendExpiration: boolean;
  /** The maximum lifetime of a requested token; 0 for no limit. */
  readonly expirationSecondsMax: number;
}

/** The private claim `kubernetes.io` of a bound token. */
export interface BoundClaims {
  readonly namespace: string;
  readonly serviceaccount: BoundReference;
  readonly pod?: BoundReference;
  readonly secret?: BoundReference;
  readonly node?: BoundReference;
  readonly warnafter?: number;
}

export interface BoundReference {
  readonly name: string;
  /** Absent for the node of a pod when there is no such Node. */
  readonly uid?: string;
}

export type TokenResult =
  | { readonly kind: 'user'; readonly user: UserInfo; readonly audiences: readonly string[] }
  /** The token is not from this issuer; another authenticator may accept it. */
  | { readonly kind: 'foreign' }
  | { readonly kind: 'invalid'; readonly reason: string };

/** Signs and verifies bound service account tokens (KEP-1205). */
export class ServiceAccountTokens {
  readonly options: TokenOptions;
  readonly #reader: ObjectReader;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #verified = new SizedCache<JWTPayload>(VERIFIED_BYTES_MAX);

  constructor(options: TokenOptions, reader: ObjectReader, clock: Clock, random: Random) {
    this.options = options;
    this.#reader = reader;
    this.#clock = clock;
    this.#random = random;
  }

  get issuer(): string {
    return this.options.issuers[0];
  }

  get audiences(): readonly string[] {
    return this.options.audiences;
  }

  /** Signs a token; times in seconds since the epoch. */
  sign(
    bound: BoundClaims,
    audiences: readonly string[],
    expiresInSeconds: number,
  ): { readonly token: string; readonly expiresAtSeconds: number } {
    const now = Math.floor(this.#clock.now() / 1000);
    const expiresAtSeconds = now + expiresInSeconds;
    const claims = {
      aud: audiences,
      exp: expiresAtSeconds,
      iat: now,
      iss: this.issuer,
      jti: this.#random.uuid(),
      'kubernetes.io': bound,
      nbf: now,
      sub: serviceAccountUser(bound.namespace, bound.serviceaccount.name),
    };
    return { token: this.options.keys.sign(claims), expiresAtSeconds };
  }

  /** @param audiences the token must be valid for at least one of them */
  async authenticate(token: string, audiences: readonly string[]): Promise<TokenResult> {
    const claims = await this.signedClaims(token, this.options.issuers);
    if (isTokenResult(claims)) {
      return claims;
    }
    const bound = claims['kubernetes.io'] as BoundClaims | undefined;
    if (!bound?.serviceaccount || claims.exp === undefined) {
      return invalidToken('the token lacks the kubernetes.io claims');
    }
    const claimed = claimedAudiences(claims);
    const matching = claimed.filter((audience) => audiences.includes(audience));
    if (matching.length === 0) {
      return invalidToken(audienceProblem(claimed, audiences));
    }
    const problem = timeProblem(claims, this.#clock.now() / 1000) ?? (await this.#checkBinding(bound));
    return problem === undefined
      ? { kind: 'user', user: userOf(claims, bound), audiences: matching }
      : invalidToken(problem);
  }

  /** The claims of a token that one of `issuers` issued and one of our keys signed. The caller checks the times. */
  async signedClaims(token: string, issuers: readonly string[]): Promise<JWTPayload | TokenResult> {
    const cached = this.#verified.get(token);
    if (cached !== undefined) {
      return issuers.includes(cached.iss ?? '') ? cached : { kind: 'foreign' };
    }
    let keyId: string | undefined;
    let claims: JWTPayload;
    try {
      // A claim named `kind` would make the caller take the claims for a `TokenResult`.
      claims = omit(decodeJwt(token), 'kind');
      if (!issuers.includes(claims.iss ?? '')) {
        return { kind: 'foreign' };
      }
      keyId = decodeProtectedHeader(token).kid;
    } catch {
      // The token is not a JWT; another authenticator may accept it.
      return { kind: 'foreign' };
    }
    let problem = 'invalid signature, no keys found';
    for (const { jwk, verify } of this.options.keys.verifying) {
      // A token without a key ID may be from any key.
      if (keyId && keyId !== jwk.kid) {
        continue;
      }
      try {
        await verify(token);
        const mistyped = claimTypeProblem(claims, serviceAccountClaimTypes);
        if (mistyped !== undefined) {
          return invalidToken(mistyped);
        }
        this.#verified.set(token, claims, token.length);
        return claims;
      } catch (error) {
        problem = (error as Error).message;
      }
    }
    return invalidToken(problem);
  }

  /** A token is invalid once its ServiceAccount or bound object is gone, or has been terminating for the leeway. */
  async #checkBinding({ namespace, serviceaccount, pod, secret, node }: BoundClaims): Promise<string | undefined> {
    const account = await this.#reader.readFresh(resources.serviceaccounts, namespace, serviceaccount.name);
    if (account === undefined) {
      return notFound(resources.serviceaccounts, serviceaccount.name).message;
    }
    const { uid } = account.metadata;
    if (uid !== serviceaccount.uid) {
      return `service account UID (${uid}) does not match claim (${serviceaccount.uid ?? ''})`;
    }
    if (this.#isDeleted(account)) {
      return `service account ${namespace}/${serviceaccount.name} has been deleted`;
    }
    const ofSecret = secret ? await this.#checkBoundObject(resources.secrets, namespace, secret) : undefined;
    if (ofSecret !== undefined) {
      return ofSecret;
    }
    // A token that is bound to a pod names its node only for information.
    if (pod) {
      return this.#checkBoundObject(resources.pods, namespace, pod);
    }
    return node ? this.#checkBoundObject(resources.nodes, '', node) : undefined;
  }

  async #checkBoundObject(resource: Resource, namespace: string, bound: BoundReference): Promise<string | undefined> {
    const object = await this.#reader.readFresh(resource, namespace, bound.name);
    if (object === undefined || this.#isDeleted(object)) {
      return 'service account token has been invalidated';
    }
    const { uid } = object.metadata;
    const kind = resource.kind.toLowerCase();
    return uid === bound.uid
      ? undefined
      : `${kind} UID (${uid}) does not match service account ${kind} ref claim (${bound.uid ?? ''})`;
  }

  #isDeleted({ metadata }: ApiObject): boolean {
    const deletedAt = metadata?.deletionTimestamp;
    return deletedAt !== undefined && this.#clock.now() - LEEWAY_SECONDS * 1000 > Date.parse(deletedAt);
  }

  /** The public keys for /openid/v1/jwks. */
  get publicKeys(): readonly JWK[] {
    return this.options.keys.verifying.map(({ jwk }) => jwk);
  }
}

/** Upstream: go-jose's Claims.Validate, which drops the fractions of seconds. */
function timeProblem({ nbf = 0, exp = 0, iat = 0 }: JWTPayload, nowSeconds: number): string | undefined {
  if (nowSeconds + LEEWAY_SECONDS < Math.trunc(nbf)) {
    return 'service account token is not valid yet';
  }
  if (nowSeconds - LEEWAY_SECONDS > Math.trunc(exp)) {
    return 'service account token has expired';
  }
  if (nowSeconds + LEEWAY_SECONDS < Math.trunc(iat)) {
    return 'service account token is issued in the future';
  }
  return undefined;
}

export function claimedAudiences({ aud = [] }: JWTPayload): readonly string[] {
  return typeof aud === 'string' ? [aud] : aud;
}

export function audienceProblem(actual: readonly string[], wanted: readonly string[]): string {
  return `token audiences ${quotedList(actual)} is invalid for the target audiences ${quotedList(wanted)}`;
}

/** Tells a result from claims, which have no `kind`. */
export function isTokenResult(found: JWTPayload | TokenResult): found is TokenResult {
  return typeof found['kind'] === 'string';
}

export function invalidToken(reason: string): TokenResult {
  return { kind: 'invalid', reason };
}

function userOf({ jti }: JWTPayload, bound: BoundClaims): UserInfo {
  const extra: Record<string, readonly string[]> = {};
  if ((jti ?? '') !== '') {
    extra[CREDENTIAL_ID] = [`JTI=${jti}`];
  }
  for (const kind of ['node', 'pod'] as const) {
    const reference = bound[kind];
    if (reference) {
      extra[`authentication.kubernetes.io/${kind}-name`] = [reference.name];
      if (reference.uid !== undefined) {
        extra[`authentication.kubernetes.io/${kind}-uid`] = [reference.uid];
      }
    }
  }
  return {
    name: serviceAccountUser(bound.namespace, bound.serviceaccount.name),
    uid: bound.serviceaccount.uid ?? '',
    groups: [...serviceAccountGroups(bound.namespace), groups.authenticated],
    extra,
  };
}
