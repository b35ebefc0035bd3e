import type { Subject } from '@wherry/console/subject';

/** Text as a tree that a page can draw without parsing markup. */
export type Prose = readonly (string | ProseElement)[];

/** The elements of Markdown that have no attribute, or none that names anything. */
export const proseTags = [
  'p',
  'ul',
  'ol',
  'li',
  'em',
  'strong',
  's',
  'blockquote',
  'table',
  'thead',
  'tbody',
  'tr',
  'th',
  'td',
] as const;

export interface ProseElement {
  /**
   * HTML's tags, and three more. `command` is a line for the playground's terminal. `part` is a link to a lesson or a
   * challenge, and `file` one to a file in the editor; their `href` is a path of the course.
   */
  readonly tag: (typeof proseTags)[number] | 'h4' | 'code' | 'pre' | 'a' | 'command' | 'part' | 'file';
  readonly href?: string;
  /** The first number of a numbered list. */
  readonly start?: number;
  /** This is set for a `command` that stands within a sentence. */
  readonly isInline?: true;
  /** The files of the course that it names. They are in the editor once it is shown. */
  readonly files?: readonly string[];
  readonly children: Prose;
}

/** One of a course's pages. A section that it lacks is empty. */
export interface Lesson {
  /** The path is relative to the course's folder. */
  readonly file: string;
  /** The title includes the lesson's number. */
  readonly title: string;
  /** Whether it needs only what a user of kubectl knows. The files of those begin with `0-`. */
  readonly isWarmUp: boolean;
  /** The name of the experiment that it runs. */
  readonly experiment: string;
  /** The name of the step after which the answer is shown, or a phase for its last step. */
  readonly result?: string;
  /** The parts of the map that it is about. Empty for the whole map. */
  readonly subject: Subject;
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
  /** The chapter's page on the site. */
  readonly href: string;
  readonly tryIt: Prose;
}

export const CHOICE_LETTERS = 'ABCDEF';

const elementsOf = (prose: Prose): readonly ProseElement[] =>
  prose.flatMap((node) => (typeof node === 'string' ? [] : [node, ...elementsOf(node.children)]));

/** The lines that a text offers for the terminal. */
export const commandsOf = (prose: Prose): readonly string[] =>
  elementsOf(prose).flatMap(({ tag, children }) => (tag === 'command' ? children.join('') : []));

export const filesOf = (prose: Prose): readonly string[] => elementsOf(prose).flatMap(({ files = [] }) => files);

export const beforeAnswer = ({ introduction, question, choices }: Lesson): Prose =>
  [introduction, question, ...choices].flat();

/** The exercises come first, since they expect the cluster as the experiment has left it. */
export const afterAnswer = ({ exercises, explanation, questions, source }: Lesson): Prose =>
  [exercises, explanation, ...questions.flatMap(({ question, answer }) => [question, answer]), source].flat();
