// The names that controllers generate differ in each run, so a saved experiment looks them up.
import type { ApiObject } from '@wherry/api';
import type { ObjectRecord } from '@wherry/console';

export type Step = Readonly<Record<string, unknown>>;

/** A step that only waits for what was true in the playground's run is patient: another run may be slower. */
export const PATIENCE = '5m';

/** Gives each generated name a variable, and makes the steps that fill it with the name of a like object. */
export class GeneratedNames {
  /** The keys are those of the objects. */
  readonly #variables = new Map<string, string>();

  /**
   * @param words arguments of a command, or targets of a fault
   * @param objects those that existed then
   * @returns `variables` by the names in the words
   */
  lookUp(
    words: readonly string[],
    objects: readonly ObjectRecord[],
  ): { readonly steps: readonly Step[]; readonly variables: ReadonlyMap<string, string> } {
    const names = new Set(words.flatMap((word) => word.split(/[/,=]/)));
    const named = objects.filter((record) => names.has(record.item.name) && patternOf(record) !== undefined);
    const steps = named.flatMap((record) => this.#stepsFor(record, objects));
    return { steps, variables: new Map(named.map((record) => [record.item.name, this.#variableOf(record)])) };
  }

  #stepsFor(record: ObjectRecord, objects: readonly ObjectRecord[]): readonly Step[] {
    const { key, namespace, status } = record.item;
    const pattern = patternOf(record);
    // Two pods stay two, also when different commands name them.
    const others = objects
      .filter(({ item }) => item.key !== key && this.#variables.has(item.key) && item.status === status)
      .filter((other) => other.item.namespace === namespace && patternOf(other) === pattern)
      .map((other) => `(?!{{${this.#variableOf(other)}}} )`);
    const isRunning = status === 'Running';
    const state = status === 'Terminating' ? '' : '(?!.*Terminating)';
    const run = `get ${record.resource.resource}${namespace === '' ? '' : ` -n ${namespace}`}`;
    const matches = `\\n${others.join('')}(${pattern}) ${isRunning ? '.*Running' : state}`;
    return lookUpSteps(run, matches, this.#variableOf(record));
  }

  #variableOf({ item }: ObjectRecord): string {
    const variable = this.#variables.get(item.key) ?? variableName(item.kind, this.#variables.size);
    this.#variables.set(item.key, variable);
    return variable;
  }
}

/** Waits until a command's output matches, and saves the first group. */
export const lookUpSteps = (run: string, matches: string, saveAs: string): readonly Step[] => [
  { until: { run, matches }, within: PATIENCE },
  { run, matches, saveAs },
];

/** A variable's name has only letters: `poda`, `podb`. */
export function variableName(kind: string, index: number): string {
  const letters = [...index.toString(26)].map((digit) => String.fromCharCode(97 + Number.parseInt(digit, 26)));
  return `${kind.toLowerCase().replace(/[^a-z]/g, '')}${letters.join('')}`;
}

/** A regular expression for its name in any run; undefined if the name is always the same, as in a StatefulSet. */
export function patternOf({ item: { name }, json }: ObjectRecord): string | undefined {
  const { generateName, labels = {} } = (JSON.parse(json) as ApiObject).metadata ?? {};
  const hash = labels['pod-template-hash'];
  const literal = name.replaceAll('.', '\\.');
  const hasSuffix = generateName !== undefined && name.length >= Math.min(63, generateName.length + 5);
  const pattern = (hasSuffix ? `${literal.slice(0, -5)}\\w{5}` : literal)
    .replace(`-${hash}`, '-\\w+')
    .replace(/^pvc-[\da-f-]{36}$/, 'pvc-\\S+')
    // The Job of a CronJob has its time in its name.
    .replace(/-\d{8}(?=-|$)/, '-\\d+');
  return pattern === literal ? undefined : pattern;
}

/** Replaces the names, and quotes the word as a step's `run` reads it. */
export function asArgument(word: string, variables: ReadonlyMap<string, string>): string {
  // Braces that the user has typed must not be taken for a variable.
  const quoted = word.replaceAll("'", `'"'"'`).replace(/\{(?=\{)/g, "{''");
  const filled = withVariables(quoted, variables);
  return /^[^\s"']+$/.test(quoted) ? filled : `'${filled}'`;
}

export function withVariables(word: string, variables: ReadonlyMap<string, string>): string {
  return word.replace(/[^/,=]+/g, (name) => (variables.has(name) ? `{{${variables.get(name)}}}` : name));
}
