import type { PlainAnswer } from './normalise.ts';

interface Cause {
  readonly reason?: string;
  readonly message?: string;
  readonly field?: string;
}

interface StatusBody {
  readonly kind?: string;
  readonly message?: string;
  readonly details?: { readonly causes?: readonly Cause[] };
}

/** Describes the differences. The same cause gives the same text, by which reports group them. */
export function differencesOf(official: PlainAnswer, wherry: PlainAnswer): readonly string[] {
  const headers = compare(official.headers, wherry.headers, 'header');
  if (official.status !== wherry.status) {
    const [theirs, ours] = [official, wherry].map(({ status, body }) => `${status} ${reasonOf(body)}`);
    return [`status: official ${theirs} | wherry ${ours}`, ...causes(official.body, wherry.body)];
  }
  const about = causes(official.body, wherry.body);
  if (about.length > 0) return [...headers, ...about];
  // The message of a rejection only repeats its causes.
  const isRefusal = causesOf(official.body).size > 0;
  return isRefusal ? headers : [...headers, ...compare(official.body, wherry.body, '')];
}

function reasonOf(body: unknown): string {
  const { kind, message = '', details } = (body ?? {}) as StatusBody;
  if (kind !== 'Status' || details?.causes !== undefined) return '';
  return skeleton(message);
}

/** The causes that only one response has. Upstream lists some twice, because it validates them twice. */
function causes(official: unknown, wherry: unknown): readonly string[] {
  const [theirs, ours] = [official, wherry].map(causesOf);
  if (theirs === undefined || ours === undefined) return [];
  const missing = [...theirs].filter(([text]) => !ours.has(text)).map(([, cause]) => `missing ${causeText(cause)}`);
  const extra = [...ours].filter(([text]) => !theirs.has(text)).map(([, cause]) => `extra ${causeText(cause)}`);
  const found = [...new Set([...missing, ...extra])];
  if (found.length > 0 || [...theirs.keys()].join() === [...ours.keys()].join()) return found;
  return ['causes in another order'];
}

/** The causes of a Status, keyed by their full text. */
function causesOf(body: unknown): ReadonlyMap<string, Cause> {
  const found = ((body ?? {}) as StatusBody).details?.causes ?? [];
  return new Map(found.map((cause) => [JSON.stringify(cause), cause]));
}

const causeText = ({ reason = '', field = '', message = '' }: Cause): string =>
  `${reason} ${lastSteps(field)}: ${skeleton(message)}`;

const lastSteps = (field: string): string =>
  field
    .replace(/\[[^\]]*\]/g, '[]')
    .split('.')
    .slice(-2)
    .join('.');

/** A message without the values in it. */
function skeleton(message: string): string {
  return message
    .replace(/"(?:[^"\\]|\\.)*"/g, '"…"')
    .replace(/\[\d+\]/g, '[]')
    .replace(/-?\b\d+\b/g, 'N')
    .slice(0, 260);
}

export function compare(official: unknown, wherry: unknown, path: string): readonly string[] {
  if (JSON.stringify(official) === JSON.stringify(wherry)) return [];
  if (isRecord(official) && isRecord(wherry)) {
    const names = new Set([...Object.keys(official), ...Object.keys(wherry)]);
    return [...names].flatMap((name) => compare(official[name], wherry[name], `${path}.${name}`));
  }
  if (Array.isArray(official) && Array.isArray(wherry) && official.length === wherry.length) {
    return [...new Set(official.flatMap((item, i) => compare(item, wherry[i], `${path}[]`)))];
  }
  return [`${path}: official ${short(official)} | wherry ${short(wherry)}`];
}

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function short(value: unknown): string {
  const text = value === undefined ? 'nothing' : JSON.stringify(value);
  return text.length > 300 ? `${text.slice(0, 297)}…` : text;
}
