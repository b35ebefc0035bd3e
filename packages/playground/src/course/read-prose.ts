import { posix } from 'node:path';
import markdownIt, { type Token } from 'markdown-it';
import type { Prose, ProseElement } from './lesson.ts';

const containers = ['p', 'ul', 'ol', 'li', 'em', 'strong', 'a'] as const;
/** The docs fold a lesson's answer with these. The page shows it when the run has ended. */
const FOLD = /^<details>\n<summary>[^<]*<\/summary>\s*$|^<\/details>\s*$/;

/**
 * Parses Markdown of docs/learn/course. Each line of a code block is a command.
 * @throws Error for what the page cannot draw
 */
export const readProse = (markdown: string): Prose => nest(markdownIt({ html: true }).parse(markdown, {}).values());

/** Takes tokens until the end of the element that is open. */
function nest(tokens: Iterator<Token>): Prose {
  const prose: Prose[number][] = [];
  for (;;) {
    const { done, value: token } = tokens.next();
    if (done || token.nesting === -1) return prose;
    const nodes = token.nesting === 1 ? container(token, nest(tokens)) : leaf(token);
    prose.push(...nodes);
  }
}

function container(token: Token, children: Prose): Prose {
  // The paragraphs of a list without blank lines.
  if (token.hidden) return children;
  const tag = containers.find((each) => each === token.tag);
  if (tag === undefined) throw new Error(`the playground cannot show <${token.tag}>`);
  const href = token.attrGet('href');
  return [{ tag, children, ...(href !== null && { href: siteLink(href) }) }];
}

function leaf({ type, content, children }: Token): Prose {
  const element = (tag: ProseElement['tag'], text: string): ProseElement => ({ tag, children: [text] });
  switch (type) {
    case 'inline':
      return nest((children ?? []).values());
    case 'text':
      return content === '' ? [] : [content];
    case 'softbreak':
      return [' '];
    case 'code_inline':
      return [element('code', content)];
    case 'fence':
      return content.match(/.+/g)?.map((line) => element('command', line)) ?? [];
    default:
      if (FOLD.test(content)) return [];
      throw new Error(`the playground cannot show ${type} ${JSON.stringify(content)}`);
  }
}

/** Where a link of docs/learn/course leads on the site, as seen from the playground's page. */
function siteLink(href: string): string {
  if (href.startsWith('https://')) return href;
  const [file = '', anchor] = href.split('#');
  const path = posix.join('docs/learn/course', file);
  const page = /^docs\/.*\.md$/.test(path) ? path.slice(0, -'.md'.length) : `docs/source/${path}`;
  return `${page}.html${anchor === undefined ? '' : `#${anchor}`}`;
}
