import type { Subject } from '@wherry/console/subject';

/** Text as a tree that a page can draw without parsing markup. */
export type Prose = readonly (string | ProseElement)[];

export interface ProseElement {
  /** HTML's tags, and `command` for a line that works in the playground's terminal. */
  readonly tag: 'p' | 'ul' | 'ol' | 'li' | 'em' | 'strong' | 'code' | 'a' | 'command';
  readonly href?: string;
  readonly children: Prose;
}

/** One of docs/learn/course's numbered pages. */
export interface Lesson {
  /** With its number. */
  readonly title: string;
  /** Whether it needs only what a user of kubectl knows. The files of those begin with `0-`. */
  readonly isWarmUp: boolean;
  /** The built-in experiment that it runs. */
  readonly experiment: string;
  /** The parts of the map that it is about. */
  readonly subject: Subject;
  /** The name or the phase of the step that answers its question. */
  readonly result?: string;
  readonly introduction: Prose;
  readonly question: Prose;
  readonly choices: readonly Prose[];
  /** An index of `choices`. */
  readonly right: number;
  readonly explanation: Prose;
  readonly exercises: Prose;
  readonly questions: readonly { readonly question: Prose; readonly answer: Prose }[];
  readonly source: Prose;
}

/** A chapter of docs/learn, as far as it is followed in the playground. */
export interface ChapterText {
  readonly name: string;
  readonly title: string;
  /** Its page on the site. */
  readonly href: string;
  readonly tryIt: Prose;
}

export const CHOICE_LETTERS = 'ABC';
