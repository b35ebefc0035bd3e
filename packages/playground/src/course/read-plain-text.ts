// The texts of a challenge's file. A command in them is in double quotes, or is a paragraph that is indented.
import type { Prose } from './lesson.ts';
import { commandBlock, inlineCode, type Names } from './read-prose.ts';

/** Double quotes within a command open where an argument or a value begins. Any other one ends the command. */
const INNER_QUOTES = /'[^']*'|(?<=[\s=:,([{])"(?![\s.,;)])(?:\\.|[^"\\])*"/;
const QUOTED_COMMAND = new RegExp(`"((?:kubectl|wherry) (?:${INNER_QUOTES.source}|\\\\.|[^"'\\\\])*)"`);

export function readPlainText(text: string, names: Names): Prose {
  return text.split('\n\n').map((paragraph) => {
    if (paragraph.startsWith(' ')) {
      return commandBlock(paragraph.trim(), names);
    }
    const pieces = paragraph.trim().replaceAll('\n', ' ').split(QUOTED_COMMAND);
    return { tag: 'p', children: pieces.map((piece, index) => (index % 2 === 0 ? piece : inlineCode(piece, names))) };
  });
}
