// Interoperation with client-side apply, through its last-applied-configuration annotation.
import { goJson, parseJson } from '@wherry/formats';
import { compareObjects } from './compare.ts';
import { fieldSetOf } from './extract.ts';
import { difference, type FieldSet } from './field-set.ts';
import type { TrackedKind } from './tracked-kind.ts';
import { problemsOf } from './validate.ts';
import { type Fields, isFields } from './values.ts';

const ANNOTATION = 'kubectl.kubernetes.io/last-applied-configuration';
/** Limit on the total size of an object's annotations. */
export const ANNOTATIONS_BYTES_MAX = 256 * 1024;

/** The fields that still have the value of the last client-side apply; undefined if the annotation is unusable. */
export function lastAppliedOf({ apiVersion, shape }: TrackedKind, live: Fields): FieldSet | undefined {
  const applied = parsed(annotationsOf(live)?.[ANNOTATION]);
  if (applied === undefined || applied['apiVersion'] !== apiVersion || problemsOf(shape, applied) !== undefined) {
    return undefined;
  }
  const { added, modified, removed } = compareObjects(shape, applied, live);
  return difference(difference(difference(fieldSetOf(shape, applied), modified), added), removed);
}

function parsed(text: unknown): Fields | undefined {
  if (typeof text !== 'string' || text === '') {
    return undefined;
  }
  try {
    const value: unknown = parseJson(text);
    return isFields(value) ? value : undefined;
  } catch {
    // Not written by kubectl, so it is ignored.
    return undefined;
  }
}

/** Updates the annotation if the object has one, so that a later client-side apply starts from this configuration. */
export function updatedLastApplied(object: Fields, config: Fields): Fields {
  const annotations = annotationsOf(object);
  const present = annotations?.[ANNOTATION];
  if (typeof present !== 'string' || present === '') {
    return object;
  }
  const text = `${goJson(withoutAnnotation(config))}\n`;
  const { [ANNOTATION]: _replaced, ...others } = annotations ?? {};
  const fits = sizeOf(others) + ANNOTATION.length + Buffer.byteLength(text) <= ANNOTATIONS_BYTES_MAX;
  const metadata = {
    ...(object['metadata'] as Fields),
    annotations: fits ? { ...others, [ANNOTATION]: text } : others,
  };
  return { ...object, metadata };
}

function withoutAnnotation(config: Fields): Fields {
  const annotations = annotationsOf(config);
  if (annotations === undefined) {
    return config;
  }
  const { [ANNOTATION]: _applied, ...others } = annotations;
  return { ...config, metadata: { ...(config['metadata'] as Fields), annotations: others } };
}

function annotationsOf(object: Fields): Fields | undefined {
  const { metadata } = object as { metadata?: unknown };
  const annotations = isFields(metadata) ? metadata['annotations'] : undefined;
  return isFields(annotations) ? annotations : undefined;
}

function sizeOf(annotations: Fields): number {
  return Object.entries(annotations).reduce(
    (sum, [name, value]) => sum + Buffer.byteLength(name) + Buffer.byteLength(String(value)),
    0,
  );
}
