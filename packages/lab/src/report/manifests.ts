// The manifests that an experiment applies, for its record.
import { toYaml } from '@wherry/client';
import { isObject } from '@wherry/formats';
import { allSteps, type Step } from '../experiments/experiment.ts';
import { documentsIn, redactFile } from '../experiments/redact.ts';
import { describeStep } from '../run/describe.ts';
import type { Manifest } from '../run/result.ts';
import { splitArguments, substituteInObject } from '../steps/command-line.ts';

const RECORDED_CHARACTERS_MAX = 4 << 20;
const applyingCommands = ['apply', 'create', 'replace'];

/** The files, folders and URLs that the commands of these steps apply. A path that a step saves is not known yet. */
export function manifestPaths(steps: readonly Step[]): readonly string[] {
  const commands = allSteps(steps).flatMap((step) => (step.kind === 'run' ? [step.command] : []));
  const loaded = allSteps(steps).flatMap((step) => (step.kind === 'load' ? step.path.split(',') : []));
  const paths = [...commands.map(splitArguments).flatMap(pathsIn), ...loaded];
  return [...new Set(paths)].filter((path) => path !== '-' && !/\{\{[a-z]+\}\}/.test(path));
}

function pathsIn(words: readonly string[]): readonly string[] {
  if (!words.some((word) => applyingCommands.includes(word))) {
    return [];
  }
  return words.flatMap((word, index) => {
    const found = /^(?:-[fk]=?|--(?:filename|kustomize)(?:=|$))(.*)$/s.exec(word);
    const value = found === null ? undefined : found[1] || words[index + 1];
    return value?.split(',') ?? [];
  });
}

/**
 * What a record has of an experiment's file and its manifests.
 * @param secretParameters an `apply` step may have put their values anywhere. The file has its objects without them
 */
export function recordedInputs(
  inputs: { readonly file: string; readonly manifests: readonly Manifest[] },
  secretParameters: readonly string[] = [],
): { readonly file: string; readonly manifests: readonly Manifest[] } {
  const manifests = inputs.manifests.map(({ source, text }) => {
    const isLeftOut = text === undefined || (secretParameters.length > 0 && source.startsWith('apply '));
    const recorded = isLeftOut || !isManifest(source, text) ? undefined : redactFile(text);
    return recorded === undefined ? { source } : { source, text: recorded };
  });
  return { file: redactFile(inputs.file) ?? '', manifests };
}

/** A folder can also have the values of a chart, or a file from which a kustomization makes a Secret. */
function isManifest(source: string, text: string): boolean {
  const isApiObject = (document: unknown) => isObject(document) && 'apiVersion' in document && 'kind' in document;
  return /\bkustomization\.ya?ml$/.test(source) || documentsIn(text)?.every(isApiObject) === true;
}

/** Collects different manifests. Beyond a limit, only their sources are kept. */
export class ManifestRecord {
  readonly manifests: Manifest[] = [];
  readonly #seen = new Set<string>();
  #characters = 0;

  add(source: string, text: string | undefined): void {
    if (this.#seen.has(`${source}\n${text}`)) {
      return;
    }
    if (text !== undefined && this.#characters + text.length <= RECORDED_CHARACTERS_MAX) {
      this.#characters += text.length;
      this.#seen.add(`${source}\n${text}`);
      this.manifests.push({ source, text });
    } else if (!this.#seen.has(source)) {
      this.#seen.add(source);
      this.manifests.push({ source });
    }
  }

  /** Adds the objects of the `apply` steps. What a step saves for them stays `{{name}}`. */
  addObjects(steps: readonly Step[]): void {
    for (const step of allSteps(steps)) {
      if (step.kind === 'apply') {
        this.add(describeStep(step), this.#textOf(step.objects));
      }
    }
  }

  /** @returns undefined as soon as the text is too long, because padded objects can have a gigabyte */
  #textOf(objects: readonly object[]): string | undefined {
    const documents: string[] = [];
    let characters = 0;
    for (const object of objects) {
      characters += JSON.stringify(object).length;
      if (characters > RECORDED_CHARACTERS_MAX) {
        return undefined;
      }
      documents.push(toYaml(substituteInObject(object, new Map())));
    }
    return documents.join('---\n');
  }
}
