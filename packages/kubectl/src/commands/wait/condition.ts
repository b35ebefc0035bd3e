import type { ApiObject } from '@wherry/api';
import { goText } from '@wherry/formats';
import { CommandError } from '../../errors/command-error.ts';
import { parseRelaxedPath, valuesAt } from '../../printers/json-path.ts';

/** What `wherry wait --for` waits for. */
export type WaitCondition =
  | { readonly kind: 'create' }
  | { readonly kind: 'delete' }
  | { readonly kind: 'condition'; readonly name: string; readonly value: string }
  | { readonly kind: 'jsonpath'; readonly path: string; readonly value: string | undefined };

/** @throws CommandError with kubectl's message */
export function parseCondition(text: string): WaitCondition {
  const lower = text.toLowerCase();
  if (lower === 'create' || lower === 'delete') {
    return { kind: lower };
  }
  if (text.startsWith('condition=')) {
    const [name = '', ...parts] = text.slice('condition='.length).split('=');
    const value = parts.length === 0 ? 'true' : parts.join('=');
    if (name === '') {
      throw new CommandError(`unrecognized condition: "${text}"`);
    }
    return { kind: 'condition', name, value };
  }
  if (text.startsWith('jsonpath=')) {
    return jsonPathCondition(text.slice('jsonpath='.length));
  }
  throw new CommandError(`unrecognized condition: "${text}"`);
}

function jsonPathCondition(text: string): WaitCondition {
  const unquoted = text.replace(/^'(.*?)'/s, '$1');
  // The value follows the first "=" that is outside braces, and no part of an operator.
  const [, path = unquoted, value] = /^(\{[^{}]*\}|[^{]*?)(?<![!<>=])=(?!=)(.*)$/s.exec(unquoted) ?? [];
  if (path === '') {
    throw new CommandError('jsonpath expression cannot be empty');
  }
  parseRelaxedPath(path);
  const bare = value?.replace(/^['"]+|['"]+$/g, '');
  if (bare === '') {
    throw new CommandError('jsonpath wait has to have a value after the "="');
  }
  return { kind: 'jsonpath', path, value: bare };
}

interface WithConditions extends ApiObject {
  readonly metadata?: NonNullable<ApiObject['metadata']>;
  readonly status?: {
    readonly observedGeneration?: number;
    readonly conditions?: readonly {
      readonly type?: string;
      readonly status?: string;
      readonly observedGeneration?: number;
    }[];
  };
}

/** Whether the object meets the condition. An undefined object does not exist. */
export function isMet(condition: WaitCondition, object: ApiObject | undefined): boolean {
  if (condition.kind === 'create') {
    return object !== undefined;
  }
  if (condition.kind === 'delete') {
    return object === undefined;
  }
  if (object === undefined) {
    return false;
  }
  if (condition.kind === 'condition') {
    const { metadata, status } = object as WithConditions;
    const found = status?.conditions?.find(({ type }) => type?.toLowerCase() === condition.name.toLowerCase());
    if (found === undefined) {
      return false;
    }
    // Ignore a condition that was computed for an older generation.
    const observed = found.observedGeneration ?? status?.observedGeneration;
    if (observed !== undefined && observed < (metadata?.generation ?? 0)) {
      return false;
    }
    return found.status?.toLowerCase() === condition.value.toLowerCase();
  }
  const values = valuesAt(condition.path, object);
  if (values.length > 1) {
    throw new CommandError('given jsonpath expression matches more than one value');
  }
  if (condition.value === undefined) {
    return values.length > 0;
  }
  const [value] = values;
  if (typeof value === 'object' && value !== null) {
    throw new CommandError('jsonpath leads to a nested object or list which is not supported');
  }
  return value !== undefined && goText(value).trim() === condition.value.trim();
}
