// The files of the built-in course, for the Worker. The page needs only what course.build-time.ts has made of them.
import { files } from './course.build-time.ts';

export { sources } from './course.build-time.ts';

export const text = JSON.stringify(files);
