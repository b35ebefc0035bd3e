// Go refuses a token in which a known claim has another type, because it decodes the claims into a struct.
// Upstream: go-jose's jwt.Claims, privateClaims in pkg/serviceaccount/claims.go, and go-oidc's idToken.
import { isObject } from '@wherry/formats';

type Check = (value: unknown) => boolean;
type Fields = Readonly<Record<string, Check>>;

/** Null leaves a plain field of a struct as it is. */
const isText: Check = (value) => value === null || typeof value === 'string';
const isDate: Check = (value) => value === null || typeof value === 'number';
/** Go's json.Number also takes a number in quotes. */
const isNumeric: Check = (value) =>
  typeof value === 'number' || (typeof value === 'string' && /^-?(0|[1-9]\d*)(\.\d+)?([eE][+-]?\d+)?$/.test(value));

function structOf(fields: Fields): Check {
  return (value) => value === null || (isObject(value) && mistypedField(value, fields) === undefined);
}

function mapOf(check: Check): Check {
  return (value) => value === null || (isObject(value) && Object.values(value).every(check));
}

function oneOrListOf(check: Check): Check {
  return (value) => [value].flat().every(check);
}

const isReference = structOf({ name: isText, uid: isText });

export const serviceAccountClaimTypes: Fields = {
  sub: isText,
  aud: oneOrListOf((value) => typeof value === 'string'),
  exp: isDate,
  nbf: isDate,
  iat: isDate,
  jti: isText,
  'kubernetes.io': structOf({
    namespace: isText,
    serviceaccount: isReference,
    pod: isReference,
    secret: isReference,
    node: isReference,
    warnafter: isDate,
  }),
};

/** `exp` and `nbf` are checked where they are compared. */
export const idTokenClaimTypes: Fields = {
  sub: isText,
  aud: oneOrListOf(isText),
  iat: isNumeric,
  nonce: isText,
  at_hash: isText,
  _claim_names: mapOf(isText),
  _claim_sources: mapOf(structOf({ endpoint: isText, access_token: isText })),
};

export function claimTypeProblem(claims: Readonly<Record<string, unknown>>, types: Fields): string | undefined {
  const name = mistypedField(claims, types);
  return name === undefined ? undefined : `cannot unmarshal the claim "${name}": it has a wrong type`;
}

function mistypedField(object: Readonly<Record<string, unknown>>, fields: Fields): string | undefined {
  return Object.entries(fields).find(([name, check]) => object[name] !== undefined && !check(object[name]))?.[0];
}
