// YAML and indented JSON. Both repeat the indentation on every line, so a megabyte of values at a depth of 1,000 would
// take a gigabyte. Such a value is written as JSON on one line, which is also YAML.
import { toYaml } from '@wherry/client';
import { parseJson } from '@wherry/formats';

/** Indentation may add this many blanks, and `BLANKS_PER_CHARACTER_MAX` for each character of the JSON. */
const BLANKS_MAX = 8 * 1024 * 1024;
const BLANKS_PER_CHARACTER_MAX = 16;

export function yamlOf(value: object): string {
  // The JSON round trip expands managedFields that are held as text.
  const json = JSON.stringify(value);
  if (fitsIndented(json, true)) {
    return toYaml(parseJson(json));
  }
  // YAML takes these characters only when they are escaped.
  const escaped = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return `${json.replace(/[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/g, escaped)}\n`;
}

/** @param indent of the lines after the first */
export function indentedJson(value: object, indent = ''): string {
  const json = JSON.stringify(value);
  return fitsIndented(json, false) ? JSON.stringify(value, null, 2).replaceAll('\n', `\n${indent}`) : json;
}

/** @param foldsStrings whether a line may also begin at each blank and escape of a string */
function fitsIndented(json: string, foldsStrings: boolean): boolean {
  let blanksLeft = BLANKS_MAX + BLANKS_PER_CHARACTER_MAX * json.length;
  let indent = 0;
  let isInString = false;
  for (let at = 0; at < json.length && blanksLeft >= 0; at++) {
    const character = json[at];
    if (character === '"') {
      isInString = !isInString;
    } else if (isInString) {
      if (character === '\\') {
        at++;
      }
      if (foldsStrings && (character === '\\' || character === ' ')) {
        blanksLeft -= indent;
      }
    } else {
      if (character === '{' || character === '[') {
        indent += 2;
      } else if (character === '}' || character === ']') {
        indent -= 2;
      } else if (character !== ',') {
        continue;
      }
      blanksLeft -= indent;
    }
  }
  return blanksLeft >= 0;
}
