// Field selectors: `metadata.name=web,status.phase!=Running`.
// Upstream: k8s.io/apimachinery/pkg/fields/selector.go.
import { SelectorError } from './label-selector.ts';

export interface FieldRequirement {
  readonly field: string;
  readonly operator: '=' | '!=';
  readonly value: string;
}

/**
 * @returns requirements that must all hold; an empty list selects everything
 * @throws SelectorError with upstream's message
 */
export function parseFieldSelector(text: string): readonly FieldRequirement[] {
  // Sorted, as upstream: of two terms for one field, the first is the one that is authorized.
  return splitTerms(text)
    .sort()
    .filter((term) => term !== '')
    .map((term) => {
      const found = /^(.*?)(!=|==|=)(.*)$/s.exec(term);
      const [, field = '', operator = '', value = ''] = found ?? [];
      if (found === null) {
        throw new SelectorError(`invalid selector: '${text}'; can't understand '${term}'`);
      }
      return { field, operator: operator === '!=' ? '!=' : '=', value: unescapeValue(value) } as const;
    })
    .filter(({ field, value }) => field !== '' || value !== '');
}

/** @param fieldOf returns a field's value, `''` if the object lacks it */
export function fieldsMatch(requirements: readonly FieldRequirement[], fieldOf: (field: string) => string): boolean {
  return requirements.every(({ field, operator, value }) => (fieldOf(field) === value) === (operator === '='));
}

/** The value that the selector requires a field to equal, if any. */
export function exactFieldValue(requirements: readonly FieldRequirement[], field: string): string | undefined {
  return requirements.find((requirement) => requirement.field === field && requirement.operator === '=')?.value;
}

export function formatFieldSelector(requirements: readonly FieldRequirement[]): string {
  return requirements.map(({ field, operator, value }) => `${field}${operator}${escapeFieldValue(value)}`).join(',');
}

/** Puts a backslash before the characters that separate terms. */
export function escapeFieldValue(value: string): string {
  return value.replace(/[\\,=]/g, '\\$&');
}

function unescapeValue(value: string): string {
  const sequences = /\\(.?)|=/gs;
  return value.replace(sequences, (sequence, next: string | undefined) => {
    // Go prints the character as its number.
    if (next === undefined) {
      throw new SelectorError('invalid field selector: unescaped character in value: 61');
    }
    if (next !== '\\' && next !== ',' && next !== '=') {
      throw new SelectorError(`invalid field selector: invalid escape sequence: ${sequence}`);
    }
    return next;
  });
}

function splitTerms(text: string): string[] {
  const terms: string[] = [];
  let start = 0;
  for (let at = 0; at < text.length; at += 1) {
    const character = text.charAt(at);
    if (character === '\\') {
      at += 1;
    } else if (character === ',') {
      terms.push(text.slice(start, at));
      start = at + 1;
    }
  }
  terms.push(text.slice(start));
  return terms;
}
