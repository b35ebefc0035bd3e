// Upstream: cel-go, cel/validator.go.
import { ownValue } from '@wherry/formats';
import { patternProblem } from '../functions/patterns.ts';
import { type Call, type ListLiteral, walk } from '../syntax/expression.ts';
import type { Issue } from '../syntax/issue.ts';
import {
  BOOL,
  BYTES,
  DOUBLE,
  DYN,
  formatType,
  INT,
  NULL,
  optionalValue,
  STRING,
  sameType,
  type Type,
  UINT,
} from '../types/type.ts';
import { parseDuration, parseTimestamp } from '../values/time.ts';
import { Uint, type Value } from '../values/value.ts';
import type { Checked } from './checker.ts';
import { checkFormat } from './formats.ts';

export function typeOfLiteral(value: Value): Type {
  switch (typeof value) {
    case 'boolean':
      return BOOL;
    case 'bigint':
      return INT;
    case 'number':
      return DOUBLE;
    case 'string':
      return STRING;
    default:
      if (value === null) {
        return NULL;
      }
      return value instanceof Uint ? UINT : BYTES;
  }
}

/**
 * Functions whose string argument is validated at compile time if it is a literal. `at` is its index, counting the
 * receiver.
 */
const STRING_ARGUMENTS: Readonly<Record<string, { readonly at: number; readonly isValid: (text: string) => boolean }>> =
  {
    duration: { at: 0, isValid: (text) => parseDuration(text) !== undefined },
    timestamp: { at: 0, isValid: (text) => parseTimestamp(text) !== undefined },
    matches: { at: 1, isValid: (text) => patternProblem(text) === undefined },
  };

/**
 * Validates literals after type checking: durations, timestamps, patterns, format strings, and homogeneous aggregates.
 */
export function checkLiterals({ expression, types }: Pick<Checked, 'expression' | 'types'>): readonly Issue[] {
  const parts = [...walk(expression)];
  const formatted = parts.flatMap((part) => (part.kind === 'call' && part.name === 'format' ? part.arguments : []));
  const mayMix = new Set(formatted.flatMap((part) => [...walk(part)]));
  return parts.flatMap((part) => {
    if (part.kind === 'call') {
      return [...checkStringArgument(part), ...checkFormat(part, types)];
    }
    if (mayMix.has(part)) {
      return [];
    }
    if (part.kind === 'list') {
      return checkHomogeneous(part.elements, types);
    }
    if (part.kind !== 'map') {
      return [];
    }
    const keys = part.entries.map(({ key }) => ({ value: key, optional: false }));
    return [...checkHomogeneous(keys, types), ...checkHomogeneous(part.entries, types)].slice(0, 1);
  });
}

function checkStringArgument({ name, target, arguments: args }: Call): readonly Issue[] {
  const rule = ownValue(STRING_ARGUMENTS, name);
  if (rule === undefined) {
    return [];
  }
  const text = args[target === undefined ? rule.at : rule.at - 1];
  if (text?.kind !== 'literal') {
    return [];
  }
  const isMalformed = typeof text.value === 'string' && !rule.isValid(text.value);
  if (text.value !== null && !isMalformed) {
    return [];
  }
  return [{ message: `invalid ${name} argument`, offset: text.offset }];
}

/** All elements of a list or map literal must have one type, even where dyn would be accepted. */
function checkHomogeneous(elements: ListLiteral['elements'], types: Checked['types']): readonly Issue[] {
  let first: Type | undefined;
  for (const { value, optional } of elements) {
    const declared = types.get(value) ?? DYN;
    const type = optional ? (optionalValue(declared) ?? declared) : declared;
    first ??= type;
    if (sameType(first, type)) {
      continue;
    }
    return [{ message: `expected type '${formatType(first)}' but found '${formatType(type)}'`, offset: value.offset }];
  }
  return [];
}
