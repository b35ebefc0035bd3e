import { isObject } from '@wherry/formats';
import type { ParameterValues } from '../experiments/parameters.ts';
import type { Manifest, RunResult, StepResult } from '../run/result.ts';
import {
  documentsIn,
  mapFields,
  placeholdersIn,
  printsSecrets,
  REDACTED,
  redactCommand,
  redactDocument,
  redactFile,
} from './redact.ts';

/** A value of this length is replaced wherever it occurs. A shorter one, such as `true`, could be any word of a record. */
const ANYWHERE_CHARACTERS_MIN = 8;
/** From this length on, a value is replaced in what a command has printed, if it is a word of its own. */
const WORD_CHARACTERS_MIN = 3;
/** The lab's code reads these fields of a record, and no Secret gets into them. */
const ownKeys = new Set(['kind', 'verdict', 'phase', 'measure', 'profile', 'failures', 'id', 'lane', 'experiment']);

interface StudyRecord {
  readonly basis?: object;
  readonly runs: readonly { readonly values: ParameterValues }[];
}

/** Learns the values of the Secrets that a run handles, and takes them out of all that it prints or saves. */
export class SecretValues {
  /** Each value in all its spellings. */
  readonly #values = new Set<string>();
  /** Of objects. A user name in a Secret is often also that of a workload, which the record must still name. */
  readonly #names = new Set<string>();
  /** The parameters that an experiment puts into Secrets. */
  readonly #parameters = new Set<string>();
  /** The values that they have had, in order. */
  readonly #parameterValues: string[] = [];

  readonly add = (value: string): void => {
    for (const name of placeholdersIn(value)) {
      this.#parameters.add(name);
    }
    if (value === REDACTED || /^\{\{[^{}]*\}\}$/.test(value)) {
      return;
    }
    for (const text of [value, decoded(value) ?? '']) {
      const lines = text.split('\n').map((line) => line.trim());
      const spellings = [text, Buffer.from(text).toString('base64'), JSON.stringify(text).slice(1, -1)];
      for (const spelling of [...spellings, ...lines.filter((line) => line.length >= ANYWHERE_CHARACTERS_MIN)]) {
        this.#values.add(spelling);
      }
    }
  };

  /** Takes manifests, or the steps of an experiment. */
  learn(document: unknown): void {
    redactDocument(document, this.add);
    this.#learnNames(document);
  }

  learnFile(text: string): void {
    redactFile(text, this.add);
    if (this.#values.size > 0) {
      this.#learnNames(documentsIn(text));
    }
  }

  /** What a command prints of Secrets may get into later steps. */
  learnOutput(command: string, output: string): void {
    if (!printsSecrets(command)) {
      return;
    }
    const [document] = documentsIn(output) ?? [];
    if (isObject(document) && 'kind' in document) {
      this.learn(document);
    } else {
      this.add(output.trim());
    }
  }

  /** A copy of a record, or of a part of one, without the values. */
  hide<T>(record: T): T {
    if (this.#values.size === 0) {
      return record;
    }
    const json = JSON.stringify(record);
    const present = [...this.#values]
      .filter((value) => value.length >= ANYWHERE_CHARACTERS_MIN && !this.#names.has(value))
      .filter((value) => json.includes(JSON.stringify(value).slice(1, -1)))
      .sort((a, b) => b.length - a.length);
    if (present.length === 0) {
      return record;
    }
    return mapTexts(record, (text) => present.reduce((rest, value) => rest.replaceAll(value, REDACTED), text));
  }

  hideInRun(result: RunResult): RunResult {
    const steps = result.steps.map((step) => this.hideInStep(step));
    // The timeline and the facts repeat the texts of the steps.
    const changed = new Map<string | undefined, string | undefined>();
    for (const [index, step] of result.steps.entries()) {
      changed.set(step.what, steps[index]?.what);
      changed.set(step.problem, steps[index]?.problem);
    }
    const replacements = [...changed].filter(([text, hidden]) => text !== hidden);
    const replace = (text: string) =>
      replacements.reduce((rest, [shown = '', hidden = '']) => rest.replaceAll(shown, () => hidden), text);
    const whole = replacements.length === 0 ? result : mapTexts(result, replace);
    const parameters = result.parameters && this.hideParameters(result.parameters);
    return this.hide({ ...whole, steps, ...(parameters && { parameters }) });
  }

  /** Its runs have hidden what only they got to see. */
  hideInStudy<T extends StudyRecord>(study: T): T {
    const hideCommand = <Part extends object>(part: Part): Part =>
      'command' in part ? { ...part, command: this.hideSettings(String(part.command)) } : part;
    const runs = study.runs.map((run) => ({ ...hideCommand(run), values: this.hideParameters(run.values) }));
    return this.hide({ ...hideCommand(study), ...(study.basis && { basis: hideCommand(study.basis) }), runs });
  }

  /** For a command, or the one-line description of a step. */
  hideInDescription(what: string): string {
    const hidden = redactCommand(what, this.add).replace(/(?<=\bsecrets\/\S+( contains |:\S+?=)).*/s, REDACTED);
    return this.hide(printsSecrets(what) ? hidden.replace(/(?<= prints ).*/s, REDACTED) : hidden);
  }

  /** Output is cut off anywhere, so that of a command which prints Secrets goes as a whole. */
  hideInStep(step: StepResult): StepResult {
    const isPrinting = printsSecrets(step.what);
    const hideField = (key: string, value: unknown): unknown => {
      if (typeof value !== 'string') {
        return value;
      }
      if (key === 'what') {
        return this.hideInDescription(value);
      }
      if (!['output', 'problem', 'ignoredProblem'].includes(key)) {
        return value;
      }
      if (!isPrinting || /Error from server|^error: /.test(value)) {
        return this.#withoutWords(value);
      }
      return key === 'output' ? REDACTED : value.replace(/(?<=: ).*/s, REDACTED);
    };
    return this.hide(mapFields(step, hideField) as unknown as StepResult);
  }

  /** @returns undefined if the text cannot be parsed, and may have values */
  hideInFile(text: string): string | undefined {
    const redacted = redactFile(text, this.add);
    return redacted && this.hide(redacted);
  }

  /** For a file from which `create secret` takes a value, or with `hasKeys` several. */
  hideInSource(text: string, hasKeys: boolean): string {
    return text.replace(hasKeys ? /(?<==).+/g : /.+/s, (value) => {
      this.add(value);
      return REDACTED;
    });
  }

  hideInManifests(manifests: readonly Manifest[]): readonly Manifest[] {
    return manifests.map(({ source, text }) => {
      const hidden = text === undefined ? undefined : this.hideInFile(text);
      return hidden === undefined ? { source } : { source, text: hidden };
    });
  }

  /** Different values get different numbers, so that a study still tells its runs apart. */
  hideParameters<T>(values: Readonly<Record<string, T>>): Readonly<Record<string, T | string>> {
    const hideOne = ([name, value]: [string, T]) => {
      if (!this.#parameters.has(name) && !(typeof value === 'string' && this.hide(value) !== value)) {
        return [name, value];
      }
      const text = String(value);
      if (!this.#parameterValues.includes(text)) {
        this.#parameterValues.push(text);
        this.add(text);
      }
      return [name, `${REDACTED}-${this.#parameterValues.indexOf(text) + 1}`];
    };
    return Object.fromEntries(Object.entries(values).map(hideOne));
  }

  /** A command line of `wherry lab run`, without what `--set` gives to such parameters. */
  hideSettings(line: string): string {
    const hideWord = (word: string) => {
      const [, flag = '', name = ''] = /^'?(--set=)?([\w-]+)=/.exec(word) ?? [];
      return this.#parameters.has(name) ? `${flag}${name}=${REDACTED}` : word;
    };
    return this.hide(line.replace(/(?:'[^']*'|\\.|[^\s'])+/g, hideWord));
  }

  #withoutWords(text: string): string {
    const isSecret = (word: string) =>
      word.length >= WORD_CHARACTERS_MIN && this.#values.has(word) && !this.#names.has(word);
    return text.replace(/[^\s"':,=]+={0,2}(?![^\s"',])|[^\s"':,=]+/g, (word) => (isSecret(word) ? REDACTED : word));
  }

  #learnNames(value: unknown): void {
    if (Array.isArray(value) || (isObject(value) && !isObject(value['metadata']))) {
      for (const item of Object.values(value)) {
        this.#learnNames(item);
      }
    } else if (isObject(value) && isObject(value['metadata'])) {
      this.#names.add(String(value['metadata']['name']));
      this.#names.add(String(value['metadata']['namespace']));
    }
  }
}

/** The keys count too, because the facts of a run are listed by its steps. */
function mapTexts<T>(record: T, change: (text: string) => string): T {
  const walk = (value: unknown): unknown => {
    if (typeof value === 'string') {
      return change(value);
    }
    if (Array.isArray(value)) {
      return value.map(walk);
    }
    if (!isObject(value)) {
      return value;
    }
    const walkField = ([key, field]: [string, unknown]) => [
      key.includes(' ') ? change(key) : key,
      ownKeys.has(key) && typeof field === 'string' ? field : walk(field),
    ];
    return Object.fromEntries(Object.entries(value).map(walkField));
  };
  return walk(record) as T;
}

/** @returns undefined unless the value is the base64 of a text */
function decoded(value: string): string | undefined {
  const text = Buffer.from(value, 'base64').toString();
  return Buffer.from(text).toString('base64') === value.replace(/\s/g, '') ? text : undefined;
}
