// Upstream: k8s.io/apiserver/pkg/apis/apiserver/validation/validation.go, ValidateAuthenticationConfiguration.
import { aggregateText, type FieldError, forbiddenField, invalidValue, required, tooMany } from '@wherry/api';
import { BOOL, DYN, type Expression, kubernetesEnvironment, listOf, mapOf, objectType, STRING } from '@wherry/cel';
import { decodeStrictFile, type Source } from '@wherry/client';
import { type Decoded, messageOf, parseCertificates } from '@wherry/formats';
import { validateDomainPath } from '@wherry/kinds';
import { compileField, duplicates } from './field-checks.ts';

const ISSUERS_MAX = 64;
const mappingShape = { claim: 'string', prefix: 'string', expression: 'string' } as const;
const jwtShape = {
  issuer: {
    url: 'string',
    discoveryURL: 'string',
    certificateAuthority: 'string',
    audiences: ['string'],
    audienceMatchPolicy: 'string',
    egressSelectorType: 'string',
  },
  claimValidationRules: [{ claim: 'string', requiredValue: 'string', expression: 'string', message: 'string' }],
  claimMappings: {
    username: mappingShape,
    groups: mappingShape,
    uid: { claim: 'string', expression: 'string' },
    extra: [{ key: 'string', valueExpression: 'string' }],
  },
  userValidationRules: [{ expression: 'string', message: 'string' }],
} as const;
const forms = [
  { apiVersion: 'apiserver.config.k8s.io/v1', kind: 'AuthenticationConfiguration' },
  { apiVersion: 'apiserver.config.k8s.io/v1beta1', kind: 'AuthenticationConfiguration' },
  { apiVersion: 'apiserver.config.k8s.io/v1alpha1', kind: 'AuthenticationConfiguration' },
] as const;
const fileShape = {
  jwt: [jwtShape],
  anonymous: { enabled: 'boolean', conditions: [{ path: 'string' }] },
} as const;

export type JwtEntry = Decoded<typeof jwtShape>;
export type Mapping = Expression | { readonly claim: string; readonly prefix: string };
export type Rule = Expression & { readonly message: string };

/** A validated and compiled entry of `jwt`. */
export interface JwtIssuer {
  readonly url: string;
  readonly discoveryUrl: string;
  /** The CA as PEM, or '' for the host's CAs. */
  readonly authority: string;
  readonly audiences: readonly string[];
  readonly requiredClaims: readonly (readonly [claim: string, value: string])[];
  readonly claimRules: readonly Rule[];
  readonly username: Mapping | undefined;
  readonly groups: Mapping | undefined;
  readonly uid: Mapping | undefined;
  readonly extra: readonly (readonly [key: string, value: Expression])[];
  readonly userRules: readonly Rule[];
}

const claimsEnvironment = kubernetesEnvironment({ claims: mapOf(STRING, DYN) });
const userFields = { username: STRING, uid: STRING, groups: listOf(STRING), extra: mapOf(STRING, listOf(STRING)) };
const userEnvironment = kubernetesEnvironment({ user: objectType('kubernetes.UserInfo', userFields) });

/**
 * @param disallowed the issuers of service account tokens.
 * @throws Error that names each wrong field
 */
export function readAuthenticationConfiguration(source: Source, disallowed: readonly string[]) {
  const { jwt = [], anonymous } = decodeStrictFile(source, forms, fileShape);
  const { enabled = false, conditions = [] } = anonymous ?? {};
  const detail = 'enabled should be set to true when conditions are defined';
  const errors = !enabled && conditions.length > 0 ? [invalidValue('anonymous.conditions', conditions, detail)] : [];
  const paths = conditions.map(({ path = '' }) => path);
  return {
    issuers: compileIssuers(jwt, disallowed, errors),
    anonymous: anonymous && (enabled && paths.length === 0 ? ('all' as const) : paths),
  };
}

/** @throws Error that names each wrong field, and those in `errors` */
export function compileIssuers(
  jwt: readonly JwtEntry[],
  disallowed: readonly string[],
  errors: FieldError[] = [],
): readonly JwtIssuer[] {
  if (jwt.length > ISSUERS_MAX) {
    errors.push(tooMany('jwt', jwt.length, ISSUERS_MAX));
  }
  const issuers = jwt.map((entry, index) => ({
    ...readIssuer(entry.issuer ?? {}, disallowed, `jwt[${index}].issuer`, errors),
    ...readClaimRules(entry, `jwt[${index}].claimValidationRules`, errors),
    ...readMappings(entry, `jwt[${index}].claimMappings`, errors),
    userRules: readUserRules(entry, `jwt[${index}].userValidationRules`, errors),
  }));
  for (const field of ['url', 'discoveryURL'] as const) {
    const urls = jwt.map(({ issuer }) => issuer?.[field]);
    errors.push(...duplicates(urls, (index) => `jwt[${index}].issuer.${field}`));
  }
  if (errors.length > 0) {
    throw new Error(aggregateText(errors));
  }
  return issuers;
}

type IssuerEntry = Decoded<typeof jwtShape.issuer>;

function readIssuer(issuer: IssuerEntry, disallowed: readonly string[], path: string, errors: FieldError[]) {
  const { url = '', discoveryURL = '', certificateAuthority = '', audiences = [], audienceMatchPolicy = '' } = issuer;
  const refuse = (field: string, value: string, detail: string) =>
    errors.push(invalidValue(`${path}.${field}`, value, detail));
  const trimmed = (text: string) => text.replace(/\/+$/, '');
  if (url === '') {
    errors.push(required(`${path}.url`));
  }
  if (disallowed.includes(url)) {
    refuse('url', url, `URL must not overlap with disallowed issuers: [${disallowed.toSorted().join(' ')}]`);
  }
  for (const problem of urlProblems(url)) {
    refuse('url', url, problem);
  }
  if (url !== '' && trimmed(url) === trimmed(discoveryURL)) {
    refuse('discoveryURL', discoveryURL, 'discoveryURL must be different from URL');
  }
  for (const problem of urlProblems(discoveryURL)) {
    refuse('discoveryURL', discoveryURL, problem);
  }
  if (audiences.length === 0) {
    errors.push(required(`${path}.audiences`, `at least one ${path}.audiences is required`));
  }
  if (audiences.includes('')) {
    errors.push(required(`${path}.audiences[${audiences.indexOf('')}]`));
  }
  errors.push(...duplicates(audiences, (index) => `${path}.audiences[${index}]`));
  if (audienceMatchPolicy !== 'MatchAny' && (audiences.length > 1 || audienceMatchPolicy !== '')) {
    const rule = audiences.length > 1 ? 'MatchAny for multiple audiences' : 'empty or MatchAny for single audience';
    refuse('audienceMatchPolicy', audienceMatchPolicy, `audienceMatchPolicy must be ${rule}`);
  }
  try {
    if (certificateAuthority !== '') {
      parseCertificates(certificateAuthority);
    }
  } catch (error) {
    refuse('certificateAuthority', '<omitted>', messageOf(error));
  }
  if (issuer.egressSelectorType) {
    errors.push(forbiddenField(`${path}.egressSelectorType`, 'Wherry has no egress selector'));
  }
  const discoveryUrl = discoveryURL || `${trimmed(url)}/.well-known/openid-configuration`;
  return { url, discoveryUrl, authority: certificateAuthority, audiences };
}

function urlProblems(text: string): readonly string[] {
  if (text === '') {
    return [];
  }
  const url = URL.parse(text);
  return [
    url?.protocol !== 'https:' && 'URL scheme must be https',
    (url?.username || url?.password) && 'URL must not contain a username or password',
    url?.search && 'URL must not contain a query',
    url?.hash && 'URL must not contain a fragment',
  ].filter((problem): problem is string => Boolean(problem));
}

function readClaimRules({ claimValidationRules: rules = [] }: JwtEntry, path: string, errors: FieldError[]) {
  const requiredClaims: [string, string][] = [];
  const claimRules: Rule[] = [];
  for (const [index, { claim, expression, requiredValue = '', message = '' }] of rules.entries()) {
    const at = `${path}[${index}]`;
    if (claim && expression) {
      errors.push(invalidValue(at, claim, "claim and expression can't both be set"));
    } else if (claim) {
      if (message) {
        errors.push(invalidValue(`${at}.message`, message, 'may not be specified when claim is set'));
      }
      requiredClaims.push([claim, requiredValue]);
    } else if (expression) {
      if (requiredValue) {
        errors.push(invalidValue(`${at}.requiredValue`, requiredValue, 'may not be specified when expression is set'));
      }
      claimRules.push({ ...compileField(claimsEnvironment, expression, [BOOL], `${at}.expression`, errors), message });
    } else {
      errors.push(required(at, 'claim or expression is required'));
    }
  }
  for (const field of ['claim', 'expression'] as const) {
    const values = rules.map((rule) => rule[field]);
    errors.push(...duplicates(values, (index) => `${path}[${index}].${field}`));
  }
  return { requiredClaims, claimRules };
}

function readMappings({ claimMappings = {}, claimValidationRules = [] }: JwtEntry, path: string, errors: FieldError[]) {
  const mapping = (field: 'username' | 'groups' | 'uid'): Mapping | undefined => {
    const { claim, expression, prefix }: Decoded<typeof mappingShape> = claimMappings[field] ?? {};
    const at = `${path}.${field}`;
    if (claim && expression) {
      errors.push(invalidValue(at, '', "claim and expression can't both be set"));
    } else if (expression) {
      if (prefix !== undefined) {
        errors.push(invalidValue(`${at}.prefix`, prefix, 'may not be specified when expression is set'));
      }
      return compileField(claimsEnvironment, expression, [], `${at}.expression`, errors);
    } else if (claim) {
      const detail = 'prefix is required when claim is set. It can be set to an empty string to disable prefixing';
      if (prefix === undefined && field !== 'uid') {
        errors.push(required(`${at}.prefix`, detail));
      }
      return { claim, prefix: prefix ?? '' };
    } else if (field === 'username') {
      errors.push(required(at, 'claim or expression is required'));
    }
    return undefined;
  };
  const mappings = { username: mapping('username'), groups: mapping('groups'), uid: mapping('uid') };
  const extra = (claimMappings.extra ?? []).map(({ key = '', valueExpression }, index) => {
    const at = `${path}.extra[${index}]`;
    validateDomainPath(errors, key, `${at}.key`);
    if (key !== key.toLowerCase()) {
      errors.push(invalidValue(`${at}.key`, key, 'must be lowercase'));
    }
    const reserved = 'k8s.io, kubernetes.io and their subdomains are reserved for Kubernetes use';
    if (/^([^/]*\.)?(k8s|kubernetes)\.io\//.test(key)) {
      errors.push(invalidValue(`${at}.key`, key, reserved));
    }
    return [key, compileField(claimsEnvironment, valueExpression, [], `${at}.valueExpression`, errors)] as const;
  });
  const keys = extra.map(([key]) => key);
  errors.push(...duplicates(keys, (index) => `${path}.extra[${index}].key`));
  const name = claimMappings.username?.expression ?? '';
  const sources = [name, ...extra.map(([, { source }]) => source), ...claimValidationRules.map((r) => r.expression)];
  if (/\bclaims\s*\.\??\s*email\b/.test(name) && !/\bclaims\s*\.\??\s*email_verified\b/.test(sources.join(' '))) {
    const detail =
      'claims.email_verified must be used in claimMappings.username.expression or claimMappings.extra[*].valueExpression or claimValidationRules[*].expression when claims.email is used in claimMappings.username.expression';
    errors.push(invalidValue(`${path}.username.expression`, name, detail));
  }
  return { ...mappings, extra };
}

function readUserRules({ userValidationRules: rules = [] }: JwtEntry, path: string, errors: FieldError[]): Rule[] {
  const at = (index: number) => `${path}[${index}].expression`;
  const sources = rules.map(({ expression }) => expression);
  errors.push(...duplicates(sources, at));
  return rules.map(({ expression, message = '' }, index) => ({
    ...compileField(userEnvironment, expression, [BOOL], at(index), errors),
    message,
  }));
}
