// To YAML, `for: {{outage}}` without quotes is a mapping whose key is a mapping. So the braces of placeholders are
// replaced by characters for private use while a file is parsed. No value is in the text at that time.
import { isObject } from '@wherry/formats';
import { PARAMETER_NAME } from './parameters.ts';

const BRACED = new RegExp(`\\{\\{( *${PARAMETER_NAME} *)\\}\\}`, 'g');
const HIDDEN = new RegExp(`\uE000( *${PARAMETER_NAME} *)\uE001`, 'g');

export const hideBraces = (text: string): string => text.replace(BRACED, '\uE000$1\uE001');

/** Undoes `hideBraces` in all keys and texts of a parsed document. */
export function restoreBraces(value: unknown): unknown {
  if (typeof value === 'string') {
    return value.replace(HIDDEN, '{{$1}}');
  }
  if (Array.isArray(value)) {
    return value.map(restoreBraces);
  }
  if (isObject(value)) {
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [restoreBraces(key), restoreBraces(item)]));
  }
  return value;
}
