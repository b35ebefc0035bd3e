// Checks that a response is the expected kind of review, with the messages of upstream's decoder.

import { jsonKind, parseGroupVersion } from '@wherry/api';
import { isObject, type Json, type JsonObject } from '@wherry/formats';
import { TYPE_META } from '../codecs/body.ts';

export interface ReviewType {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
}

/** @param found the JSON type of the value */
export function noObjectText(found: string): string {
  return `couldn't get version/kind; json parse error: json: cannot unmarshal ${found} into Go value of type ${TYPE_META}`;
}

/**
 * A response without apiVersion or kind is taken as the expected one.
 * @throws Error
 */
export function reviewOf(value: unknown, { group, version, kind: expected }: ReviewType): JsonObject {
  const review = value as Json;
  if (!isObject(review)) {
    throw new Error(noObjectText(jsonKind(review)));
  }
  const { apiVersion = '', kind = '' } = review;
  if (apiVersion === '' || kind === '') {
    return review;
  }
  const named = parseGroupVersion(String(apiVersion)) ?? { group: '', version: '' };
  const isKnown = named.group === group && (named.version === 'v1' || named.version === 'v1beta1');
  if (!isKnown || kind !== expected) {
    throw new Error(
      `no kind "${kind}" is registered for version "${apiVersion}" in scheme "pkg/util/webhook/client.go:71"`,
    );
  }
  if (named.version === version) {
    return review;
  }
  throw new Error(`converting (${named.version}.${kind}) to (${version}.${kind}): unknown conversion`);
}
