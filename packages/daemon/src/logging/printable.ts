/**
 * What Go's strconv.Quote escapes, and so klog: controls, format characters such as those that reverse the direction of
 * text, and spaces other than the usual one. The line feed is left out, because JSON has none but at a line's end.
 */
const UNPRINTABLE = /[^\P{C}\n]|[^\P{Z} ]/gu;

/** Escapes what JSON leaves as it is although a terminal would obey or hide it. The JSON's value stays the same. */
export function printableJson(json: string): string {
  return /[\x7f-\uffff]/.test(json) ? json.replace(UNPRINTABLE, escapeCharacter) : json;
}

function escapeCharacter(character: string): string {
  const units = character.split('');
  return units.map((unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`).join('');
}
