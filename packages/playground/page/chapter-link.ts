import { text } from '#built/course/chapters';

const chapters = new Map<string, readonly string[]>(Object.entries(JSON.parse(text)));

/**
 * The commands that a link such as `#chapter=store` offers in the terminal. Any other link offers none.
 * @throws Error if the book has no such chapter
 */
export function chapterCommands(fragment: string): readonly string[] {
  const name = new URLSearchParams(fragment).get('chapter');
  if (name === null) {
    return [];
  }
  const commands = chapters.get(name);
  if (commands === undefined) {
    throw new Error(`The book has no such chapter. It has ${[...chapters.keys()].join(', ')}.`);
  }
  return commands;
}
