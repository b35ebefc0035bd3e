// Checks a webhook's response against the request.
// Upstream: k8s.io/apiserver/pkg/admission/plugin/webhook/request/admissionreview.go, VerifyAdmissionResponse.
import { quote, type Status, StatusError } from '@wherry/api';
import type { AdmissionReview } from './decode-response.ts';
import type { ReviewVersion } from './review.ts';

export interface WebhookResult {
  readonly allowed: boolean;
  /** The patch is '' if there is none. */
  readonly patch: string;
  readonly patchType: string;
  readonly warnings: readonly string[];
  readonly auditAnnotations: Readonly<Record<string, string>>;
  readonly status: Partial<Status> | undefined;
}

type Response = NonNullable<AdmissionReview['response']>;

/** @throws Error with upstream's message */
export function verifyResponse(
  review: AdmissionReview,
  version: ReviewVersion,
  uid: string,
  mayPatch: boolean,
): WebhookResult {
  const { apiVersion = '', kind = '', response } = review;
  if (response === undefined) {
    throw new Error('webhook response was absent');
  }
  if (version === 'v1') {
    if ((response.uid ?? '') !== uid) {
      throw new Error(`expected response.uid=${quote(uid)}, got ${quote(response.uid ?? '')}`);
    }
    if (apiVersion === '' || kind === '') {
      const got = `${apiVersion || '/'}, Kind=${kind}`;
      throw new Error(`expected webhook response of admission.k8s.io/v1, Kind=AdmissionReview, got ${got}`);
    }
    checkPatch(response, mayPatch);
  }
  return {
    allowed: response.allowed === true,
    patch: mayPatch ? Buffer.from(response.patch ?? '', 'base64').toString('utf8') : '',
    patchType: version === 'v1' ? (response.patchType ?? '') : 'JSONPatch',
    warnings: response.warnings ?? [],
    auditAnnotations: response.auditAnnotations ?? {},
    status: response.status,
  };
}

function checkPatch({ patch = '', patchType }: Response, mayPatch: boolean): void {
  if (!mayPatch) {
    if (patch !== '') {
      throw new Error('validating webhook may not return response.patch');
    }
    if (patchType !== undefined) {
      throw new Error('validating webhook may not return response.patchType');
    }
    return;
  }
  if (patch !== '' && patchType === undefined) {
    throw new Error('webhook returned response.patch but not response.patchType');
  }
  if (patch === '' && patchType !== undefined) {
    throw new Error('webhook returned response.patchType but not response.patch');
  }
  if (patchType === '') {
    throw new Error('webhook returned invalid response.patchType of ""');
  }
}

/** A webhook denied the request. */
export class Denial extends StatusError {}

/** The error for a denial. Its code is at least 400, so that it cannot look like a success. */
export function denial(webhook: string, status: Partial<Status> = {}): Denial {
  const { code = 0, message = '', reason = '' } = status;
  const explanation = message || reason;
  return new Denial({
    ...status,
    kind: 'Status',
    apiVersion: 'v1',
    metadata: status.metadata ?? {},
    status: 'Failure',
    message: `admission webhook ${quote(webhook)} denied the request${explanation === '' ? ' without explanation' : `: ${explanation}`}`,
    code: Math.max(code, 400),
  });
}
