// Parses the lessons of docs/learn/course. A bundle holds only the result: see packages/cli/src/bundles/build-time.ts.
import { experimentCatalog } from './catalog.ts';
import { numberedFiles } from './numbered-files.ts';
import { readLesson } from './read-lesson.ts';

const files = numberedFiles('docs/learn/course');
const simulated = experimentCatalog.filter(({ whyNot }) => whyNot === undefined).map(({ name }) => name);

export const sources = files.map(({ path }) => path);

export const text = JSON.stringify(files.map(({ path, text }) => readLesson(path, text, simulated)));
