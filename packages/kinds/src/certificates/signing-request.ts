import type {
  CertificateSigningRequest,
  CertificateSigningRequestCondition,
  CertificateSigningRequestSpec,
} from '@wherry/api';
import { humanDuration } from '@wherry/formats';
import { age, nameColumn, none, text } from '../strategy/columns.ts';
import { strategyOf } from '../strategy/define.ts';
import type { StrategyContext } from '../strategy/strategy.ts';
import { checkRequired, checkSupported } from '../validation/common.ts';
import { duplicate, type Findings, forbidden, invalid, notSupported, required } from '../validation/errors.ts';
import { asPrefix, pathSegment } from '../validation/names.ts';
import { checkSignerName } from '../validation/signer-names.ts';

const LEGACY_SIGNER = 'kubernetes.io/legacy-unknown';
const secondsMin = 600;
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
/** What an approver decides; who writes the status cannot touch it. */
const decisions = ['Approved', 'Denied'];
const trueOnly = [...decisions, 'Failed'];
const emptySpec: CertificateSigningRequestSpec = { request: '', signerName: '' };

export const signingRequestStrategy = strategyOf<CertificateSigningRequest>({
  validateName: asPrefix(pathSegment),
  prepareForCreate: (request, context) => ({ ...request, spec: withRequestor(request.spec ?? emptySpec, context) }),
  prepareForUpdate: (next, old) => ({ ...next, spec: old.spec }),
  checkCreate: (findings, request) => checkSpec(findings, request.spec ?? emptySpec),
  prepareForStatus: (next, old, context) =>
    withTimes({ ...next, status: { ...next.status, conditions: withDecisionsOf(old, next) } }, old, context),
  checkStatus: (findings, next, old) => {
    checkConditions(findings, next, old);
    for (const type of decisions) {
      if (countOf(next, type) > countOf(old, type)) {
        findings.push(forbidden('status.conditions', `updates may not add a condition of type "${type}"`));
      }
    }
    checkCertificate(findings, next.status?.certificate ?? '', old.status?.certificate ?? '');
  },
  subresources: {
    approval: {
      prepare: (next, old, context) =>
        withTimes(
          { ...next, spec: old.spec, status: { ...old.status, conditions: next.status?.conditions ?? [] } },
          old,
          context,
        ),
      check: checkConditions,
    },
  },
  fieldSelectors: { 'spec.signerName': (request) => request.spec.signerName },
  columns: [
    nameColumn,
    text('Age', age),
    text('SignerName', ({ spec }) => spec.signerName || none),
    text('Requestor', ({ spec }) => spec.username ?? ''),
    text('RequestedDuration', ({ spec }) =>
      spec.expirationSeconds === undefined ? none : humanDuration(spec.expirationSeconds * 1000),
    ),
    text('Condition', conditionText),
  ],
});

/** Who asks is what the server knows, never what the request says. */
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

function withDecisionsOf(
  old: CertificateSigningRequest,
  next: CertificateSigningRequest,
): readonly CertificateSigningRequestCondition[] {
  const conditions = next.status?.conditions ?? [];
  return conditions.map((condition) => {
    const isDecision =
      decisions.includes(condition.type) && countOf(old, condition.type) === countOf(next, condition.type);
    return (isDecision && old.status?.conditions?.find(({ type }) => type === condition.type)) || condition;
  });
}

function countOf({ status }: CertificateSigningRequest, type: string): number {
  return (status?.conditions ?? []).filter((condition) => condition.type === type).length;
}

/** Times that the client leaves out: when a condition was written, and when it became what it is. */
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

function checkSpec(findings: Findings, spec: CertificateSigningRequestSpec): void {
  const problem = pemProblem(spec.request);
  if (problem !== undefined) findings.push(invalid('spec.request', spec.request, problem));
  const wanted = spec.usages ?? [];
  if (wanted.length === 0) findings.push(required('spec.usages', ''));
  for (const [index, usage] of wanted.entries()) {
    const at = `spec.usages[${index}]`;
    if (!usages.includes(usage)) findings.push(notSupported(at, usage, usages.toSorted()));
    if (wanted.indexOf(usage) < index) findings.push(duplicate(at, usage));
  }
  if (spec.signerName === LEGACY_SIGNER) {
    const detail = 'the legacy signerName is not allowed via this API version';
    findings.push(invalid('spec.signerName', spec.signerName, detail));
  } else {
    checkSignerName(findings, spec.signerName, 'spec.signerName');
  }
  const seconds = spec.expirationSeconds;
  if (seconds !== undefined && seconds < secondsMin) {
    const detail = 'may not specify a duration less than 600 seconds (10 minutes)';
    findings.push(invalid('spec.expirationSeconds', seconds, detail));
  }
}

function checkConditions(findings: Findings, next: CertificateSigningRequest, old: CertificateSigningRequest): void {
  const conditions = next.status?.conditions ?? [];
  const seen = new Set<string>();
  for (const [index, { status, type }] of conditions.entries()) {
    const at = `status.conditions[${index}]`;
    checkRequired(findings, type, `${at}.type`);
    if (checkRequired(findings, status, `${at}.status`)) {
      checkSupported(
        findings,
        status,
        trueOnly.includes(type) ? ['True'] : ['False', 'True', 'Unknown'],
        `${at}.status`,
      );
    }
    if (decisions.includes(type) && decisions.some((other) => other !== type && seen.has(other))) {
      findings.push(invalid('status.conditions', type, 'Approved and Denied conditions are mutually exclusive'));
    }
    if (seen.has(type)) findings.push(duplicate(`${at}.type`, type));
    seen.add(type);
  }
  for (const type of trueOnly) {
    if (countOf(next, type) < countOf(old, type)) {
      findings.push(forbidden('status.conditions', `updates may not remove a condition of type "${type}"`));
    }
  }
}

function checkCertificate(findings: Findings, next: string, old: string): void {
  if (next === old) return;
  const problem = next === '' ? undefined : certificateProblem(decoded(next));
  if (problem !== undefined) findings.push(invalid('status.certificate', '<certificate data>', problem));
  if (old !== '') {
    findings.push(forbidden('status.certificate', 'updates may not modify existing certificate content'));
  }
}

/** Again only the envelopes. */
function certificateProblem(text: string): string | undefined {
  const blocks = [...text.matchAll(/^-----BEGIN ([^-]+)-----\s([^-]*)-----END \1-----\s*$/gm)];
  const other = blocks.find(([, type]) => type !== 'CERTIFICATE');
  if (other !== undefined) return `only CERTIFICATE PEM blocks are allowed, found ${JSON.stringify(other[1])}`;
  if (blocks.some(([, , body = '']) => body.includes(':'))) return 'no PEM block headers are permitted';
  return blocks.length === 0 ? 'must contain at least one CERTIFICATE PEM block' : undefined;
}

/** Only the envelope: what the request says inside is read by the signer, who can refuse it. */
function pemProblem(encoded: string): string | undefined {
  const block = /^\s*-----BEGIN CERTIFICATE REQUEST-----[\sA-Za-z0-9+/=:,-]*-----END CERTIFICATE REQUEST-----\s*$/;
  return block.test(decoded(encoded)) ? undefined : 'PEM block type must be CERTIFICATE REQUEST';
}

/** What is not base64 holds no PEM block either; the schema check has its own words for it. */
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
  if (types.has('Failed')) state += ',Failed';
  if (request.status?.certificate) state += ',Issued';
  return state;
}
