import { hash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { PlainAnswer } from './normalise.ts';

/** One place in which two answers differ, with both values. */
export interface Difference {
  /** `status`, or a path that starts with `header`, `body` or `events`. `[]` is an item of a list. */
  readonly at: string;
  readonly official: unknown;
  readonly wherry: unknown;
}

const ABSENT = '<absent>';
/** A longer value is given by its beginning and a digest. */
const VALUE_LENGTH_MAX = 400;
/** If two lists differ in more items, that is one difference. */
const ITEMS_MAX = 6;
/** Of two texts that are longer together, the words that both begin and end with are left out. */
const WHOLE_TEXTS_LENGTH_MAX = 60;

/** Every difference, each once. Answers with different status codes have nothing else in common but their events. */
export function differencesOf(official: PlainAnswer, wherry: PlainAnswer): readonly Difference[] {
  const ofResponse =
    official.status === wherry.status
      ? [...compare(official.headers, wherry.headers, 'header'), ...compareBodies(official.body, wherry.body)]
      : [{ at: 'status', official: official.status, wherry: wherry.status }];
  const all = [...ofResponse, ...compareEvents(official, wherry)];
  return [...new Map(all.map((difference) => [keyOf(difference), difference])).values()];
}

/**
 * The differences of the status and the stored object, and a refusal that has an event. Where the official server
 * panics, which is status 0, any refusal will do.
 */
export function outcomeDifferencesOf(official: PlainAnswer, wherry: PlainAnswer): readonly Difference[] {
  const isRefusedAlike = wherry.status >= 400 && (official.status === wherry.status || official.status === 0);
  if (isRefusedAlike) {
    return compareEvents(official, wherry);
  }
  return differencesOf({ ...official, headers: {}, events: [] }, { ...wherry, headers: {}, events: [] });
}

/** The same text for equal differences, whatever the order of their keys. */
export function keyOf({ at, official, wherry }: Difference): string {
  return `${at}: official ${textOf(official)} | wherry ${textOf(wherry)}`;
}

function compareEvents(official: PlainAnswer, wherry: PlainAnswer): readonly Difference[] {
  const [theirTypes, ourTypes] = [official, wherry].map(({ events }) => events.map(({ type }) => type));
  if (!isDeepStrictEqual(theirTypes, ourTypes)) {
    return [{ at: 'events', official: theirTypes, wherry: ourTypes }];
  }
  return official.events.flatMap(({ object: theirs }, index) => {
    const ours = wherry.events[index]?.object;
    const repeatsBodies =
      official.status === wherry.status &&
      isDeepStrictEqual(theirs, official.body) &&
      isDeepStrictEqual(ours, wherry.body);
    return repeatsBodies ? [] : compare(theirs, ours, `events[${index}]`);
  });
}

function compareBodies(official, wherry): readonly Difference[] {
  const [theirs, ours] = [official, wherry].map(causesOf);
  if (theirs.length === 0 || ours.length === 0) {
    return compare(official, wherry, 'body');
  }
  const ofCauses = compareItems(theirs, ours, 'body.details.causes');
  // The message repeats the causes.
  const rest = (body) => ({
    ...body,
    message: isDeepStrictEqual(official.details.causes, wherry.details.causes) ? body.message : undefined,
    details: { ...body.details, causes: undefined },
  });
  return [...ofCauses, ...compare(rest(official), rest(wherry), 'body')];
}

/** The causes of a Status as texts. Upstream lists some twice, because it validates them twice. */
function causesOf(body): readonly string[] {
  const causes = body?.kind === 'Status' ? (body.details?.causes ?? []) : [];
  return [
    ...new Set<string>(causes.map(({ reason = '', field = '', message = '' }) => `${reason} ${field}: ${message}`)),
  ];
}

function compare(official: unknown, wherry: unknown, at: string): readonly Difference[] {
  if (isDeepStrictEqual(official, wherry) || isUnset(official, wherry)) {
    return [];
  }
  if (isRecord(official) && isRecord(wherry)) {
    const [theirs, ours] = [official, wherry].map((record) => new Map(Object.entries(record)));
    const names = new Set([...theirs.keys(), ...ours.keys()]);
    return [...names].flatMap((name) => compare(theirs.get(name), ours.get(name), `${at}.${name}`));
  }
  if (Array.isArray(official) && Array.isArray(wherry)) {
    if (official.length !== wherry.length) {
      return compareItems(official, wherry, at);
    }
    return official.flatMap((item, index) => compare(item, wherry[index], `${at}[]`));
  }
  const areTexts = typeof official === 'string' && typeof wherry === 'string';
  const [theirs, ours] = areTexts ? differingWords(official, wherry) : [official, wherry];
  return [{ at, official: shown(theirs), wherry: shown(ours) }];
}

/** Go writes null for a list or a time that is not set, where Wherry writes `[]` or nothing. */
function isUnset(official: unknown, wherry: unknown): boolean {
  return official === null && (wherry === undefined || isDeepStrictEqual(wherry, []));
}

/** Compares the items that only one of two lists has. If there are none, it compares the order. */
function compareItems(official: readonly unknown[], wherry: readonly unknown[], at: string): readonly Difference[] {
  const theirs = partition(official, wherry);
  const ours = partition(wherry, official);
  if (theirs.own.length + ours.own.length > ITEMS_MAX) {
    const [onlyTheirs, onlyOurs] = [theirs, ours].map(({ own }) => shown(own.map(textOf).sort().join(', ')));
    return [{ at: `${at} (items that the other lacks)`, official: onlyTheirs, wherry: onlyOurs }];
  }
  const ofItems =
    theirs.own.length === ours.own.length
      ? theirs.own.flatMap((item, index) => compare(item, ours.own[index], `${at}[]`))
      : [
          ...theirs.own.flatMap((item) => compare(item, undefined, `${at}[]`)),
          ...ours.own.flatMap((item) => compare(undefined, item, `${at}[]`)),
        ];
  if (theirs.own.length + ours.own.length > 0 || isDeepStrictEqual(theirs.common, ours.common)) {
    return ofItems;
  }
  const order = ours.common.map((text) => theirs.common.indexOf(text));
  return [{ at: `${at} (order)`, official: shown([...order.keys()]), wherry: shown(order) }];
}

/** The items that the other list lacks, and the texts of those that it has too. */
function partition(items: readonly unknown[], others: readonly unknown[]): { own: unknown[]; common: string[] } {
  const unmatched = others.map(textOf);
  const own: unknown[] = [];
  const common: string[] = [];
  for (const item of items) {
    const index = unmatched.indexOf(textOf(item));
    if (index === -1) {
      own.push(item);
    } else {
      common.push(...unmatched.splice(index, 1));
    }
  }
  return { own, common };
}

/** Writes `…` for the words that both texts begin with, and for those that both end with. */
function differingWords(official: string, wherry: string): readonly string[] {
  if (official.length + wherry.length <= WHOLE_TEXTS_LENGTH_MAX) {
    return [official, wherry];
  }
  const [theirs, ours] = [official, wherry].map((text) => text.split(' '));
  const shorter = Math.min(theirs.length, ours.length);
  let first = 0;
  while (first < shorter && theirs[first] === ours[first]) {
    first += 1;
  }
  let last = 0;
  while (first + last < shorter && theirs.at(-1 - last) === ours.at(-1 - last)) {
    last += 1;
  }
  return [theirs, ours].map((words) =>
    [...(first > 0 ? ['…'] : []), ...words.slice(first, words.length - last), ...(last > 0 ? ['…'] : [])].join(' '),
  );
}

function shown(value: unknown): unknown {
  if (value === undefined) {
    return ABSENT;
  }
  const text = typeof value === 'string' ? value : textOf(value);
  if (text.length <= VALUE_LENGTH_MAX) {
    return value;
  }
  return `${text.slice(0, 120).toWellFormed()}… <sha256 ${hash('sha256', text).slice(0, 12)}>`;
}

/** JSON with sorted keys. */
function textOf(value: unknown): string {
  const sorted = (record: object) => Object.fromEntries(Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1)));
  return JSON.stringify(value, (_name, item) => (isRecord(item) ? sorted(item) : item));
}

function isRecord(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
