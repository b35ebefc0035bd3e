import {
  type AnyCondition,
  type ApiObject,
  controllerOf,
  type LabelSelector,
  type Labels,
  StatusError,
} from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { byBytes } from '@wherry/formats';
import { selectorText } from '../printers/selector-text.ts';
import type { Outline } from './outline.ts';
import { timeOrZeroText } from './times.ts';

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
  if (conditions === undefined || conditions.length === 0) {
    return;
  }
  const rows = conditions.map(({ type, status, reason = '' }) => [`${type} `, status, reason]);
  outline.table('Conditions', ['Type', 'Status', 'Reason'], rows);
}

/** A table of conditions with their times and messages. */
export function describeTimedConditions(outline: Outline, conditions: readonly AnyCondition[] = []): void {
  const rows = conditions.map(({ type, status, lastTransitionTime, reason = '', message = '' }) => [
    type,
    status,
    timeOrZeroText(lastTransitionTime),
    reason,
    message,
  ]);
  if (rows.length > 0) {
    outline.table('Conditions', ['Type', 'Status', 'LastTransitionTime', 'Reason', 'Message'], rows);
  }
}

/** A map on one line: `a=1,b=2`. */
export function pairsText(map: Labels | undefined): string {
  const pairs = Object.entries(map ?? {}).map(([key, value]) => `${key}=${value}`);
  return pairs.sort(byBytes).join(',') || '<none>';
}

export function selectorOrNone(selector: LabelSelector | undefined): string {
  return selectorText(selector) || '<none>';
}

export function booleanText(value: boolean | undefined): string {
  if (value === undefined) {
    return '<unset>';
  }
  return value ? 'True' : 'False';
}

/**
 * Wraps a request for related objects. A user who may read an object but not these still gets its description.
 * @returns the server's refusal in place of the answer
 */
export async function orRefusal<T>(request: Promise<T>): Promise<T | StatusError> {
  try {
    return await request;
  } catch (error) {
    if (error instanceof StatusError && (error.reason === 'Forbidden' || error.reason === 'NotFound')) {
      return error;
    }
    throw error;
  }
}
