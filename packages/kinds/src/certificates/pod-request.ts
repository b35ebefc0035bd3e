// PodCertificateRequest: a kubelet asks a signer for a pod's certificate, and the signer answers once in the status.
// Upstream: pkg/registry/certificates/podcertificaterequest/strategy.go; pkg/apis/certificates/validation/validation.go,
// ValidatePodCertificateRequestCreate and ValidatePodCertificateRequestStatusUpdate.
import { type Condition, type PodCertificateRequest, resources } from '@wherry/api';
import { utf8Length } from '@wherry/formats';
import { labelsText, nameColumn, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import type { StrategyContext } from '../strategy/strategy.ts';
import { validateConditions } from '../validation/conditions.ts';
import { schemaOf } from '../validation/equality.ts';
import { type ErrorList, invalid, invalidWithoutValue, notSupported, required, tooLong } from '../validation/errors.ts';
import { validateImmutable, validateUserAnnotations } from '../validation/fields.ts';
import { dns1123Subdomain } from '../validation/names.ts';
import { CERTIFICATE_SECONDS_MIN, certificateSecondsMax, validateSignerName } from '../validation/signer-names.ts';
import { validateIssued } from './issued-chain.ts';
import { validateRequestedKey } from './requested-key.ts';

const requestSchema = schemaOf(resources.podcertificaterequests);

const outcomes = ['Issued', 'Denied', 'Failed'];
const UID_BYTES_MAX = 128;

export const podCertificateRequestStrategy = defineStrategy<PodCertificateRequest>({
  allowUnconditionalUpdate: false,
  validateCreate,
  validateChange: (errors, next, old) =>
    validateImmutable(errors, requestSchema.field('spec'), next.spec, old.spec, 'spec'),
  statusKeepsMetadata: true,
  validateStatus: validateStatusChange,
  fieldSelectors: {
    'spec.signerName': ({ spec }) => spec.signerName ?? '',
    'spec.podName': ({ spec }) => spec.podName ?? '',
    'spec.nodeName': ({ spec }) => spec.nodeName ?? '',
  },
  columns: [
    nameColumn,
    text('PodName', ({ spec }) => spec.podName),
    text('ServiceAccountName', ({ spec }) => spec.serviceAccountName),
    text('NodeName', ({ spec }) => spec.nodeName),
    text('SignerName', ({ spec }) => spec.signerName),
    text('State', ({ status }) => status?.conditions?.at(-1)?.type ?? 'Pending'),
    text('UnverifiedUserAnnotations', ({ spec }) => labelsText(spec.unverifiedUserAnnotations)),
  ],
});

function validateCreate(errors: ErrorList, { spec }: PodCertificateRequest, { checkSignature }: StrategyContext): void {
  const { signerName = '', maxExpirationSeconds: seconds } = spec;
  validateSignerName(errors, signerName, 'spec.signerName');
  validateUserAnnotations(errors, spec.unverifiedUserAnnotations, 'spec.unverifiedUserAnnotations');
  for (const subject of ['pod', 'serviceAccount', 'node'] as const) {
    const name = spec[`${subject}Name`] ?? '';
    const uid = spec[`${subject}UID`] ?? '';
    for (const message of dns1123Subdomain(name)) {
      errors.push(invalid(`spec.${subject}Name`, name, message));
    }
    if (uid === '') {
      errors.push(invalid(`spec.${subject}UID`, uid, 'must not be empty'));
    } else if (utf8Length(uid) > UID_BYTES_MAX) {
      errors.push(tooLong(`spec.${subject}UID`, UID_BYTES_MAX));
    }
  }
  if (seconds === undefined) {
    errors.push(required('spec.maxExpirationSeconds', 'must be set'));
    return;
  }
  const secondsMax = certificateSecondsMax(signerName);
  if (seconds < CERTIFICATE_SECONDS_MIN || seconds > secondsMax) {
    const detail = `must be in the range [${CERTIFICATE_SECONDS_MIN}, ${secondsMax}]`;
    errors.push(invalid('spec.maxExpirationSeconds', seconds, detail));
  }
  validateRequestedKey(errors, spec, checkSignature);
}

/** The status is written once, with one of the outcomes. */
function validateStatusChange(
  errors: ErrorList,
  next: PodCertificateRequest,
  old: PodCertificateRequest,
  { nowMs }: StrategyContext,
): void {
  const { status = {} } = next;
  const { conditions = [] } = status;
  validateOutcomes(errors, conditions);
  validateConditions(errors, conditions, 'status.conditions');
  if (errors.length > 0) {
    return;
  }
  const expectStatus = (wanted: object | undefined, detail: string): void => {
    if (!requestSchema.field('status').equal(status, wanted ?? {})) {
      errors.push(invalidWithoutValue('status', detail));
    }
  };
  const outcome = conditions[0]?.type;
  const oldConditions = old.status?.conditions ?? [];
  const hadOutcome = oldConditions.some(
    (condition) => outcomes.includes(condition.type) && condition.status === 'True',
  );
  if (hadOutcome) {
    expectStatus(old.status, 'immutable after PodCertificateRequest is issued, denied, or failed');
  } else if (outcome === undefined) {
    expectStatus(old.status, 'status is immutable unless transitioning to "Issued", "Denied", or "Failed"');
  } else if (outcome === 'Issued') {
    validateIssued(errors, old.spec, status, nowMs);
  } else {
    const detail = 'non-condition status fields must be empty when denying or failing the PodCertificateRequest';
    expectStatus({ conditions }, detail);
  }
}

function validateOutcomes(errors: ErrorList, conditions: readonly Condition[]): void {
  let hasOutcome = false;
  for (const [index, { status, type }] of conditions.entries()) {
    const at = `status.conditions.[${index}]`;
    if (!outcomes.includes(type)) {
      errors.push(notSupported(`${at}.type`, type, outcomes));
      continue;
    }
    if (hasOutcome) {
      const detail = 'There may be at most one condition with type "Issued", "Denied", or "Failed"';
      errors.push(invalid(`${at}.type`, type, detail));
    }
    hasOutcome = true;
    if (status !== 'True') {
      errors.push(notSupported(`${at}.status`, status, ['True']));
    }
  }
}
