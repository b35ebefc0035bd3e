// What a course's texts offer a student: commands for the terminal, and files for the editor.
import type { Lesson, Prose, ProseElement } from './lesson.ts';

const elementsOf = (prose: Prose): readonly ProseElement[] =>
  prose.flatMap((node) => (typeof node === 'string' ? [] : [node, ...elementsOf(node.children)]));

export const commandsOf = (prose: Prose): readonly string[] =>
  elementsOf(prose).flatMap(({ tag, children }) => (tag === 'command' ? children.join('') : []));

export const filesOf = (prose: Prose): readonly string[] => elementsOf(prose).flatMap(({ files = [] }) => files);

export const beforeAnswer = ({ introduction, question, choices }: Lesson): Prose =>
  [introduction, question, ...choices].flat();

/** The exercises come first, since they expect the cluster as the experiment has left it. */
export const afterAnswer = ({ exercises, explanation, questions, source }: Lesson): Prose =>
  [exercises, explanation, ...questions.flatMap(({ question, answer }) => [question, answer]), source].flat();
