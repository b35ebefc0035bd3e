import type { Lesson, Prose } from './lesson.ts';

/** Texts by their paths from the course's folder. */
export type CourseFiles = Readonly<Record<string, string>>;

/** What the page shows of a challenge. */
export interface ChallengeEntry {
  /** The path is relative to the course's folder. */
  readonly file: string;
  readonly name: string;
  readonly title: string;
  readonly difficulty: string;
  readonly complaint: Prose;
  readonly hints: readonly Prose[];
  readonly cause: Prose;
  /** The files that the cause and the solution's commands name. */
  readonly solutionFiles: readonly string[];
  /** Why it needs real processes, as the end of a sentence. */
  readonly whyNot?: string;
}

/** What the page shows of a course. */
export interface Course {
  /** The title and the introduction come from the course's README.md. */
  readonly title?: string;
  readonly introduction: Prose;
  readonly lessons: readonly Lesson[];
  readonly challenges: readonly ChallengeEntry[];
}

/** A course with all that is needed to play it. */
export interface ReadCourse extends Course {
  /** The course's lessons and challenges, and the files that they name. No other file of the folder is published. */
  readonly files: CourseFiles;
  /**
   * The names in `files` that are in the editor from the start. The files of an answer, a hint or a solution are added
   * with it.
   */
  readonly editorFiles: readonly string[];
}

/** A teacher's course. A browser keeps its progress and its editor's files under its `id`, apart from all others. */
export interface ForeignCourse extends ReadCourse {
  readonly id: string;
}

/** A mistake in a course. The message begins with the file and the line. */
export class BadCourse extends Error {
  override readonly name = 'BadCourse';
}

/** The element of index.html that holds the course of a teacher's site, as JSON. */
export const COURSE_ELEMENT_ID = 'course-of-site';
