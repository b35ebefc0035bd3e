// Calls a conversion webhook and checks its response, with upstream's error messages.
// Upstream: k8s.io/apiextensions-apiserver/pkg/apiserver/conversion/webhook_converter.go.
import {
  type ApiObject,
  aggregateText,
  type CustomResourceDefinition,
  jsonKind,
  type ObjectMeta,
  type WebhookConversion,
} from '@wherry/api';
import type { Random } from '@wherry/daemon';
import { isJsonNumber, isObject, type Json, type JsonObject } from '@wherry/formats';
import { genericError } from '../../request/generic-error.ts';
import { reviewOf } from '../../webhook-client/review-type.ts';
import type { WebhookClient } from '../../webhook-client/webhook-client.ts';
import { annotationErrors, labelErrors } from '../metadata.ts';
import type { FailureType, ObserveConversion } from './conversion-metrics.ts';

const GROUP = 'apiextensions.k8s.io';
const TIMEOUT_MS = 30_000;
const reviewVersions = ['v1', 'v1beta1'];

export interface ConversionOptions {
  readonly client: Pick<WebhookClient, 'post'>;
  readonly random: Random;
  readonly observe: ObserveConversion;
}

/**
 * @returns the objects converted to `apiVersion`, in the same order.
 * @throws StatusError
 */
export type Convert = (objects: readonly ApiObject[], apiVersion: string) => Promise<readonly ApiObject[]>;

/** Undefined for conversion strategy None. */
export function conversionOf(
  { metadata, spec: { conversion } }: CustomResourceDefinition,
  options: ConversionOptions,
): Convert | undefined {
  const webhook = conversion?.strategy === 'Webhook' ? conversion.webhook : undefined;
  if (webhook === undefined) {
    return undefined;
  }
  const versionOf = (apiVersion = ''): string => apiVersion.slice(apiVersion.indexOf('/') + 1);
  return (objects, apiVersion) => {
    const labels = {
      crd_name: metadata?.name ?? '',
      from_version: versionOf(objects[0]?.apiVersion),
      to_version: versionOf(apiVersion),
    };
    const progress: { step: FailureType } = { step: 'call' };
    return options.observe(labels, convert(webhook, options, objects, apiVersion, progress), () => progress.step);
  };
}

async function convert(
  { clientConfig = {}, conversionReviewVersions }: WebhookConversion,
  { client, random }: ConversionOptions,
  objects: readonly ApiObject[],
  apiVersion: string,
  progress: { step: FailureType },
): Promise<readonly ApiObject[]> {
  const errorPrefix = `conversion webhook for ${typeText(objects[0] ?? {})}`;
  const version = conversionReviewVersions.find((item) => reviewVersions.includes(item)) ?? 'v1';
  const uid = random.uuid();
  const request = { uid, desiredAPIVersion: apiVersion, objects };
  const review = { kind: 'ConversionReview', apiVersion: `${GROUP}/${version}`, request };
  let converted: readonly Json[];
  try {
    const { signal } = new AbortController();
    const body = await client.post(clientConfig, { body: JSON.stringify(review), timeoutMs: TIMEOUT_MS, signal });
    progress.step = 'malformed_response';
    converted = convertedObjectsOf(reviewOf(body, { group: GROUP, version, kind: review.kind }), version, uid);
  } catch (error) {
    throw genericError(`${errorPrefix} failed: ${(error as Error).message}`, error);
  }
  progress.step = 'partial_response';
  if (converted.length !== objects.length) {
    throw genericError(`${errorPrefix} returned ${converted.length} objects, expected ${objects.length}`);
  }
  progress.step = 'invalid_converted_object';
  return objects.map((object, index) => restoreMetadata(errorPrefix, object, converted[index] as Json, apiVersion));
}

function typeText({ apiVersion = '', kind = '' }: ApiObject): string {
  return `${apiVersion}, Kind=${kind}`;
}

/** @throws Error */
function convertedObjectsOf(
  { apiVersion = '', kind = '', response }: JsonObject,
  version: string,
  uid: string,
): readonly Json[] {
  // Upstream checks the type and uid only of v1 responses.
  const isV1 = version === 'v1';
  if (isV1 && (apiVersion === '' || kind === '')) {
    const got = `${apiVersion === '' ? '/' : apiVersion}, Kind=${kind}`;
    throw new Error(`expected webhook response of ${GROUP}/v1, Kind=ConversionReview, got ${got}`);
  }
  if (!isObject(response)) {
    throw new Error('no response provided');
  }
  const { uid: returned = '', result = {}, convertedObjects = [] } = response;
  if (isV1 && returned !== uid) {
    throw new Error(`expected response.uid=${JSON.stringify(uid)}, got ${JSON.stringify(returned)}`);
  }
  const { status = '', message = '' } = isObject(result) ? result : {};
  if (status !== 'Success') {
    throw new Error(String(message || `response.result.status was '${status}', not 'Success'`));
  }
  if (Array.isArray(convertedObjects)) {
    return convertedObjects as readonly Json[];
  }
  const goField = 'Go struct field ConversionResponse.response.convertedObjects of type []runtime.RawExtension';
  throw new Error(`json: cannot unmarshal ${jsonKind(convertedObjects)} into ${goField}`);
}

/**
 * Checks that the webhook kept the object's identity. Of its metadata changes, only labels and annotations are taken.
 */
function restoreMetadata(errorPrefix: string, object: ApiObject, converted: Json, apiVersion: string): ApiObject {
  const returned = (isObject(converted) ? converted : {}) as ApiObject;
  const { metadata = {} } = object;
  const received = returned.metadata ?? {};
  const invalid = `${errorPrefix} returned invalid object`;
  if (returned.apiVersion !== apiVersion) {
    const expected = `expected ${apiVersion}, received ${returned.apiVersion ?? ''}`;
    throw genericError(`${invalid} at index 0: invalid groupVersion (${expected})`);
  }
  if (returned.kind !== object.kind) {
    throw genericError(
      `${invalid} at index 0: invalid kind (expected ${object.kind}, received ${returned.kind ?? ''})`,
    );
  }
  for (const [field, name] of Object.entries({ name: 'name', namespace: 'namespace', uid: 'UID' } as const)) {
    const [before = '', after = ''] = [metadata, received].map((item) => item[field as 'name' | 'namespace' | 'uid']);
    if (before !== after) {
      throw genericError(`${invalid}: must have the same ${name}: ${before} != ${after}`);
    }
  }
  const { labels: _labels, annotations: _annotations, ...identity } = metadata;
  return { ...returned, metadata: { ...identity, ...labelsAndAnnotations(errorPrefix, received) } };
}

function labelsAndAnnotations(errorPrefix: string, received: ObjectMeta): Pick<ObjectMeta, 'labels' | 'annotations'> {
  const invalid = `${errorPrefix} returned invalid metadata`;
  const result: { labels?: Record<string, string>; annotations?: Record<string, string> } = {};
  for (const field of ['labels', 'annotations'] as const) {
    const texts: unknown = received[field];
    if (texts === undefined || texts === null) {
      continue;
    }
    if (typeof texts !== 'object') {
      throw genericError(`${invalid}: invalid metadata.${field} in converted object`);
    }
    for (const [key, value] of Object.entries(texts)) {
      if (typeof value === 'string') {
        continue;
      }
      const type = isJsonNumber(value) ? 'int64' : typeof value === 'boolean' ? 'bool' : typeof value;
      throw genericError(`${invalid}: metadata.${field}[${key}] must be a string, but is ${type} in converted object`);
    }
    result[field] = texts as Record<string, string>;
  }
  const problems = [...labelErrors(result), ...annotationErrors(result)];
  if (problems.length > 0) {
    throw genericError(`${invalid}: ${aggregateText(problems)}`);
  }
  return result;
}
