// The part of POSIX's Shell Command Language (2.2 Quoting, 2.3 Token Recognition) that needs no expansion and no files.
import { Failure } from '@wherry/kubectl/failure';

/** Commands joined by `|`, each as its words. */
export type Pipeline = readonly (readonly string[])[];

/** Pipelines joined by `&&`. */
type AndList = readonly Pipeline[];

const LINE_CHARACTERS_MAX = 100_000;

const unsupported: readonly (readonly [RegExp, string])[] = [
  [/^(\$[\w{(?@*#!$-]|`)/, 'has no variables and substitutes no commands: put single quotes around a "$" or "`"'],
  [/^[<>]/, 'has no redirections: keep a manifest in the editor, and name it with -f'],
  [/^\|\|/, 'has no "||": join commands with "&&" or ";"'],
  [/^&(?!&)/, 'runs nothing in the background: put quotes around a "&"'],
  [/^[()]/, 'has no subshells: put quotes around parentheses'],
];

const TOKEN = /(?:[ \t\r]|\\\n)+|#.*|(?<operator>&&|\|(?!\|)|[;\n])/y;
const WORD_PART =
  /'(?<single>[^']*)'|"(?<double>(?:[^"\\]|\\[\s\S])*)"|\\(?<escaped>[\s\S])|(?<plain>[^ \t\r\n'"\\|&;<>()$`]+|\$(?![\w{(?@*#!$-]))/y;

/**
 * @returns the lists that `;` or a newline separates
 * @throws Failure for syntax that is wrong or not supported
 */
export function parseLine(line: string): readonly AndList[] {
  if (line.length > LINE_CHARACTERS_MAX) throw new Failure(`A line may have ${LINE_CHARACTERS_MAX} characters`);
  const lists: AndList[] = [];
  let list: Pipeline[] = [];
  let pipeline: string[][] = [];
  let words: string[] = [];
  for (const token of tokensOf(line)) {
    if ('word' in token) {
      words.push(token.word);
      continue;
    }
    const { operator } = token;
    if (words.length === 0 && operator === '\n') continue;
    if (words.length === 0) throw new Failure(`A command is missing before "${operator}"`);
    pipeline.push(words);
    words = [];
    if (operator === '|') continue;
    list.push(pipeline);
    pipeline = [];
    if (operator === '&&') continue;
    lists.push(list);
    list = [];
  }
  if (pipeline.length + list.length > 0) throw new Failure('A command is missing at the end of the line');
  return lists;
}

function* tokensOf(line: string): Generator<{ readonly word: string } | { readonly operator: string }> {
  let at = 0;
  const take = (pattern: RegExp): Partial<Record<string, string>> | undefined => {
    pattern.lastIndex = at;
    const found = pattern.exec(line);
    at += found?.[0].length ?? 0;
    return found?.groups;
  };
  while (at < line.length) {
    const token = take(TOKEN);
    if (token?.['operator'] !== undefined) yield { operator: token['operator'] };
    if (token !== undefined) continue;
    const parts: string[] = [];
    for (let part = take(WORD_PART); part !== undefined; part = take(WORD_PART))
      parts.push(
        part['single'] ?? part['plain'] ?? part['escaped']?.replace('\n', '') ?? unquoted(part['double'] ?? ''),
      );
    if (parts.length === 0) refuse(line.slice(at));
    yield { word: parts.join('') };
  }
  yield { operator: '\n' };
}

/** The text between double quotes. */
const unquoted = (text: string): string =>
  text.replace(
    /\\([$`"\\\n])|\$[\w{(?@*#!$-]|`/g,
    (all, escaped?: string) => escaped?.replace('\n', '') ?? refuse(all),
  );

function refuse(rest: string): never {
  const [, problem] = unsupported.find(([pattern]) => pattern.test(rest)) ?? [];
  if (problem !== undefined) throw new Failure(`This shell ${problem}`);
  throw new Failure(rest.startsWith('\\') ? 'The line ends with a backslash' : `The quote ${rest[0]} is not closed`);
}

export const PROGRAM_NAMES: readonly string[] = ['kubectl', 'k', 'wherry'];

/** The arguments of `wherry`, which may be called by another name or left out. Without any, it shows its help. */
export function argumentsOf(words: readonly string[]): readonly string[] {
  const rest = PROGRAM_NAMES.includes(words[0] ?? '') ? words.slice(1) : words;
  if (rest[0] === 'help') return [...rest.slice(1), '--help'];
  return rest.length === 0 ? ['--help'] : rest;
}
