// Upstream: k8s.io/apiserver/plugin/pkg/authenticator/token/oidc/oidc.go, AuthenticateToken.

import { quote } from '@wherry/api';
import { Budget, type Expression, fromJson, NotJson, run, toJson, type Variables } from '@wherry/cel';
import { CREDENTIAL_ID } from '@wherry/client';
import { isObject, ownValue } from '@wherry/formats';
import type { UserInfo } from '../auth/user.ts';
import type { JwtIssuer, Mapping, Rule } from './authentication-configuration.ts';

export type Claims = Readonly<Record<string, unknown>>;

/**
 * Maps the claims of a verified token to a user, and checks the issuer's rules.
 * @throws Error with the reason
 */
export function userOfClaims(issuer: JwtIssuer, claims: Claims): UserInfo {
  const name = textOf(issuer.username, claims, 'username');
  if (name === '') {
    throw new Error('oidc: empty username via CEL expression is not allowed');
  }
  const isEmail = issuer.username !== undefined && 'claim' in issuer.username && issuer.username.claim === 'email';
  if (isEmail && claims['email_verified'] !== undefined && claims['email_verified'] !== true) {
    throw new Error('oidc: email not verified');
  }
  const groups = groupsOf(issuer.groups, claims);
  const uid = textOf(issuer.uid, claims, 'uid');
  const mapped = issuer.extra.map(([key, value]) => [key, listOf(value, claims, 'extra')] as const);
  const { jti } = claims;
  const extra = {
    ...Object.fromEntries(mapped.filter(([, values]) => values.length > 0)),
    ...(typeof jti === 'string' && jti !== '' && { [CREDENTIAL_ID]: [`JTI=${jti}`] }),
  };
  for (const [claim, wanted] of issuer.requiredClaims) {
    const value = ownValue(claims, claim);
    if (value === undefined) {
      throw new Error(`oidc: required claim ${claim} not present in ID token`);
    }
    if (typeof value !== 'string') {
      throw new Error(`oidc: parse claim ${claim}: not a string`);
    }
    if (value !== wanted) {
      throw new Error(`oidc: required claim ${claim} value does not match. Got = ${value}, want = ${wanted}`);
    }
  }
  check(issuer.claimRules, { claims: fromJson(claims) }, 'claim validation expression');
  check(issuer.userRules, { user: fromJson({ username: name, uid, groups, extra }) }, 'user info validation rule');
  return { name, uid, groups, extra };
}

function textOf(mapping: Mapping | undefined, claims: Claims, what: 'username' | 'uid'): string {
  if (mapping === undefined) {
    return '';
  }
  if ('claim' in mapping) {
    const value = ownValue(claims, mapping.claim);
    if (typeof value === 'string' && (value !== '' || what === 'uid')) {
      return mapping.prefix + value;
    }
    const problem = value === undefined ? 'claim not present' : 'not a string, or empty';
    throw new Error(
      `oidc: parse ${what === 'uid' ? 'uid claim' : 'username claims'} ${quote(mapping.claim)}: ${problem}`,
    );
  }
  const value = evaluate(mapping, { claims: fromJson(claims) }, `${what} claim expression`);
  if (typeof value === 'string') {
    return value;
  }
  throw failure(`${what} claim expression`, `${what} claim expression must return a string`);
}

function groupsOf(mapping: Mapping | undefined, claims: Claims): readonly string[] {
  if (mapping === undefined) {
    return [];
  }
  if (!('claim' in mapping)) {
    return listOf(mapping, claims, 'group');
  }
  const value = ownValue(claims, mapping.claim);
  const distributed = claims['_claim_names'];
  if (value === undefined && isObject(distributed) && Object.hasOwn(distributed, mapping.claim)) {
    throw new Error('oidc: could not expand distributed claims: Wherry does not fetch them');
  }
  const names = [value ?? []].flat();
  if (names.every((name) => typeof name === 'string')) {
    return names.map((name) => mapping.prefix + name);
  }
  throw new Error(`oidc: parse groups claim ${quote(mapping.claim)}: not a string or a list of strings`);
}

/** Null, '' and [] all mean no value. */
function listOf(expression: Expression, claims: Claims, what: 'group' | 'extra'): readonly string[] {
  const values = [evaluate(expression, { claims: fromJson(claims) }, `${what} claim expression`) ?? []].flat();
  if (values.every((value) => typeof value === 'string')) {
    return values.filter((value) => value !== '');
  }
  const which = what === 'extra' ? `${expression.source}: ` : '';
  throw failure(`${what} claim expression`, `${which}expression must return a string or a list of strings`);
}

function check(rules: readonly Rule[], variables: Variables, what: string): void {
  const failed = rules.find((rule) => evaluate(rule, variables, what) !== true);
  if (failed !== undefined) {
    throw failure(what, `validation expression '${failed.source}' failed: ${failed.message}`);
  }
}

/** Only the cost limit of each single expression applies. */
function evaluate(expression: Expression, variables: Variables, what: string): unknown {
  const result = run(expression, variables, new Budget(Number.POSITIVE_INFINITY));
  if ('failure' in result) {
    throw failure(what, result.failure);
  }
  try {
    return toJson(result.value);
  } catch (error) {
    throw error instanceof NotJson ? failure(what, error.message) : error;
  }
}

const failure = (what: string, detail: string): Error => new Error(`oidc: error evaluating ${what}: ${detail}`);
