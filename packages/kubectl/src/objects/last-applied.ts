// Upstream: k8s.io/kubectl/pkg/util/apply.go.
import type { ApiObject } from '@wherry/api';
import { goJson, parseJson } from '@wherry/formats';
import { CommandError } from '../errors/command-error.ts';

/** The same annotation and encoding as kubectl's, so that both tools can apply the same object. */
export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

/** Adds the last-applied annotation, from which the next apply learns which fields were removed. */
export function withLastApplied(manifest: ApiObject): ApiObject {
  const { [LAST_APPLIED]: _, ...declared } = manifest.metadata?.annotations ?? {};
  // A null annotation means the empty string; any other null field is unset.
  const annotations = Object.fromEntries(Object.entries(declared).map(([key, value]) => [key, value ?? '']));
  const plain = { ...manifest, metadata: { ...manifest.metadata, annotations } };
  const text = `${goJson(plain)}\n`;
  return { ...plain, metadata: { ...plain.metadata, annotations: { ...annotations, [LAST_APPLIED]: text } } };
}

/** A null in an applied manifest deletes a field, so a new object is created without those fields. */
export function withoutNullFields<T>(value: T): T {
  if (typeof value !== 'object' || value === null) {
    return value;
  }
  if (Array.isArray(value)) {
    return value.map(withoutNullFields) as T;
  }
  const fields = Object.entries(value).filter(([, field]) => field !== null);
  return Object.fromEntries(fields.map(([key, field]) => [key, withoutNullFields(field)])) as T;
}

/** The parsed annotation; undefined if the object was never applied. */
export function lastAppliedOf(live: ApiObject): Readonly<Record<string, unknown>> | undefined {
  const text = live.metadata?.annotations?.[LAST_APPLIED];
  if (text === undefined) {
    return undefined;
  }
  try {
    return parseJson(text) as Readonly<Record<string, unknown>>;
  } catch (cause) {
    throw new CommandError(`the annotation ${LAST_APPLIED} of ${live.metadata?.name} is not valid JSON`, { cause });
  }
}
