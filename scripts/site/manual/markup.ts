export const escapeHtml = (text: string): string => text.replace(/[&<>"]/g, (each) => `&#${each.charCodeAt(0)};`);

export interface Heading {
  readonly level: number;
  readonly id: string;
  /** Without tags. */
  readonly html: string;
}

/** Gives the headings the anchors that GitHub gives them. */
export function withAnchors(content: string): { html: string; headings: readonly Heading[] } {
  const headings: Heading[] = [];
  const html = content.replace(/<h([1-6])>(.*?)<\/h\1>/gs, (_, level: string, inner: string) => {
    const text = inner.replace(/<[^>]*>/g, '');
    const slug = text
      .toLowerCase()
      .replace(/&#?\w+;|[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-');
    let id = slug;
    for (let count = 1; headings.some((other) => other.id === id); count++) {
      id = `${slug}-${count}`;
    }
    headings.push({ level: Number(level), id, html: text });
    const link = `<a class="anchor" href="#${id}" aria-label="Link to this section" data-pagefind-ignore>#</a>`;
    return `<h${level} id="${id}">${inner}${level === '1' ? '' : link}</h${level}>`;
  });
  return { html, headings };
}

// Only a comment can span lines, so what is misread does no harm beyond its line.
const string = /(?<string>(?<!\w)(?<quote>['"`])(?:\\.|(?!\k<quote>).)*\k<quote>)/;
const hashComment = /(?<comment>(?<!\S)#.*)/;
const script = [
  /(?<comment>(?<!\S)\/\/.*|(?<!\S)\/\*[\s\S]*?\*\/)/,
  string,
  /(?<![.\w])(?<keyword>as|async|await|break|case|catch|class|const|continue|default|else|export|extends|finally|for|from|function|if|implements|import|interface|let|new|of|readonly|return|switch|throw|try|type|using|while|yield)(?= |;)/,
];
const grammar = (parts: readonly RegExp[]): RegExp => new RegExp(parts.map(({ source }) => source).join('|'), 'gm');
const grammars: Readonly<Record<string, RegExp>> = {
  ts: grammar(script),
  tsx: grammar(script),
  mjs: grammar(script),
  sh: grammar([hashComment, string]),
  // A long message at the end of a line may wrap. The columns of a table have several spaces between them, and do not.
  console: grammar([/(?<keyword>^\$ .*)/, /(?<message>(?<=^| {2})(?:\S| (?! )){50,}$)/]),
  yaml: grammar([hashComment, string, /(?<keyword>(?<=^[ -]*)\w[\w./-]*)(?=:\s)/]),
};

/** Escapes code, and marks its comments, strings and keywords. */
export function highlight(code: string, language: string): string {
  const pattern = grammars[language];
  let html = '';
  let end = 0;
  for (const { 0: token, index, groups = {} } of pattern === undefined ? [] : code.matchAll(pattern)) {
    const kind = ['comment', 'string', 'keyword', 'message'].find((name) => groups[name] !== undefined);
    html += `${escapeHtml(code.slice(end, index))}<span class="${kind}">${escapeHtml(token)}</span>`;
    end = index + token.length;
  }
  return html + escapeHtml(code.slice(end));
}
