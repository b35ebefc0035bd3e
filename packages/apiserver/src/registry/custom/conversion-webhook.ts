// A webhook that turns custom objects of one version into those of another; texts as upstream's.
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
import { plainFailure } from '../../resources/generic-error.ts';
import { reviewOf } from '../../webhook-client/review-type.ts';
import type { WebhookClient } from '../../webhook-client/webhook-client.ts';
import { annotationErrors, labelErrors } from '../metadata.ts';

const GROUP = 'apiextensions.k8s.io';
const TIMEOUT_MS = 30_000;
const reviewVersions = ['v1', 'v1beta1'];

export interface ConversionOptions {
  readonly client: Pick<WebhookClient, 'ask'>;
  readonly random: Random;
}

/** @returns the same objects in another version, in their order. @throws StatusError */
export type Convert = (objects: readonly ApiObject[], apiVersion: string) => Promise<readonly ApiObject[]>;

/** Undefined: the versions differ in nothing but their names. */
export function conversionOf(
  { spec: { conversion } }: CustomResourceDefinition,
  options: ConversionOptions,
): Convert | undefined {
  const webhook = conversion?.strategy === 'Webhook' ? conversion.webhook : undefined;
  return webhook && ((objects, apiVersion) => convert(webhook, options, objects, apiVersion));
}

async function convert(
  { clientConfig = {}, conversionReviewVersions }: WebhookConversion,
  { client, random }: ConversionOptions,
  objects: readonly ApiObject[],
  apiVersion: string,
): Promise<readonly ApiObject[]> {
  const about = `conversion webhook for ${typeText(objects[0] ?? {})}`;
  const version = conversionReviewVersions.find((one) => reviewVersions.includes(one)) ?? 'v1';
  const uid = random.uuid();
  const request = { uid, desiredAPIVersion: apiVersion, objects };
  const review = { kind: 'ConversionReview', apiVersion: `${GROUP}/${version}`, request };
  let converted: readonly Json[];
  try {
    const { signal } = new AbortController();
    const answer = await client.ask(clientConfig, { body: JSON.stringify(review), timeoutMs: TIMEOUT_MS, signal });
    converted = convertedIn(reviewOf(answer, { group: GROUP, version, kind: review.kind }), version, uid);
  } catch (error) {
    throw plainFailure(`${about} failed: ${(error as Error).message}`, error);
  }
  if (converted.length !== objects.length) {
    throw plainFailure(`${about} returned ${converted.length} objects, expected ${objects.length}`);
  }
  return objects.map((object, index) => restored(about, object, converted[index] as Json, apiVersion));
}

function typeText({ apiVersion = '', kind = '' }: ApiObject): string {
  return `${apiVersion}, Kind=${kind}`;
}

/** @throws Error */
function convertedIn(
  { apiVersion = '', kind = '', response }: JsonObject,
  version: string,
  uid: string,
): readonly Json[] {
  // The older reviews were never asked who they are.
  const isAsked = version === 'v1';
  if (isAsked && (apiVersion === '' || kind === '')) {
    const got = `${apiVersion === '' ? '/' : apiVersion}, Kind=${kind}`;
    throw new Error(`expected webhook response of ${GROUP}/v1, Kind=ConversionReview, got ${got}`);
  }
  if (!isObject(response)) throw new Error('no response provided');
  const { uid: given = '', result = {}, convertedObjects = [] } = response;
  if (isAsked && given !== uid) {
    throw new Error(`expected response.uid=${JSON.stringify(uid)}, got ${JSON.stringify(given)}`);
  }
  const { status = '', message = '' } = isObject(result) ? result : {};
  if (status !== 'Success') throw new Error(String(message || `response.result.status was '${status}', not 'Success'`));
  if (Array.isArray(convertedObjects)) return convertedObjects as readonly Json[];
  const place = 'Go struct field ConversionResponse.response.convertedObjects of type []runtime.RawExtension';
  throw new Error(`json: cannot unmarshal ${jsonKind(convertedObjects)} into ${place}`);
}

/** A webhook changes what an object says, not which one it is: of its metadata only labels and annotations count. */
function restored(about: string, object: ApiObject, converted: Json, apiVersion: string): ApiObject {
  const given = (isObject(converted) ? converted : {}) as ApiObject;
  const { metadata = {} } = object;
  const received = given.metadata ?? {};
  const invalid = `${about} returned invalid object`;
  if (given.apiVersion !== apiVersion) {
    const expected = `expected ${apiVersion}, received ${given.apiVersion ?? ''}`;
    throw plainFailure(`${invalid} at index 0: invalid groupVersion (${expected})`);
  }
  if (given.kind !== object.kind) {
    throw plainFailure(`${invalid} at index 0: invalid kind (expected ${object.kind}, received ${given.kind ?? ''})`);
  }
  for (const [field, name] of Object.entries({ name: 'name', namespace: 'namespace', uid: 'UID' } as const)) {
    const [own = '', other = ''] = [metadata, received].map((one) => one[field as 'name' | 'namespace' | 'uid']);
    if (own !== other) throw plainFailure(`${invalid}: must have the same ${name}: ${own} != ${other}`);
  }
  const { labels: _labels, annotations: _annotations, ...identity } = metadata;
  return { ...given, metadata: { ...identity, ...descriptionOf(about, received) } };
}

function descriptionOf(about: string, received: ObjectMeta): Pick<ObjectMeta, 'labels' | 'annotations'> {
  const invalid = `${about} returned invalid metadata`;
  const description: { labels?: Record<string, string>; annotations?: Record<string, string> } = {};
  for (const field of ['labels', 'annotations'] as const) {
    const texts: unknown = received[field];
    if (texts === undefined || texts === null) continue;
    if (typeof texts !== 'object') throw plainFailure(`${invalid}: invalid metadata.${field} in converted object`);
    for (const [key, value] of Object.entries(texts)) {
      if (typeof value === 'string') continue;
      const type = isJsonNumber(value) ? 'int64' : typeof value === 'boolean' ? 'bool' : typeof value;
      throw plainFailure(`${invalid}: metadata.${field}[${key}] must be a string, but is ${type} in converted object`);
    }
    description[field] = texts as Record<string, string>;
  }
  const problems = [...labelErrors(description), ...annotationErrors(description)];
  if (problems.length > 0) throw plainFailure(`${invalid}: ${aggregateText(problems)}`);
  return description;
}
