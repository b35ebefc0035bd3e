// Reads the built-in course. A bundle holds only the result: see packages/cli/src/bundles/build-time.ts.
import { join } from 'node:path';
import type { Course } from './course.ts';
import { diskFolder } from './disk-folder.ts';
import { sources as experimentSources } from './files.build-time.ts';
import { readCourse } from './read-course.ts';
import { BUILT_IN_FOLDER } from './read-prose.ts';

const root = join(import.meta.dirname, '../../../..');
/** The build of the manual checks the links that leave it. The context of deploy/Dockerfile lacks some of their files. */
const folder = diskFolder(join(root, BUILT_IN_FOLDER), () => true);
const course = readCourse(folder);
const { introduction, lessons, challenges } = course;

export const { files } = course;

export const sources = [...Object.keys(files).map((path) => join(root, BUILT_IN_FOLDER, path)), ...experimentSources];

export const text = JSON.stringify({ introduction, lessons, challenges } satisfies Course);
