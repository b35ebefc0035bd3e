// Markdown as a tree of known elements. All else stays text or is refused, since a course may be anybody's.
import { messageOf } from '@wherry/formats';
import markdownIt, { type Token } from 'markdown-it';
import { BadCourse } from './course.ts';
import { resolveFrom } from './folder.ts';
import { type Prose, type ProseElement, proseTags } from './lesson.ts';
import { siteFileOf } from './site.ts';

/** Comments, and what folds a lesson's answer in the manual. The page shows the answer when the run has ended. */
const UNSHOWN_HTML = /<!--[\s\S]*?-->|<\/?details>|<summary>[^<]*<\/summary>/g;
const SHELL_LANGUAGES = ['', 'sh', 'bash', 'shell', 'console'];
/** Double quotes within a command open where an argument or a value begins. Any other one ends the command. */
const INNER_QUOTES = /'[^']*'|(?<=[\s=:,([{])"(?![\s.,;)])(?:\\.|[^"\\])*"/;
const QUOTED_COMMAND = new RegExp(`"((?:kubectl|wherry) (?:${INNER_QUOTES.source}|\\\\.|[^"'\\\\])*)"`);
export const BUILT_IN_FOLDER = 'docs/learn/course';

/** Says what the paths in a text mean. Each function throws an Error for one that is not allowed. */
export interface Names {
  /** @returns the line for the terminal, and the files that it names */
  command(line: string): { readonly line: string; readonly files: readonly string[] };
  /**
   * Resolves a link that is no web or mail address.
   * @returns undefined if only its text is shown
   */
  link(href: string): Pick<ProseElement, 'tag' | 'href' | 'files'> | undefined;
}

/** A heading, a paragraph, a whole list, or the like. */
export interface Block {
  /** Lines are counted from 1. */
  readonly line: number;
  /** The HTML tag, such as `h2`. */
  readonly tag: string;
  /** The source of its texts, with a line for each. */
  readonly text: string;
  readonly tokens: readonly Token[];
}

export const mistakeAt = (file: string, line: number, problem: string): BadCourse =>
  new BadCourse(`${file}: line ${line}: ${problem}`);

export function blocksOf(markdown: string): readonly Block[] {
  const groups: Token[][] = [];
  for (const token of markdownIt({ html: true }).parse(markdown, {})) {
    if (token.level === 0 && token.nesting !== -1) {
      groups.push([]);
    }
    groups.at(-1)?.push(token);
  }
  const blocks = groups.map((tokens) => ({
    line: (tokens[0]?.map?.[0] ?? 0) + 1,
    tag: tokens[0]?.tag ?? '',
    text: tokens.flatMap(({ content }) => content || []).join('\n'),
    tokens,
  }));
  return blocks.filter(({ tokens, text }) => tokens[0]?.type !== 'html_block' || shownOf(text).trim() !== '');
}

/** @throws BadCourse for what the page cannot draw */
export function readProse(file: string, blocks: readonly Block[], names: Names): Prose {
  const reader = new ProseReader(names);
  try {
    return reader.nest(blocks.flatMap(({ tokens }) => tokens).values());
  } catch (error) {
    throw mistakeAt(file, reader.line, messageOf(error));
  }
}

export const textOf = (prose: Prose): string =>
  prose.map((node) => (typeof node === 'string' ? node : textOf(node.children))).join('');

/**
 * A link that leaves a course's folder leads where it would from the built-in course, so that a copy of that works.
 * @throws Error unless that is a page of the manual
 */
export function manualLink(
  file: string,
  href: string,
  isInManual: (path: string) => boolean,
): Pick<ProseElement, 'tag' | 'href'> {
  const [named = '', anchor] = href.split('#');
  const path = resolveFrom(`${BUILT_IN_FOLDER}/${file}`, named);
  if (path === undefined || !isInManual(path)) {
    throw new Error(`the link "${href}" leads neither into the course's folder nor to a page of Wherry's manual`);
  }
  return { tag: 'a', href: siteFileOf(path) + (anchor === undefined ? '' : `#${anchor}`) };
}

/** Reads a text of a challenge's file. A command in it is in double quotes, or is a paragraph that is indented. */
export function readPlainText(text: string, names: Names): Prose {
  return text.split('\n\n').map((paragraph) => {
    if (paragraph.startsWith(' ')) {
      return commandBlock(paragraph.trim(), names);
    }
    const pieces = paragraph.trim().replaceAll('\n', ' ').split(QUOTED_COMMAND);
    return { tag: 'p', children: pieces.map((piece, index) => (index % 2 === 0 ? piece : inlineCode(piece, names))) };
  });
}

function commandBlock(written: string, names: Names): ProseElement {
  const { line, files } = names.command(written);
  return { ...element('command', line), ...(files.length > 0 && { files }) };
}

/**
 * Inline code is a command if it works in the terminal as it stands: it is not one of the lab's, and has no placeholder
 * such as FILE.
 */
function inlineCode(text: string, names: Names): ProseElement {
  if (!/^(kubectl|wherry) /.test(text)) {
    return element('code', text);
  }
  const command = commandBlock(text, names);
  return /^\w+ lab | [A-Z]{2,}\b|<[\w-]+>|…/.test(text) ? { ...command, tag: 'code' } : { ...command, isInline: true };
}

const shownOf = (html: string): string => html.replace(UNSHOWN_HTML, '');
const element = (tag: ProseElement['tag'], text: string): ProseElement => ({ tag, children: [text] });

class ProseReader {
  /** The line of the latest token. */
  line = 1;
  readonly #names: Names;

  constructor(names: Names) {
    this.#names = names;
  }

  /** Takes tokens until the end of the element that is open. */
  nest(tokens: Iterator<Token>): Prose {
    const prose: Prose[number][] = [];
    for (;;) {
      const { done, value: token } = tokens.next();
      if (done || token.nesting === -1) {
        return prose;
      }
      if (token.map !== null) {
        this.line = token.map[0] + 1;
      }
      prose.push(...(token.nesting === 1 ? this.#container(token, tokens) : this.#leaf(token)));
    }
  }

  #container(token: Token, tokens: Iterator<Token>): Prose {
    const head = this.#headOf(token);
    const children = this.nest(tokens);
    return head === undefined ? children : [{ ...head, children }];
  }

  /** @returns undefined if only the element's children are shown */
  #headOf(token: Token): Omit<ProseElement, 'children'> | undefined {
    // The paragraphs of a list without blank lines.
    if (token.hidden) {
      return undefined;
    }
    const href = token.attrGet('href');
    if (href !== null) {
      return /^(https?:\/\/|mailto:)/i.test(href) ? { tag: 'a', href } : this.#names.link(href);
    }
    // The page has headings of its own above these.
    if (/^h\d$/.test(token.tag)) {
      return { tag: 'h4' };
    }
    const tag = proseTags.find((each) => each === token.tag);
    if (tag === undefined) {
      throw new Error(`the playground cannot show <${token.tag}>`);
    }
    const start = token.attrGet('start');
    return { tag, ...(start !== null && { start: Number(start) }) };
  }

  #leaf({ type, content, children, info }: Token): Prose {
    switch (type) {
      case 'inline':
        return this.nest((children ?? []).values());
      case 'text':
        return content === '' ? [] : [content];
      case 'softbreak':
      case 'hardbreak':
        this.line++;
        return [' '];
      case 'hr':
        return [];
      case 'code_inline':
        return [inlineCode(content, this.#names)];
      case 'fence':
      case 'code_block':
        return this.#code(content, info.trim());
      case 'html_inline':
        return shownOf(content) === '' ? [] : [content];
      case 'html_block':
        return [element('p', shownOf(content).trim())];
      case 'image':
        throw new Error('a course cannot show an image, since it may make no request: link to it on the web');
      default:
        throw new Error(`the playground cannot show ${type}`);
    }
  }

  /** Each line for a shell is a command, unless they belong together. */
  #code(content: string, language: string): Prose {
    if (!SHELL_LANGUAGES.includes(language) || content.includes('<<')) {
      return [element('pre', content.trimEnd())];
    }
    const lines = content.replace(/ *\\\n\s*/g, ' ').match(/\S.*/g) ?? [];
    const hasPrompts = lines.some((line) => line.startsWith('$ '));
    return lines.map((line) => {
      const isCommand = hasPrompts ? line.startsWith('$ ') : !line.startsWith('#');
      return isCommand ? commandBlock(line.replace(/^\$ /, ''), this.#names) : element('pre', line);
    });
  }
}
