/** Control characters but tab and line feed: C0, DEL and C1. A terminal acts on them. */
const CONTROL = /[^\P{Cc}\t\n]/gu;

/**
 * Text that a terminal only displays. ESC and CR are written as kubectl writes them; the others as JSON does, so that
 * JSON output keeps its value.
 */
export function escapeControls(text: string): string {
  return text.replace(CONTROL, (character) => {
    if (character === '\x1b') return '^[';
    return character === '\r' ? '\\r' : `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  });
}
