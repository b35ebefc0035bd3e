// Upstream: pkg/serviceaccount/legacy.go.

import { notFound, resources } from '@wherry/api';
import type { ObjectReader } from '../cache/object-reader.ts';
import {
  audienceProblem,
  claimedAudiences,
  invalidToken,
  isTokenResult,
  type ServiceAccountTokens,
  type TokenResult,
} from './service-account-tokens.ts';
import { groups, serviceAccountGroups, serviceAccountUser } from './user.ts';

const ISSUER = 'kubernetes/serviceaccount';
const CLAIM = 'kubernetes.io/serviceaccount/';
/** Set by the legacy token cleaner on tokens that have gone unused. */
const INVALID_SINCE = 'kubernetes.io/legacy-token-invalid-since';

/**
 * Authenticates legacy tokens from Secrets of type kubernetes.io/service-account-token, which the controller-manager
 * fills in. Such a token never expires and is valid as long as its Secret holds it.
 */
export class SecretTokens {
  readonly #tokens: ServiceAccountTokens;
  readonly #reader: ObjectReader | undefined;

  /** @param reader undefined with --service-account-lookup=false: the signature alone then makes a token valid */
  constructor(tokens: ServiceAccountTokens, reader: ObjectReader | undefined) {
    this.#tokens = tokens;
    this.#reader = reader;
  }

  /** @param audiences must include one of the token's, which are the API server's unless it names any */
  async authenticate(token: string, audiences: readonly string[]): Promise<TokenResult> {
    const claims = await this.#tokens.signedClaims(token, [ISSUER]);
    if (isTokenResult(claims)) {
      return claims;
    }
    const claimed = claimedAudiences(claims);
    const valid = claimed.length > 0 ? claimed : this.#tokens.audiences;
    const matching = valid.filter((audience) => audiences.includes(audience));
    if (matching.length === 0) {
      return invalidToken(audienceProblem(valid, audiences));
    }
    const claim = (name: string): string => {
      const value = claims[`${CLAIM}${name}`];
      return typeof value === 'string' ? value : '';
    };
    const namespace = claim('namespace');
    const name = claim('service-account.name');
    const uid = claim('service-account.uid');
    const required = {
      sub: claims.sub,
      namespace,
      secretName: claim('secret.name'),
      serviceAccountName: name,
      serviceAccountUID: uid,
    };
    for (const [claimName, value] of Object.entries(required)) {
      if (!value) {
        return invalidToken(`${claimName} claim is missing`);
      }
    }
    if (claims.sub !== serviceAccountUser(namespace, name)) {
      return invalidToken('sub claim is invalid');
    }
    const problem = this.#reader && (await lookUp(this.#reader, token, { namespace, name, uid }, claim('secret.name')));
    if (problem !== undefined) {
      return problem;
    }
    const user = {
      name: claims.sub,
      uid,
      groups: [...serviceAccountGroups(namespace), groups.authenticated],
      extra: {},
    };
    return { kind: 'user', user, audiences: matching };
  }
}

/** @returns the refusal, unless the token's Secret and ServiceAccount are as they were when it was issued */
async function lookUp(
  reader: ObjectReader,
  token: string,
  { namespace, name, uid }: Readonly<Record<'namespace' | 'name' | 'uid', string>>,
  secretName: string,
): Promise<TokenResult | undefined> {
  const secret = await reader.readFresh(resources.secrets, namespace, secretName);
  if (secret === undefined || secret.metadata?.deletionTimestamp !== undefined) {
    return invalidToken('Token has been invalidated');
  }
  if (Buffer.from(secret.data?.['token'] ?? '', 'base64').toString() !== token) {
    return invalidToken("Token does not match server's copy");
  }
  if (secret.metadata?.labels?.[INVALID_SINCE] !== undefined) {
    const subject = `${namespace}/${secretName} for service account ${namespace}/${name}`;
    return invalidToken(
      `the token in secret ${subject} has been marked invalid. Use tokens from the TokenRequest API or manually created secret-based tokens, or remove the '${INVALID_SINCE}' label from the secret to temporarily allow use of this token`,
    );
  }
  const account = await reader.readFresh(resources.serviceaccounts, namespace, name);
  if (account === undefined) {
    return invalidToken(notFound(resources.serviceaccounts, name).message);
  }
  if (account.metadata?.deletionTimestamp !== undefined) {
    return invalidToken(`ServiceAccount ${namespace}/${name} has been deleted`);
  }
  if (account.metadata?.uid !== uid) {
    return invalidToken(`ServiceAccount UID (${account.metadata.uid}) does not match claim (${uid})`);
  }
  return undefined;
}
