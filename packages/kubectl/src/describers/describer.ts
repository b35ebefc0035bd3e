import { type AnyCondition, type ApiObject, controllerOf } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import type { Outline } from './outline.ts';

export interface DescribeContext {
  readonly client: ApiClient;
  readonly nowMs: number;
}

/** Writes an object's description, except for the Events section, which is the same for all kinds. */
export type Describer<T extends ApiObject = ApiObject> = (
  object: T,
  outline: Outline,
  context: DescribeContext,
) => Promise<void> | void;

/** The Name and Namespace lines. */
export function describeName(outline: Outline, { metadata }: ApiObject): Outline {
  return outline.field('Name', metadata?.name).field('Namespace', metadata?.namespace);
}

export function describeLabels(outline: Outline, { metadata }: ApiObject): Outline {
  return outline.labels('Labels', metadata?.labels).annotations('Annotations', metadata?.annotations);
}

/** The four lines with which most descriptions start. */
export function describeMetadata(outline: Outline, object: ApiObject): Outline {
  return describeLabels(describeName(outline, object), object);
}

/** The value of Controlled By; undefined for an object without a controller. */
export function controllerText({ metadata }: ApiObject): string | undefined {
  const owner = controllerOf(metadata);
  return owner && `${owner.kind}/${owner.name}`;
}

/** The Conditions table of a workload. */
export function describeConditions(outline: Outline, conditions: readonly AnyCondition[] | undefined): void {
  if (conditions === undefined || conditions.length === 0) return;
  const rows = conditions.map(({ type, status, reason = '' }) => [`${type} `, status, reason]);
  outline.table('Conditions', ['Type', 'Status', 'Reason'], rows);
}
