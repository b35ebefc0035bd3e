// A lesson's page. docs/learn/own-course.md describes its sections.
import { mapParts, type Subject } from '@wherry/console/subject';
import { suggest } from '@wherry/formats';
import { splitArguments } from '@wherry/lab';
import type { BadCourse } from './course.ts';
import { CHOICE_LETTERS, type Lesson, type Prose } from './lesson.ts';
import { type Block, blocksOf, mistakeAt, type Names, readProse, textOf } from './read-prose.ts';

const headings = ['Predict', 'Run', 'Answer', 'Try it in the playground', 'Questions', 'Source'] as const;
type Heading = (typeof headings)[number];

export interface WrittenLesson extends Omit<Lesson, 'experiment' | 'result'> {
  /** What "Run" names: a built-in experiment, or a file. */
  readonly run: Named;
  readonly result: Named | undefined;
}

interface Named {
  readonly name: string;
  readonly line: number;
}

interface Section {
  readonly line: number;
  readonly blocks: Block[];
}

/** @throws BadCourse */
export function readLesson(file: string, markdown: string, names: Names): WrittenLesson {
  return new LessonReader(file, markdown, names).read();
}

class LessonReader {
  readonly #file: string;
  readonly #lines: readonly string[];
  readonly #blocks: readonly Block[];
  readonly #names: Names;
  readonly #sections = new Map<Heading, Section>();

  constructor(file: string, markdown: string, names: Names) {
    this.#file = file;
    this.#lines = markdown.split(/\r\n?|\n/);
    this.#blocks = blocksOf(markdown);
    this.#names = names;
  }

  read(): WrittenLesson {
    const [title, ...rest] = this.#blocks;
    if (title?.tag !== 'h1' || title.text === '') {
      throw this.#mistake(title?.line ?? 1, 'a lesson must begin with its title, such as "# A node dies"');
    }
    const introduction = this.#splitSections(rest);
    const { question, choices } = this.#prediction();
    const optional = (heading: Heading): readonly Block[] => this.#sections.get(heading)?.blocks ?? [];
    return {
      file: this.#file,
      title: textOf(this.#prose([title])),
      isWarmUp: this.#file.startsWith('0-'),
      run: this.#run(),
      result: this.#setting('result'),
      subject: this.#subject(),
      introduction: this.#prose(introduction),
      question,
      choices,
      ...this.#answer(choices.length),
      exercises: this.#prose(optional('Try it in the playground')),
      questions: optional('Questions').map((block) => this.#question(block)),
      source: this.#prose(optional('Source')),
    };
  }

  /** @returns the blocks before the first section */
  #splitSections(blocks: readonly Block[]): readonly Block[] {
    const introduction: Block[] = [];
    let current = introduction;
    for (const block of blocks) {
      if (block.tag !== 'h2') {
        current.push(block);
        continue;
      }
      const { line, text } = block;
      const heading = headings.find((each) => each === text);
      if (heading === undefined) {
        throw this.#mistake(line, `a lesson has no section "${text}"${suggest(text, headings)}`);
      }
      if (this.#sections.has(heading)) {
        throw this.#mistake(line, `the section "${heading}" is given twice`);
      }
      current = [];
      this.#sections.set(heading, { line, blocks: current });
    }
    return introduction;
  }

  #required(heading: Heading): Section {
    const section = this.#sections.get(heading);
    if (section === undefined) {
      throw this.#mistake(1, `this lesson needs a section "## ${heading}"`);
    }
    return section;
  }

  #prediction(): Pick<Lesson, 'question' | 'choices'> {
    const { line, blocks } = this.#required('Predict');
    const list = blocks.at(-1);
    const items = list?.tag === 'ul' ? this.#prose([list]).flatMap(childrenOf) : [];
    if (list === undefined || blocks.length < 2 || items.length < 2 || items.length > CHOICE_LETTERS.length) {
      const wanted = `a question, and then a list of 2 to ${CHOICE_LETTERS.length} choices, such as "- **A.** …"`;
      throw this.#mistake(line, `"Predict" needs ${wanted}`);
    }
    const itemTokens = list.tokens.filter(({ type, level }) => type === 'list_item_open' && level === 1);
    const choices = items.map((item, index) => {
      const { letter, rest } = labelled(childrenOf(item).flatMap(withoutParagraph));
      if (letter === CHOICE_LETTERS[index]) {
        return rest;
      }
      const itemLine = (itemTokens[index]?.map?.[0] ?? line) + 1;
      throw this.#mistake(itemLine, `this choice must begin with "**${CHOICE_LETTERS[index]}.**"`);
    });
    return { question: this.#prose(blocks.slice(0, -1)), choices };
  }

  #answer(choices: number): Pick<Lesson, 'right' | 'explanation'> {
    const { line, blocks } = this.#required('Answer');
    const [first = '', ...others] = this.#prose(blocks);
    const { letter, rest } = labelled(childrenOf(first));
    const right = [...CHOICE_LETTERS.slice(0, choices)].indexOf(letter);
    if (right === -1) {
      const wanted = `the right choice's letter, from "**A.**" to "**${CHOICE_LETTERS[choices - 1]}.**"`;
      throw this.#mistake(blocks[0]?.line ?? line, `"Answer" must begin with ${wanted}`);
    }
    return { right, explanation: [{ tag: 'p', children: rest }, ...others] };
  }

  #run(): Named {
    const section = this.#required('Run');
    const ends = [...this.#sections.values()].map(({ line }) => line).filter((line) => line > section.line);
    const lines = this.#lines.slice(section.line, Math.min(...ends));
    const index = lines.findIndex((each) => each.includes('wherry lab run '));
    const [, command = ''] = /wherry lab run (.*?)(`| #|$)/.exec(lines[index] ?? '') ?? [];
    // These two flags are dropped, since the playground runs the experiment that way anyway.
    const [name, other] = splitArguments(command.replace(/(^| )(--simulate|--seed 1)(?= |$)/g, ''));
    const line = section.line + index + 1;
    if (name === undefined) {
      throw this.#mistake(line, '"Run" needs a line "wherry lab run <name or file> --simulate"');
    }
    if (other !== undefined) {
      throw this.#mistake(line, `the playground runs an experiment as its file has it, so it cannot take "${other}"`);
    }
    return { name, line };
  }

  /** A line such as `<!-- map: api, services kubernetes -->`. */
  #setting(key: 'map' | 'result'): Named | undefined {
    const pattern = new RegExp(`^<!--\\s*${key}:(.*)-->`);
    const index = this.#lines.findIndex((each) => pattern.test(each));
    const [, value] = pattern.exec(this.#lines[index] ?? '') ?? [];
    return value === undefined ? undefined : { name: value.trim(), line: index + 1 };
  }

  #subject(): Subject {
    const setting = this.#setting('map');
    if (setting === undefined) {
      return [];
    }
    return setting.name.split(',').map((words) => {
      const [name, ...only] = words.trim().split(/\s+/);
      const part = mapParts.find((each) => each === name);
      if (part === undefined) {
        throw this.#mistake(setting.line, `the map has no part "${name}", only ${mapParts.join(', ')}`);
      }
      return only.length === 0 ? { part } : { part, only };
    });
  }

  #question(block: Block): Lesson['questions'][number] {
    const [first, ...answer] = this.#prose([block]).flatMap(childrenOf);
    if (typeof first === 'object' && first.tag === 'em') {
      return { question: first.children, answer };
    }
    const problem = 'each paragraph of "Questions" must begin with its question, as in "*Why?* Because …"';
    throw this.#mistake(block.line, problem);
  }

  #prose(blocks: readonly Block[]): Prose {
    return readProse(this.#file, blocks, this.#names);
  }

  #mistake(line: number, problem: string): BadCourse {
    return mistakeAt(this.#file, line, problem);
  }
}

/** Splits a text such as `**B.** Because`. Without such a start, the letter is empty. */
function labelled([label, next = '', ...others]: Prose): { readonly letter: string; readonly rest: Prose } {
  const isStrong = typeof label === 'object' && label.tag === 'strong';
  const [, letter = ''] = (isStrong && /^([A-Z])\.$/.exec(textOf([label]))) || [];
  const first = typeof next === 'string' ? next.trimStart() : next;
  return { letter, rest: first === '' ? others : [first, ...others] };
}

const childrenOf = (node: Prose[number]): Prose => (typeof node === 'string' ? [node] : node.children);

const withoutParagraph = (node: Prose[number]): Prose =>
  typeof node === 'object' && node.tag === 'p' ? node.children : [node];
