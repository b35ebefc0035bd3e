import { revealInObject, SubstitutionLimit } from '../experiments/substitution.ts';

export { splitArguments } from '../experiments/arguments.ts';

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
 * The same in all strings of an object. Unknown names stay, because objects may hold templates of other programs.
 * @throws Error if the values are too long
 */
export function substituteInObject<T extends object>(object: T, variables: Variables): T {
  const limit = new SubstitutionLimit();
  const replace = (text: string): string => revealInObject(substitute(text, variables, limit, (name) => `{{${name}}}`));
  return JSON.parse(JSON.stringify(object, (_, value) => (typeof value === 'string' ? replace(value) : value)));
}

function substitute(
  text: string,
  variables: Variables,
  limit: SubstitutionLimit,
  ofUnknown: (name: string) => string,
): string {
  return text.replace(/\{\{([a-z]+)\}\}/g, (_, name: string) => {
    const value = variables.get(name);
    if (value === undefined) return ofUnknown(name);
    const problem = limit.add(name, value);
    if (problem !== undefined) throw new Error(problem);
    return value;
  });
}
