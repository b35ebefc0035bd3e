// The parameters of an experiment file, and their values in one run.
import { isObject, parseDuration, suggest } from '@wherry/formats';

type ErrorAt = (path: readonly string[], problem: string) => Error;

export type Profile = 'upstream' | 'fast';

export type ParameterValue = string | number | boolean;
/** The keys are the names of the parameters. `String(value)` is the text that was given. */
export type ParameterValues = Readonly<Record<string, ParameterValue>>;
/** Values as they are typed after `--set`, by name. */
export type GivenValues = Readonly<Record<string, string>>;

export const PARAMETER_NAME = '[A-Za-z][\\w-]{0,39}';
export const PARAMETERS_MAX = 50;

/** What a run gives to the commands of its steps. */
export const runVariables: readonly string[] = ['folder', 'etcdbump'];
/** `seed` and `verdict` are columns of a study's table. */
const reservedNames = [...runVariables, 'seed', 'verdict'];

/**
 * The defaults in the key `parameters`, each replaced by the given value if there is one.
 * @throws BadExperiment for a bad default, and for a value of a parameter that the file lacks
 */
export function chooseValues(
  declared: unknown,
  given: GivenValues,
  profile: Profile,
  errorAt: ErrorAt,
): { readonly values: ParameterValues; readonly hasOtherValues: boolean } {
  const defaults = readDefaults(declared, profile, errorAt);
  const names = Object.keys(defaults);
  const unknown = Object.keys(given).find((name) => !names.includes(name));
  if (unknown !== undefined) {
    const advice = names.length === 0 ? '; the file has no "parameters"' : suggest(unknown, names);
    throw errorAt(['parameters'], `there is no parameter ${quoted(unknown)}${advice}`);
  }

  for (const [name, text] of Object.entries(given)) {
    const problem = givenProblem(text, defaults[name] ?? '');
    if (problem !== undefined) {
      throw errorAt(['parameters', name], `"${name}" cannot be ${quoted(text)}: ${problem}`);
    }
  }

  const hasOtherValues = Object.entries(given).some(([name, text]) => !isSameValue(text, String(defaults[name])));
  return { values: withGiven(defaults, given), hasOtherValues };
}

/** A command or a manifest takes any text, so the default shows which values cannot have been meant. */
function givenProblem(text: string, standard: ParameterValue): string | undefined {
  if (typeof standard === 'boolean') {
    return typeof scalarOf(text) === 'boolean' ? undefined : 'it is true or false';
  }
  const isAmount = /^-?\d[\d.]*([a-zA-Z]{1,2}|%|([hms][\d.]+)+[hms]+)?$/.test(String(standard));
  if (isAmount && text.includes('..')) {
    return 'a range has two dots and one kind of unit, as in 1s..2m, and needs --find';
  }
  if (isAmount && !/^\S+$/.test(text)) {
    return `it is one amount without spaces, such as ${standard}`;
  }
  const isDuration = /[sh]$/.test(String(standard)) && parseDuration(String(standard)) !== undefined;
  return isDuration && typeof scalarOf(text) === 'number' && text !== '0'
    ? `it needs a unit, as in ${text}s`
    : undefined;
}

/** Two spellings of one duration, such as `300s` and `5m`, are one value. */
function isSameValue(one: string, other: string): boolean {
  const durationMs = parseDuration(one);
  return one === other || (durationMs !== undefined && durationMs === parseDuration(other));
}

/** A given value has the type of its default, if its text spells such a value. */
export function withGiven(defaults: ParameterValues, given: GivenValues): ParameterValues {
  const values = { ...defaults };
  for (const [name, text] of Object.entries(given)) {
    const scalar = scalarOf(text);
    const isLikeDefault = typeof scalar === typeof defaults[name] && String(scalar) === text;
    values[name] = isLikeDefault ? scalar : text;
  }
  return values;
}

function readDefaults(declared: unknown, profile: Profile, errorAt: ErrorAt): ParameterValues {
  if (declared === undefined) {
    return {};
  }
  if (!isObject(declared) || Object.keys(declared).length > PARAMETERS_MAX) {
    const problem = `"parameters" must be a mapping of at most ${PARAMETERS_MAX} names to their defaults, such as { outage: 10s }`;
    throw errorAt(['parameters'], problem);
  }

  const defaults: Record<string, ParameterValue> = {};
  for (const [name, written] of Object.entries(declared)) {
    const path = ['parameters', name];
    if (!new RegExp(`^${PARAMETER_NAME}$`).test(name)) {
      throw errorAt(path, `the name "${name}" must be a letter, and then up to 39 letters, digits, "-" or "_"`);
    }
    if (name === 'true' || name === 'false') {
      const words = name === 'true' ? 'y, yes and on' : 'n, no and off';
      throw errorAt(path, `YAML reads the names ${words} as ${name}: put such a name in quotes`);
    }
    if (reservedNames.includes(name)) {
      throw errorAt(path, `a parameter cannot be called "${name}", because the lab uses that name`);
    }
    const value = isByProfile(written) ? written[profile] : written;
    if (typeof value !== 'string' && typeof value !== 'number' && typeof value !== 'boolean') {
      throw errorAt(path, `the default of "${name}" must be one value: a text, a number, true or false`);
    }
    defaults[name] = value;
  }
  return defaults;
}

const isByProfile = (written: unknown): written is Record<Profile, unknown> =>
  isObject(written) && Object.keys(written).sort().join() === 'fast,upstream';

/** The number or the boolean that a text spells, or else the text. */
export function scalarOf(text: string): ParameterValue {
  if (text === 'true' || text === 'false') {
    return text === 'true';
  }
  return /^-?\d{1,15}(\.\d+)?$/.test(text) ? Number(text) : text;
}

/** For example `deadline=5s, stores=3`. A value with unusual characters is in quotes. */
export function describeValues(values: ParameterValues): string {
  return Object.entries(values)
    .map(([name, value]) => `${name}=${describeValue(value)}`)
    .join(', ');
}

/** A value as one word that is safe to print on a terminal. */
export function describeValue(value: ParameterValue): string {
  const text = String(value);
  return /^[^\s"\p{C},]+$/u.test(text) ? text : quoted(text);
}

/** Puts the text in quotes and escapes its control characters. */
export function quoted(text: string): string {
  const escaped = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return JSON.stringify(text).replace(/\p{Cc}/gu, escaped);
}
