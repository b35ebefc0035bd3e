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
      if (value === null) return NULL;
      return value instanceof Uint ? UINT : BYTES;
  }
}

/** Functions that refuse some texts: a literal among those can be told at once. The place of the text among all arguments. */
const TEXTS: Readonly<Record<string, { readonly at: number; readonly isValid: (text: string) => boolean }>> = {
  duration: { at: 0, isValid: (text) => parseDuration(text) !== undefined },
  timestamp: { at: 0, isValid: (text) => parseTimestamp(text) !== undefined },
  matches: { at: 1, isValid: (text) => patternProblem(text) === undefined },
};

/** What is wrong with literals although their parts fit together. */
export function checkLiterals({ expression, types }: Pick<Checked, 'expression' | 'types'>): readonly Issue[] {
  const parts = [...walk(expression)];
  const formatted = parts.flatMap((part) => (part.kind === 'call' && part.name === 'format' ? part.arguments : []));
  const mayMix = new Set(formatted.flatMap((part) => [...walk(part)]));
  return parts.flatMap((part) => {
    if (part.kind === 'call') return [...checkText(part), ...checkFormat(part, types)];
    if (mayMix.has(part)) return [];
    if (part.kind === 'list') return mixed(part.elements, types);
    if (part.kind !== 'map') return [];
    const keys = part.entries.map(({ key }) => ({ value: key, optional: false }));
    return [...mixed(keys, types), ...mixed(part.entries, types)].slice(0, 1);
  });
}

function checkText({ name, target, arguments: given }: Call): readonly Issue[] {
  const rule = ownValue(TEXTS, name);
  if (rule === undefined) return [];
  const text = given[target === undefined ? rule.at : rule.at - 1];
  if (text?.kind !== 'literal' || typeof text.value !== 'string' || rule.isValid(text.value)) return [];
  return [{ message: `invalid ${name} argument`, offset: text.offset }];
}

/** Even where dyn would do, all elements of a literal must be of one type. */
function mixed(elements: ListLiteral['elements'], types: Checked['types']): readonly Issue[] {
  let first: Type | undefined;
  for (const { value, optional } of elements) {
    const given = types.get(value) ?? DYN;
    const type = optional ? (optionalValue(given) ?? given) : given;
    first ??= type;
    if (sameType(first, type)) continue;
    return [{ message: `expected type '${formatType(first)}' but found '${formatType(type)}'`, offset: value.offset }];
  }
  return [];
}
