const beginning = /(?:Invalid|Unsupported|Duplicate) value: (?=[[{]|null\b|"\{)/g;
/**
 * Matches the text before the diff of two specs, which Wherry prints field by field and upstream as a patch of Go's
 * JSON.
 */
const comparison =
  /((?:may not change fields other than|is immutable after creation|may not be changed)[^\n]*)\n[\s\S]*$/;

/**
 * Removes printed structs from an error message. Upstream prints Go's field names; Wherry prints the API's, and does
 * not distinguish empty lists from missing ones.
 */
export function withoutStructures(text: string): string {
  let result = '';
  let end = 0;
  for (const { 0: words, index } of text.matchAll(beginning)) {
    const start = index + words.length;
    if (start < end) {
      continue;
    }
    result += `${text.slice(end, start)}<structure>`;
    end = endOfValue(text, start);
  }
  return (result + text.slice(end)).replace(comparison, '$1');
}

function endOfValue(text: string, start: number): number {
  if (text.startsWith('null', start)) {
    return start + 'null'.length;
  }
  let depth = 0;
  let quoted = false;
  for (let at = start; at < text.length; at += 1) {
    const character = text[at];
    if (character === '\\') {
      at += 1;
    } else if (character === '"') {
      quoted = !quoted;
    } else if (!quoted && (character === '{' || character === '[')) {
      depth += 1;
    } else if (!quoted && (character === '}' || character === ']')) {
      depth -= 1;
    }
    if (depth === 0 && !quoted) {
      return at + 1;
    }
  }
  return text.length;
}

/**
 * Masks `string` and the names of the API's Go types at the end of a decoder's error. Upstream has named types for
 * strings, which the OpenAPI documents lack.
 */
export function withoutTypeNames(text: string): string {
  if (!text.includes('cannot unmarshal ')) {
    return text;
  }
  return text.replace(/(?<= of type )\S+$/, (type) => type.replace(/\b(string|(v\d\w*|types)\.\w+)/g, '<type>'));
}
