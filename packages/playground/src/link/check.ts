import type { Action, Scene } from '../protocol/recording.ts';
import type { StoredRecording } from './migrate.ts';

export const ACTIONS_MAX = 10_000;
/** A replay takes real time too. */
const LINK_US_MAX = 24 * 3_600e6;

type Fields = Readonly<Record<string, unknown>>;

const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const isText = (value: unknown): value is string => typeof value === 'string';
const isTexts = (value: unknown): boolean => isFields(value) && Object.values(value).every(isText);
const isName = (value: unknown): boolean => isText(value) && /^[\w.+-]{1,100}$/.test(value);
const isWhole = (value: unknown, least: number, most: number): value is number =>
  Number.isInteger(value) && (value as number) >= least && (value as number) <= most;

const scenes: Readonly<Record<Scene['kind'], (scene: Fields) => boolean>> = {
  application: () => true,
  experiment: ({ name, text, files = {}, asLesson = true }) =>
    (text === undefined ? isName(name) : isText(name) && isText(text)) && isTexts(files) && asLesson === true,
  challenge: ({ name }) => isName(name),
  course: ({ file, files = {} }) => isText(file) && isTexts(files),
};

/** The cluster checks the names. */
function isMode(mode: unknown): boolean {
  if (!isFields(mode)) {
    return false;
  }
  const { failures = 'upstream', mitigation = [], defaultFailures = 'mitigated' } = mode;
  if (defaultFailures !== 'mitigated') {
    return false;
  }
  return (failures === 'upstream' || failures === 'mitigated') && Array.isArray(mitigation) && mitigation.every(isName);
}

/** The console checks its own bodies. */
const actions: Readonly<Record<Action['kind'], (action: Fields) => boolean>> = {
  console: ({ path, body }) => isName(path) && isFields(body),
  command: ({ line, files = {} }) => isText(line) && isTexts(files),
  answer: ({ text = '' }) => isText(text),
  interrupt: () => true,
  drop: ({ message }) => isWhole(message, 1, Number.MAX_SAFE_INTEGER),
  experiment: () => true,
  check: () => true,
};

const isOneOf = (kinds: Readonly<Record<string, (value: Fields) => boolean>>, value: unknown): boolean =>
  isFields(value) && Object.entries(kinds).some(([kind, isValid]) => value['kind'] === kind && isValid(value));

/**
 * @param refusal the first half of the error's message
 * @throws Error unless the value is a recording within the limits
 */
export function checkRecording(value: object, refusal: string): StoredRecording {
  const problem = problemOf(value as Fields);
  if (problem !== undefined) {
    throw new Error(`${refusal}: ${problem}.`);
  }
  return value as StoredRecording;
}

function problemOf({ version, seed, scene, mode = {}, actions: list, untilUs }: Fields): string | undefined {
  if (!isName(version)) {
    return 'it names no version';
  }
  if (!isWhole(seed, 0, 2 ** 32 - 1)) {
    return 'its seed must be a whole number below 2³²';
  }
  if (!isOneOf(scenes, scene)) {
    return 'this version does not know its scene';
  }
  if (!isMode(mode)) {
    return 'its failures must be upstream or mitigated, and its mitigations names';
  }
  if (!isWhole(untilUs, 0, LINK_US_MAX)) {
    return 'a link holds at most 24 hours of virtual time';
  }
  if (!Array.isArray(list) || list.length > ACTIONS_MAX) {
    return 'a link holds a list of at most 10,000 actions';
  }
  let lastUs = 0;
  for (const [index, entry] of list.entries()) {
    const [atUs, action] = Array.isArray(entry) ? entry : [];
    if (!isOneOf(actions, action)) {
      return `this version does not know its action ${index + 1}`;
    }
    if (!isWhole(atUs, lastUs, untilUs)) {
      return `its action ${index + 1} is out of order`;
    }
    lastUs = atUs;
  }
  return undefined;
}
