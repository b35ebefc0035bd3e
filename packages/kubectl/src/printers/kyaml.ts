// KYAML: YAML in flow style with every string in quotes, so that neither indentation nor a value's look changes its meaning.
// Upstream: sigs.k8s.io/yaml/kyaml.
import { byBytes } from '@wherry/formats';

const STEP = '  ';

export function toKyaml(document: unknown): string {
  return `---\n${render(document, '')}\n`;
}

function render(value: unknown, indent: string): string {
  const inner = indent + STEP;
  if (typeof value === 'string') {
    return value.includes('\n') ? folded(value, inner) : `"${escaped(value)}"`;
  }
  if (!isCollection(value)) {
    return JSON.stringify(value ?? null);
  }
  if (Array.isArray(value)) {
    // Brackets of collections share their lines, as in `[{` and `}, {`.
    return value.every(isCollection)
      ? `[${value.map((item) => render(item, indent)).join(', ')}]`
      : `[\n${value.map((item) => `${inner}${render(item, inner)},\n`).join('')}${indent}]`;
  }
  const members = Object.entries(value)
    .filter(([, item]) => item !== undefined)
    .sort(([a], [b]) => byBytes(a, b))
    .map(([key, item]) => `${inner}${keyText(key)}: ${render(item, inner)},\n`);
  return members.length === 0 ? '{}' : `{\n${members.join('')}${indent}}`;
}

const isCollection = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** Each line of the text gets a line. YAML drops the spaces at its start, unless a backslash comes before them. */
function folded(text: string, indent: string): string {
  const lines = text.split(/(?<=\n)/).map((line) => {
    const start = /^[^\P{White_Space}\n]/u.test(line) ? '\\' : ' ';
    return `${indent}${start}${escaped(line)}\\\n`;
  });
  return `"\\\n${lines.join('')}${indent}"`;
}

const shortEscapes: Readonly<Record<string, string>> = {
  '"': '"',
  '\\': '\\',
  '\0': '0',
  '\x07': 'a',
  '\b': 'b',
  '\n': 'n',
  '\v': 'v',
  '\f': 'f',
  '\r': 'r',
  '\x1b': 'e',
  '\x85': 'N',
  '\xa0': '_',
  '\u2028': 'L',
  '\u2029': 'P',
};

/** What Go counts as printable stays, and so does a tab. */
function escaped(text: string): string {
  return text.replace(/["\\]|[^\p{L}\p{M}\p{N}\p{P}\p{S} \t]/gu, (character) => {
    const code = character.codePointAt(0) ?? 0;
    const hex = (digits: number): string => code.toString(16).padStart(digits, '0');
    const long = code < 0x1_00_00 ? `u${hex(4)}` : `U${hex(8)}`;
    return `\\${shortEscapes[character] ?? (code < 0x80 ? `x${hex(2)}` : long)}`;
  });
}

const PLAIN_KEY = /^[\p{L}\p{N}_]([\p{L}\p{N}_./-]*[\p{L}\p{N}_])?$/u;
const WORD_OF_OTHER_TYPE = /^(null|true|false|y|n|t|f|yes|no|on|off|nan|inf|infinity)$/i;

/** A key is quoted only if YAML could take it for something else. */
function keyText(key: string): string {
  const isPlain = PLAIN_KEY.test(key) && !WORD_OF_OTHER_TYPE.test(key) && !isNumber(key) && !isDate(key);
  return isPlain ? key : `"${escaped(key).replaceAll('\t', '\\t')}"`;
}

function isNumber(key: string): boolean {
  const digits = key.replaceAll('_', '');
  return digits !== '' && Number.isFinite(Number(digits));
}

function isDate(key: string): boolean {
  const [year = 0, month = 0, day = 0] = /^(\d{4})-(\d\d?)-(\d\d?)$/.exec(key)?.slice(1).map(Number) ?? [];
  const date = new Date(Date.UTC(year, month - 1, day));
  return date.getUTCMonth() === month - 1 && date.getUTCDate() === day;
}
