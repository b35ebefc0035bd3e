// The built-in course's parts by the names that links have for them.
import { didYouMean } from '@wherry/formats';
import type { CourseFiles } from './course.ts';
import { text } from './course-files.build-time.ts';
import { challengeCatalog, lessons } from './lessons.ts';

export const builtInFiles: CourseFiles = JSON.parse(text);

/** @returns undefined if no lesson runs this experiment */
export const lessonFileOf = (experiment: string): string | undefined =>
  lessons.find((each) => each.experiment === experiment)?.file;

/** @throws Error if the challenge is unknown or needs real processes */
export function challengeFileOf(name: string): string {
  const found = challengeCatalog.find((each) => each.name === name);
  if (found === undefined) {
    const names = challengeCatalog.map((each) => each.name);
    const advice = didYouMean(name, names) ?? `: there are ${names.join(', ')}`;
    throw new Error(`There is no challenge ${JSON.stringify(name)}${advice}`);
  }
  if (found.whyNot === undefined) {
    return found.file;
  }
  throw new Error(`"${name}" needs real processes: ${found.whyNot}. Run "wherry lab challenge start ${name}"`);
}
