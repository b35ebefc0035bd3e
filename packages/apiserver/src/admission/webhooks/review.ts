// Builds an AdmissionReview from JSON text, so that an object is serialized once for all webhooks.
import type { AdmissionRequest, TargetVersion } from '../matching/admission-request.ts';
import { optionsOf, requestFields } from '../matching/request-fields.ts';

export type ReviewVersion = 'v1' | 'v1beta1';

/** The first of a webhook's admissionReviewVersions that this server supports. */
export function reviewVersion(versions: readonly string[]): ReviewVersion | undefined {
  return versions.find((version) => version === 'v1' || version === 'v1beta1') as ReviewVersion | undefined;
}

/** Each text is JSON, or `null`. */
export interface ObjectTexts {
  readonly object: string;
  readonly old: string;
}

export function reviewText(
  version: ReviewVersion,
  uid: string,
  target: TargetVersion,
  request: AdmissionRequest,
  { object, old }: ObjectTexts,
): string {
  const { dryRun } = request.attributes;
  const fields = JSON.stringify({ uid, ...requestFields(target, request) });
  const options = JSON.stringify(optionsOf(request) ?? null);
  const type = `"kind":"AdmissionReview","apiVersion":"admission.k8s.io/${version}"`;
  return `{${type},"request":{${fields.slice(1, -1)},"object":${object},"oldObject":${old},"dryRun":${dryRun},"options":${options}}}`;
}
