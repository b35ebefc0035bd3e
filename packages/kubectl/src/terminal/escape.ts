/**
 * The C0, DEL and C1 control characters except tab and line feed, which a terminal would interpret, and the characters
 * that change the direction of text or begin a new line.
 */
const CONTROL = /[^\P{Cc}\t\n]|[\p{Bidi_Control}\u2028\u2029]/gu;

/**
 * Makes text safe to print to a terminal. ESC and CR are escaped as in kubectl; the others as in JSON, so that JSON
 * output keeps its value.
 */
export function escapeControls(text: string): string {
  return text.replace(CONTROL, (character) => {
    if (character === '\x1b') {
      return '^[';
    }
    return character === '\r' ? '\\r' : `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  });
}
