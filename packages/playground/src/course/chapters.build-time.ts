// Reads the chapters of docs/learn. A bundle holds only the result: see packages/cli/src/bundles/build-time.ts.
import { numberedFiles } from './numbered-files.ts';
import { commandsIn, tryItSection } from './read-chapter.ts';

const files = numberedFiles('docs/learn');
const chapters = files.map(({ name, text }) => [name, commandsIn(tryItSection(text))] as const);

export const sources = files.map(({ path }) => path);

/** A JSON object with the commands of each chapter's "Try it", by the chapter's name. */
export const text = JSON.stringify(Object.fromEntries(chapters.filter(([, commands]) => commands.length > 0)));
