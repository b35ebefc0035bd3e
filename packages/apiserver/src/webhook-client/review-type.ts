// Whether an answer is the review that was asked for; texts are those of upstream's decoder.
import { jsonKind, parseGroupVersion } from '@wherry/api';
import { isObject, type Json, type JsonObject } from '@wherry/formats';

export interface ReviewType {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
}

const TYPE_FIELDS =
  'struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }';

/** @param found what JSON calls it */
export function noObjectText(found: string): string {
  return `couldn't get version/kind; json parse error: json: cannot unmarshal ${found} into Go value of type ${TYPE_FIELDS}`;
}

/** What says nothing of itself is taken for what is expected. @throws Error */
export function reviewOf(value: unknown, { group, version, kind: expected }: ReviewType): JsonObject {
  const answer = value as Json;
  if (!isObject(answer)) throw new Error(noObjectText(jsonKind(answer)));
  const { apiVersion = '', kind = '' } = answer;
  if (apiVersion === '' || kind === '') return answer;
  const named = parseGroupVersion(String(apiVersion)) ?? { group: '', version: '' };
  const isKnown = named.group === group && (named.version === 'v1' || named.version === 'v1beta1');
  if (!isKnown || kind !== expected) {
    throw new Error(
      `no kind "${kind}" is registered for version "${apiVersion}" in scheme "pkg/util/webhook/client.go:71"`,
    );
  }
  if (named.version === version) return answer;
  throw new Error(`converting (${named.version}.${kind}) to (${version}.${kind}): unknown conversion`);
}
