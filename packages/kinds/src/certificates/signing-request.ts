// Upstream: pkg/registry/certificates/certificates/strategy.go; pkg/apis/certificates/validation/validation.go.
import {
  type CertificateSigningRequest,
  type CertificateSigningRequestCondition,
  type CertificateSigningRequestSpec,
  quote,
} from '@wherry/api';
import {
  type CheckSignature,
  decodePem,
  humanDuration,
  messageOf,
  parseCertificate,
  parseRequest,
  signatureProblem,
} from '@wherry/formats';
import { age, NONE, nameColumn, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import type { StrategyContext } from '../strategy/strategy.ts';
import {
  declared,
  duplicate,
  type ErrorList,
  forbidden,
  invalid,
  notSupported,
  required,
} from '../validation/errors.ts';
import { validateOneOf, validateRequired } from '../validation/fields.ts';
import { asPrefix, pathSegment } from '../validation/names.ts';
import { validateSignerName } from '../validation/signer-names.ts';

const LEGACY_SIGNER = 'kubernetes.io/legacy-unknown';
const SECONDS_MIN = 600;
const usages = [
  'signing',
  'digital signature',
  'content commitment',
  'key encipherment',
  'key agreement',
  'data encipherment',
  'cert sign',
  'crl sign',
  'encipher only',
  'decipher only',
  'any',
  'server auth',
  'client auth',
  'code signing',
  'email protection',
  's/mime',
  'ipsec end system',
  'ipsec tunnel',
  'ipsec user',
  'timestamping',
  'ocsp signing',
  'microsoft sgc',
  'netscape sgc',
];
/** The conditions that only the approval subresource may set. */
const approvalConditions = ['Approved', 'Denied'];
const trueOnly = [...approvalConditions, 'Failed'];
const emptySpec: CertificateSigningRequestSpec = { request: '', signerName: '' };

export const signingRequestStrategy = defineStrategy<CertificateSigningRequest>({
  validateName: asPrefix(pathSegment),
  prepareForCreate: (request, context) => ({ ...request, spec: withRequestor(request.spec ?? emptySpec, context) }),
  prepareForUpdate: (next, old) => ({ ...next, spec: old.spec }),
  validateCreate: (errors, request, { checkSignature }) =>
    validateSpec(errors, request.spec ?? emptySpec, checkSignature),
  prepareForStatus: (next, old, context) =>
    withTimes({ ...next, status: { ...next.status, conditions: withOldApprovals(old, next) } }, old, context),
  validateStatus: (errors, next, old) => {
    validateConditions(errors, next, old);
    for (const type of approvalConditions) {
      if (countConditions(next, type) > countConditions(old, type)) {
        errors.push(forbidden('status.conditions', `updates may not add a condition of type "${type}"`));
      }
    }
    validateCertificate(errors, next.status?.certificate ?? '', old.status?.certificate ?? '');
  },
  subresources: {
    approval: {
      prepareForUpdate: (next, old, context) =>
        withTimes(
          { ...next, spec: old.spec, status: { ...old.status, conditions: next.status?.conditions ?? [] } },
          old,
          context,
        ),
      validateChange: validateConditions,
    },
  },
  fieldSelectors: { 'spec.signerName': (request) => request.spec.signerName },
  columns: [
    nameColumn,
    text('Age', age),
    text('SignerName', ({ spec }) => spec.signerName || NONE),
    text('Requestor', ({ spec }) => spec.username ?? ''),
    text('RequestedDuration', ({ spec }) =>
      spec.expirationSeconds === undefined ? NONE : humanDuration(spec.expirationSeconds * 1000),
    ),
    text('Condition', conditionText),
  ],
});

/** Replaces the user fields of the spec with the authenticated user. */
function withRequestor(spec: CertificateSigningRequestSpec, { user }: StrategyContext): CertificateSigningRequestSpec {
  const { extra: _extra, groups: _groups, uid: _uid, username: _username, ...rest } = spec;
  return {
    ...rest,
    username: user.name,
    ...(user.uid === '' ? {} : { uid: user.uid }),
    ...(user.groups.length === 0 ? {} : { groups: user.groups }),
    ...(Object.keys(user.extra).length === 0 ? {} : { extra: user.extra }),
  };
}

function withOldApprovals(
  old: CertificateSigningRequest,
  next: CertificateSigningRequest,
): readonly CertificateSigningRequestCondition[] {
  const conditions = next.status?.conditions ?? [];
  return conditions.map((condition) => {
    const isApprovalCondition =
      approvalConditions.includes(condition.type) &&
      countConditions(old, condition.type) === countConditions(next, condition.type);
    return (isApprovalCondition && old.status?.conditions?.find(({ type }) => type === condition.type)) || condition;
  });
}

function countConditions({ status }: CertificateSigningRequest, type: string): number {
  return (status?.conditions ?? []).filter((condition) => condition.type === type).length;
}

/** Fills in each condition's `lastUpdateTime` and `lastTransitionTime` where the client omits them. */
function withTimes(
  next: CertificateSigningRequest,
  old: CertificateSigningRequest,
  { now }: StrategyContext,
): CertificateSigningRequest {
  const { conditions = [], ...status } = next.status ?? {};
  const stamped = conditions.map((condition) => {
    const before = (old.status?.conditions ?? []).find(
      ({ type, status: value }) => type === condition.type && value === condition.status,
    );
    const lastTransitionTime = condition.lastTransitionTime ?? before?.lastTransitionTime ?? now;
    return { ...condition, lastTransitionTime, lastUpdateTime: condition.lastUpdateTime ?? now };
  });
  return { ...next, status: stamped.length === 0 ? status : { ...status, conditions: stamped } };
}

function validateSpec(errors: ErrorList, spec: CertificateSigningRequestSpec, check: CheckSignature): void {
  const problem = requestProblem(decoded(spec.request), check);
  if (problem !== undefined) {
    errors.push(invalid('spec.request', spec.request, problem));
  }
  const requested = spec.usages ?? [];
  if (requested.length === 0) {
    errors.push(required('spec.usages'));
  }
  for (const [index, usage] of requested.entries()) {
    const at = `spec.usages[${index}]`;
    if (!usages.includes(usage)) {
      errors.push(notSupported(at, usage, usages.toSorted()));
    }
    if (requested.indexOf(usage) < index) {
      errors.push(duplicate(at, usage));
    }
  }
  if (spec.signerName === LEGACY_SIGNER) {
    const detail = 'the legacy signerName is not allowed via this API version';
    errors.push(invalid('spec.signerName', spec.signerName, detail));
  } else {
    validateSignerName(errors, spec.signerName, 'spec.signerName');
  }
  const seconds = spec.expirationSeconds;
  if (seconds !== undefined && seconds < SECONDS_MIN) {
    const detail = 'may not specify a duration less than 600 seconds (10 minutes)';
    errors.push(invalid('spec.expirationSeconds', seconds, detail));
  }
}

function validateConditions(errors: ErrorList, next: CertificateSigningRequest, old: CertificateSigningRequest): void {
  const conditions = next.status?.conditions ?? [];
  const seen = new Set<string>();
  for (const [index, { status, type }] of conditions.entries()) {
    const at = `status.conditions[${index}]`;
    validateRequired(errors, type, `${at}.type`);
    validateOneOf(errors, status, trueOnly.includes(type) ? ['True'] : ['False', 'True', 'Unknown'], `${at}.status`);
    if (seen.has(type)) {
      errors.push(duplicate(`${at}.type`, type));
    }
    seen.add(type);
  }
  if (approvalConditions.every((type) => seen.has(type))) {
    const members = approvalConditions.map((type) => `\`conditions[{"type": "${type}"}]\``).join(', ');
    errors.push(declared(invalid('status.conditions', conditions, `must specify at most one of: ${members}`)));
  }
  for (const type of trueOnly) {
    if (countConditions(next, type) < countConditions(old, type)) {
      errors.push(forbidden('status.conditions', `updates may not remove a condition of type "${type}"`));
    }
  }
}

function validateCertificate(errors: ErrorList, next: string, old: string): void {
  if (next === old) {
    return;
  }
  const problem = next === '' ? undefined : certificateProblem(decoded(next));
  if (problem !== undefined) {
    errors.push(invalid('status.certificate', '<certificate data>', problem));
  }
  if (old !== '') {
    errors.push(forbidden('status.certificate', 'updates may not modify existing certificate content'));
  }
}

function certificateProblem(pem: string): string | undefined {
  const blocks = decodePem(pem);
  for (const { type, hasHeaders, bytes } of blocks) {
    if (type !== 'CERTIFICATE') {
      return `only CERTIFICATE PEM blocks are allowed, found ${quote(type)}`;
    }
    if (hasHeaders) {
      return 'no PEM block headers are permitted';
    }
    if (bytes.length === 0) {
      return 'found CERTIFICATE PEM block containing 0 certificates';
    }
    try {
      parseCertificate(bytes);
    } catch (error) {
      return messageOf(error);
    }
  }
  return blocks.length === 0 ? 'must contain at least one CERTIFICATE PEM block' : undefined;
}

function requestProblem(pem: string, check: CheckSignature): string | undefined {
  try {
    const request = parseRequest(pem);
    return signatureProblem(request, request.publicKey, check, true);
  } catch (error) {
    return messageOf(error);
  }
}

/** Returns '' for invalid base64, which decoding of the request reports. */
function decoded(base64: string): string {
  try {
    return atob(base64);
  } catch {
    return '';
  }
}

function conditionText(request: CertificateSigningRequest): string {
  const types = new Set((request.status?.conditions ?? []).map(({ type }) => type));
  let state = types.has('Denied') ? 'Denied' : types.has('Approved') ? 'Approved' : 'Pending';
  if (types.has('Failed')) {
    state += ',Failed';
  }
  if (request.status?.certificate) {
    state += ',Issued';
  }
  return state;
}
