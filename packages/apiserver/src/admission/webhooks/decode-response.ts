// Decodes a webhook's AdmissionReview and checks its field types; verify-response.ts checks its content.
import { jsonKind, type Status } from '@wherry/api';
import { isObject, type Json, type JsonObject } from '@wherry/formats';
import { reviewOf } from '../../webhook-client/review-type.ts';
import type { ReviewVersion } from './review.ts';

export interface AdmissionReview {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly response?: {
    readonly uid?: string;
    readonly allowed?: boolean;
    readonly status?: Partial<Status>;
    readonly patch?: string;
    readonly patchType?: string;
    readonly warnings?: readonly string[];
    readonly auditAnnotations?: Readonly<Record<string, string>>;
  };
}

/** The Go types of the fields, for error messages. */
const responseTypes: Readonly<Record<string, string>> = {
  uid: 'types.UID',
  allowed: 'bool',
  status: 'v1.Status',
  patch: '[]uint8',
  patchType: 'v1.PatchType',
  warnings: '[]string',
  auditAnnotations: 'map[string]string',
};

/** @throws Error, with upstream's message, when the value is not an AdmissionReview of this version */
export function decodeReview(value: unknown, version: ReviewVersion): AdmissionReview {
  const review = reviewOf(value, { group: 'admission.k8s.io', version, kind: 'AdmissionReview' });
  const { response } = review;
  if (response === undefined || response === null) {
    return {};
  }
  if (!isObject(response)) {
    throw new Error(mismatch(response, 'AdmissionResponse', 'AdmissionReview.response'));
  }
  checkFields(response);
  // Go treats null as an absent field.
  const present = Object.entries(response).filter(([, field]) => field !== null);
  return { ...review, response: Object.fromEntries(present) } as AdmissionReview;
}

function checkFields(response: JsonObject): void {
  for (const [name, type] of Object.entries(responseTypes)) {
    const value = response[name];
    if (value === undefined || value === null || fits(value, type)) {
      continue;
    }
    throw new Error(mismatch(value, type, `AdmissionResponse.response.${name}`));
  }
}

function fits(value: Json, type: string): boolean {
  switch (type) {
    case 'bool':
      return typeof value === 'boolean';
    case 'v1.Status':
      return isObject(value);
    case '[]string':
      return Array.isArray(value) && value.every((item) => typeof item === 'string');
    case 'map[string]string':
      return isObject(value) && Object.values(value).every((item) => typeof item === 'string');
    default:
      return typeof value === 'string';
  }
}

function mismatch(value: Json, type: string, field: string): string {
  return `json: cannot unmarshal ${jsonKind(value)} into Go struct field ${field} of type ${type}`;
}
