// PodCertificateRequest: what an update may change. Wherry issues no such certificates, and checks neither the key of a
// new request nor an issued chain.
// Upstream: pkg/registry/certificates/podcertificaterequest/strategy.go; pkg/apis/certificates/validation/validation.go,
// ValidatePodCertificateRequestStatusUpdate.
import { type Condition, type PodCertificateRequest, resources } from '@wherry/api';
import { defineStrategy } from '../strategy/define.ts';
import { validateConditions } from '../validation/conditions.ts';
import { schemaOf } from '../validation/equality.ts';
import { type ErrorList, invalid, invalidWithoutValue, notSupported } from '../validation/errors.ts';
import { validateImmutable, validateUserAnnotations } from '../validation/fields.ts';

const requestSchema = schemaOf(resources.podcertificaterequests);

const outcomes = ['Issued', 'Denied', 'Failed'];

export const podCertificateRequestStrategy = defineStrategy<PodCertificateRequest>({
  allowUnconditionalUpdate: false,
  validateCreate: (errors, { spec }) =>
    validateUserAnnotations(errors, spec.unverifiedUserAnnotations, 'spec.unverifiedUserAnnotations'),
  validateChange: (errors, next, old) =>
    validateImmutable(errors, requestSchema.field('spec'), next.spec, old.spec, 'spec'),
  statusKeepsMetadata: true,
  validateStatus: validateStatusChange,
});

/** The status is written once, with one of the outcomes. */
function validateStatusChange(errors: ErrorList, next: PodCertificateRequest, old: PodCertificateRequest): void {
  const { status = {} } = next;
  const { conditions = [] } = status;
  validateOutcomes(errors, conditions);
  validateConditions(errors, conditions, 'status.conditions');
  if (errors.length > 0) return;
  const expectStatus = (wanted: object | undefined, detail: string): void => {
    if (!requestSchema.field('status').equal(status, wanted ?? {})) errors.push(invalidWithoutValue('status', detail));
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
  } else if (outcome !== 'Issued') {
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
    if (status !== 'True') errors.push(notSupported(`${at}.status`, status, ['True']));
  }
}
