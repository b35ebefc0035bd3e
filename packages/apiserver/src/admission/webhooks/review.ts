// The question to a webhook, as text: objects are written once, however many webhooks see them.
import type { Asked, Telling } from '../matching/admission-request.ts';
import { optionsOf, requestFacts } from '../matching/request-fields.ts';

export type ReviewVersion = 'v1' | 'v1beta1';

/** The first of a webhook's versions that we speak. */
export function reviewVersion(versions: readonly string[]): ReviewVersion | undefined {
  return versions.find((version) => version === 'v1' || version === 'v1beta1') as ReviewVersion | undefined;
}

/** JSON, or `null`. */
export interface ObjectTexts {
  readonly object: string;
  readonly old: string;
}

export function reviewText(
  version: ReviewVersion,
  uid: string,
  telling: Telling,
  asked: Asked,
  { object, old }: ObjectTexts,
): string {
  const { dryRun } = asked.attributes;
  const facts = JSON.stringify({ uid, ...requestFacts(telling, asked) });
  const options = JSON.stringify(optionsOf(asked) ?? null);
  const type = `"kind":"AdmissionReview","apiVersion":"admission.k8s.io/${version}"`;
  return `{${type},"request":{${facts.slice(1, -1)},"object":${object},"oldObject":${old},"dryRun":${dryRun},"options":${options}}}`;
}
