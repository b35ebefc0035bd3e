import type { CourseFiles } from '../course/course.ts';
import { LINK_CHARACTERS_MAX, newRecording, toFragment } from './link.ts';

/** The rest of a link is for the student's actions. */
const PART_CHARACTERS_MAX = LINK_CHARACTERS_MAX - 8_000;

/**
 * The fragment of a link that holds one lesson or challenge, with the files that it names.
 * @throws Error if they do not fit
 */
export async function partFragment(version: string, file: string, files: CourseFiles): Promise<string> {
  const recording = newRecording(version, { kind: 'course', file, files });
  const refusal = `${file} and the files that it names do not fit in a link, where they may take 24,000 characters. Publish its course as a site.`;
  const fragment = await toFragment(recording).catch((cause: unknown) => {
    throw new Error(refusal, { cause });
  });
  if (fragment.length > PART_CHARACTERS_MAX) {
    throw new Error(refusal);
  }
  return fragment;
}
