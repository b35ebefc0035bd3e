// The commands of a chapter of docs/learn. They are the lines that begin with "$ " in its `console` blocks.

const TRY_IT = /^## Try it in the playground\r?\n.*?(?=^## |(?![\s\S]))/ms;
const CONSOLE_BLOCK = /^```console\r?\n(.*?)^```/gms;

/** The section that the reader follows in the playground. It is empty if the page has none. */
export function tryItSection(page: string): string {
  return TRY_IT.exec(page)?.[0] ?? '';
}

export function commandsIn(markdown: string): readonly string[] {
  const lines = [...markdown.matchAll(CONSOLE_BLOCK)].flatMap(([, block = '']) => block.split(/\r?\n/));
  return lines.filter((line) => line.startsWith('$ ')).map((line) => line.slice('$ '.length));
}

/**
 * Returns the page's `tryItSection` as a lesson would have it: without its heading, its link to the playground and the
 * commands' output.
 */
export function tryItAsLesson(file: string, page: string): string {
  const withCommands = tryItSection(page)
    .replace(/^.*\s+(\[Open the playground[^)]*\)\.\s*)?/, '')
    .replace(CONSOLE_BLOCK, (block) => ['```', ...commandsIn(block), '```'].join('\n'));
  // The lessons are one folder deeper.
  return withCommands.replaceAll('](#', `](${file}#`).replace(/\]\((?!https:)/g, '](../');
}
