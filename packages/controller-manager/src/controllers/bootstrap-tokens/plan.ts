import type { Secret } from '@wherry/api';
import { parseRfc3339 } from '@wherry/formats';

export const TOKEN_TYPE = 'bootstrap.kubernetes.io/token';
const SECRET_PREFIX = 'bootstrap-token-';
/** Data key of the signed content, and the prefix of the data keys of its signatures. */
const CONTENT_KEY = 'kubeconfig';
const SIGNATURE_PREFIX = 'jws-kubeconfig-';

/** Decodes base64. Injected because plans import nothing from Node. */
export type Decode = (base64: string) => string;

/** Milliseconds until a bootstrap token expires, 0 if it has; undefined if it never expires or is not a token. */
export function expiresInMs(secret: Secret, decode: Decode, nowMs: number): number | undefined {
  const encoded = secret.data?.['expiration'] ?? '';
  if (secret.type !== TOKEN_TYPE || encoded === '') {
    return undefined;
  }
  // An unparsable expiration counts as expired, so that a typo cannot make a token permanent.
  const expires = parseRfc3339(decode(encoded)) ?? nowMs;
  return Math.max(0, expires - nowMs);
}

/** Makes a detached signature of `content` with a token. */
export type Sign = (content: string, tokenId: string, tokenSecret: string) => string;

export interface SigningPlan {
  /** The ConfigMap's new data, with one signature for each signing token; undefined if unchanged. */
  readonly data: Readonly<Record<string, string>> | undefined;
  /** Time until the first of the signing tokens expires. */
  readonly requeueAfterMs: number | undefined;
}

/** Signs cluster-info with each token. A joining host verifies the signature with the token that it was given. */
export function planSignatures(
  data: Readonly<Record<string, string>>,
  secrets: readonly Secret[],
  tools: { readonly decode: Decode; readonly sign: Sign },
  nowMs: number,
): SigningPlan {
  const content = data[CONTENT_KEY];
  if (content === undefined) {
    return { data: undefined, requeueAfterMs: undefined };
  }
  const next = Object.fromEntries(Object.entries(data).filter(([key]) => !key.startsWith(SIGNATURE_PREFIX)));
  let requeueAfterMs: number | undefined;
  for (const secret of secrets) {
    const leftMs = expiresInMs(secret, tools.decode, nowMs);
    const token = leftMs === 0 ? undefined : signingToken(secret, tools.decode);
    if (token === undefined) {
      continue;
    }
    next[`${SIGNATURE_PREFIX}${token.id}`] = tools.sign(content, token.id, token.secret);
    if (leftMs !== undefined) {
      requeueAfterMs = Math.min(leftMs, requeueAfterMs ?? leftMs);
    }
  }
  const keys = Object.keys(next);
  const same = keys.length === Object.keys(data).length && keys.every((key) => next[key] === data[key]);
  return { data: same ? undefined : next, requeueAfterMs };
}

function signingToken(secret: Secret, decode: Decode): { readonly id: string; readonly secret: string } | undefined {
  const { name = '', deletionTimestamp } = secret.metadata ?? {};
  if (secret.type !== TOKEN_TYPE || deletionTimestamp !== undefined) {
    return undefined;
  }
  const field = (key: string): string => decode(secret.data?.[key] ?? '');
  const id = field('token-id');
  const text = field('token-secret');
  if (!/^[a-z0-9]{6}$/.test(id) || text === '' || name !== `${SECRET_PREFIX}${id}`) {
    return undefined;
  }
  return field('usage-bootstrap-signing') === 'true' ? { id, secret: text } : undefined;
}
