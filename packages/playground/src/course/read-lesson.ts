import { basename } from 'node:path';
import { mapParts, type Subject } from '@wherry/console/subject';
import { messageOf } from '@wherry/formats';
import { CHOICE_LETTERS, type Lesson, type Prose, type ProseElement } from './lesson.ts';
import { readProse } from './read-prose.ts';

const headings = ['Predict', 'Run', 'Answer', 'Try it in the playground', 'Questions', 'Source'] as const;

/** Such as `<!-- map: api, services kubernetes -->`. */
const SUBJECT_LINE = /^<!-- map: (.+) -->\n/m;
/** Such as `<!-- result: replaced -->`. */
const RESULT_LINE = /^<!-- result: (.+) -->\n/m;

/**
 * Parses a lesson. tests/lab/README.md says how to add one.
 * @param experiments the names of those that can be simulated
 * @throws Error that names the file and the part that is missing or wrong
 */
export function readLesson(file: string, markdown: string, experiments: readonly string[]): Lesson {
  try {
    return { ...parse(markdown.replaceAll('\r\n', '\n'), experiments), isWarmUp: basename(file).startsWith('0-') };
  } catch (error) {
    throw new Error(`Cannot read the lesson ${file}: ${messageOf(error)}`, { cause: error });
  }
}

function parse(markdown: string, experiments: readonly string[]): Omit<Lesson, 'isWarmUp'> {
  const [head = '', ...rest] = markdown.replace(SUBJECT_LINE, '').replace(RESULT_LINE, '').split(/^## /m);
  const [, title, introduction = ''] = /^# (.+)\n+(\S[\s\S]*)/.exec(head) ?? [];
  if (title === undefined) throw new Error('it must begin with a title and an introduction');
  const sections = new Map(rest.map((text) => [text.split('\n', 1)[0], text.replace(/.*/, '').trim()]));
  const [predict = '', run = '', answer = '', exercises = '', questions = '', source = ''] = headings.map(
    (heading) => sections.get(heading) || fail(`it needs a section "## ${heading}"`),
  );
  if (rest.length > headings.length) throw new Error(`it may have only the sections ${headings.join(', ')}`);

  const [question = '', ...labelled] = predict.split(/^- (?=\*\*)/m);
  if (question === '' || labelled.map((choice) => choice.slice(0, 7)).join('') !== '**A.** **B.** **C.** ')
    throw new Error('"Predict" needs a question and a list of three answers, from "- **A.** …" to "- **C.** …"');
  const [label = '', letter] = /^\*\*([A-C])\.\*\* /m.exec(answer) ?? [];
  if (letter === undefined) throw new Error('"Answer" must begin with the right letter, such as "**B.** …"');
  const experiment = /^wherry lab run (\S+) --simulate/m.exec(run)?.[1] ?? '';
  if (!experiments.includes(experiment))
    throw new Error('"Run" needs a line "wherry lab run <name> --simulate" with an experiment that can be simulated');
  const result = RESULT_LINE.exec(markdown)?.[1];
  return {
    title,
    ...(result !== undefined && { result }),
    experiment,
    subject: readSubject(markdown),
    introduction: readProse(introduction),
    question: readProse(question),
    choices: labelled.map((choice) => readProse(choice.slice(label.length)).flatMap(childrenOf)),
    right: CHOICE_LETTERS.indexOf(letter),
    explanation: readProse(answer.replace(label, '')),
    exercises: readProse(exercises),
    questions: readProse(questions).map(splitQuestion),
    source: readProse(source),
  };
}

function readSubject(markdown: string): Subject {
  const [, line] = SUBJECT_LINE.exec(markdown) ?? fail('it needs a line such as "<!-- map: workloads, nodes -->"');
  return (line ?? '').split(', ').map((words) => {
    const [name, ...only] = words.split(' ');
    const part = mapParts.find((each) => each === name);
    if (part === undefined) throw new Error(`the map has no part "${name}", only ${mapParts.join(', ')}`);
    return only.length === 0 ? { part } : { part, only };
  });
}

function splitQuestion(paragraph: Prose[number]): Lesson['questions'][number] {
  const [first, ...answer] = childrenOf(paragraph);
  if (typeof first !== 'object' || first.tag !== 'em')
    throw new Error('each paragraph of "Questions" must begin with its question, as in "*Why?* Because …"');
  return { question: first.children, answer };
}

const childrenOf = (node: string | ProseElement): Prose => (typeof node === 'string' ? [node] : node.children);

function fail(problem: string): never {
  throw new Error(problem);
}
