import { isObject } from '@wherry/formats';
import { splitArguments } from '../experiments/arguments.ts';
import type { Step } from '../experiments/experiment.ts';
import { mapSavedFields } from '../experiments/saved-fields.ts';
import { asLiteralPattern, revealInObject, SubstitutionLimit } from '../experiments/substitution.ts';
import { isFaultName, needOfFault } from '../faults/request.ts';
import type { Need } from '../members/capabilities.ts';

export { splitArguments };

type Variables = ReadonlyMap<string, string>;

/**
 * Replaces each `{{name}}` with the output saved under that name.
 * @throws Error for an unknown name, or if the values are too long
 */
export function substituteVariables(text: string, variables: Variables): string {
  return substitute(text, variables, new SubstitutionLimit(), (name) => {
    throw new Error(`nothing is saved as "${name}"`);
  });
}

/**
 * The step with the saved values in its fields. A regular expression looks for exactly their text.
 * @throws Error for an unknown name, or if the values are too long
 */
export function withSavedValues(step: Step, variables: Variables): Step {
  const literal = () => new Map([...variables].map(([name, value]) => [name, asLiteralPattern(value)]));
  return mapSavedFields(step, {
    text: (text) => substituteVariables(text, variables),
    pattern: (pattern) => substituteVariables(pattern, literal()),
    object: (object) => substituteInObject(object, variables),
  });
}

/**
 * Replaces the saved values in all keys and strings of an object. Unknown names stay, because objects may hold templates of other programs.
 * @throws Error if the values are too long
 */
export function substituteInObject<T extends object>(object: T, variables: Variables): T {
  const limit = new SubstitutionLimit();
  const replace = (text: string): string => revealInObject(substitute(text, variables, limit, (name) => `{{${name}}}`));
  const replaceIn = (_: string, value: unknown): unknown => {
    if (isObject(value)) {
      return Object.fromEntries(Object.entries(value).map(([key, item]) => [replace(key), item]));
    }
    return typeof value === 'string' ? replace(value) : value;
  };
  return JSON.parse(JSON.stringify(object, replaceIn));
}

function substitute(
  text: string,
  variables: Variables,
  limit: SubstitutionLimit,
  ofUnknown: (name: string) => string,
): string {
  return text.replace(/\{\{([a-z]+)\}\}/g, (_, name: string) => {
    const value = variables.get(name);
    if (value === undefined) {
      return ofUnknown(name);
    }
    const problem = limit.add(name, value);
    if (problem !== undefined) {
      throw new Error(problem);
    }
    return value;
  });
}

/** The command itself, and for `fault add` what its fault needs. */
export function needsOfCommand(line: string): readonly Need[] {
  const words = splitArguments(line);
  const [command = '', verb, kind = '', ...targets] = words;
  const flags = words.filter((word) => word.startsWith('--'));
  const addsFault = command === 'fault' && verb === 'add' && isFaultName(kind);
  return addsFault ? [{ command }, needOfFault({ kind, targets })] : [{ command, verb: verb?.split('=')[0], flags }];
}
