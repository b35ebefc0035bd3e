// The paths in the steps of a file. They are relative to that file, so its reader replaces each by where it leads.
import { isObject, messageOf } from '@wherry/formats';
import { mapArguments, splitArguments } from './arguments.ts';
import type { GivenValues } from './parameters.ts';
import type { RawStep } from './parse-steps.ts';
import type { ErrorAt, Path } from './read-file.ts';

/**
 * Gives the path by which a step finds what its file calls `path`. That may also be a URL.
 * @throws Error if the file may not name it
 */
export type Locate = (path: string) => string;

/** The values of these flags are lists. */
const LIST_FLAGS = ['-f', '-Rf', '--filename', '--from-file', '--from-env-file'];
const PATH_FLAGS = [
  ...LIST_FLAGS,
  '-k',
  '--kustomize',
  '--patch-file',
  '--cert',
  '--key',
  '--cacert',
  '--kubeconfig',
  '--file',
  '--keys-file',
  '--data-dir',
  '--out',
];
const FLAG_WITH_VALUE = /^(--[a-z-]+=|-[fk]=?)(.+)$/s;

/**
 * @param path where the list is in its file
 * @throws BadExperiment
 */
export function locateSteps(
  steps: readonly RawStep[],
  path: Path,
  errorAt: ErrorAt,
  locate: Locate,
): readonly RawStep[] {
  // Standard input is no file, and what begins with a variable gets its place while the steps run.
  const locateFile: Locate = (each) => (/^(-?$|\{\{)/.test(each) ? each : locate(each));
  const locateStep = (step: RawStep, at: Path): RawStep => {
    if (step.parallel !== undefined) {
      const parallel = step.parallel.map((branch, index) =>
        Array.isArray(branch)
          ? branch.map((each, position) => locateStep(each, [...at, 'parallel', index, position]))
          : locateStep(branch, [...at, 'parallel', index]),
      );
      return { ...step, parallel };
    }
    try {
      return mapPaths(step, locateFile);
    } catch (error) {
      throw errorAt(at, messageOf(error));
    }
  };
  return steps.map((step, index) => locateStep(step, [...path, index]));
}

/**
 * The given values with which a path begins. They were typed on a command line, so they are not relative to the file.
 * @param steps as the file has them, before they are checked and their parameters have values
 */
export function givenPaths(steps: unknown, given: GivenValues): readonly string[] {
  const paths: string[] = [];
  const note: Locate = (path) => {
    const [, name] = /^\{\{([\w-]+)\}\}(\/|$)/.exec(path) ?? [];
    const value = Object.entries(given).find(([key]) => key === name)?.[1];
    paths.push(...(value?.split(',') ?? []));
    return path;
  };
  const visit = (value: unknown, key: string): void => {
    if (Array.isArray(value)) {
      for (const item of value) {
        visit(item, key);
      }
    } else if (isObject(value) && key !== 'apply') {
      for (const [name, item] of Object.entries(value)) {
        visit(item, name);
      }
    } else if (typeof value === 'string' && (key === 'load' || key === 'run')) {
      mapPaths({ [key]: value.replace(/\{\{ *([\w-]+) *\}\}/g, '{{$1}}') }, note);
    }
  };
  visit(steps, 'steps');
  return paths;
}

function mapPaths(step: RawStep, locate: Locate): RawStep {
  const { load, run, until, assert } = step;
  if (load !== undefined) {
    return { ...step, load: mapList(load, locate) };
  }
  if (run !== undefined) {
    return { ...step, run: mapCommand(run, locate) };
  }
  if (until !== undefined && 'run' in until) {
    return { ...step, until: { ...until, run: mapCommand(until.run, locate) } };
  }
  if (assert !== undefined && 'run' in assert) {
    return { ...step, assert: { ...assert, run: mapCommand(assert.run, locate) } };
  }
  return step;
}

function mapList(paths: string, locate: Locate): string {
  const located = paths.split(',').map(locate);
  const split = located.find((path) => path.includes(','));
  if (split !== undefined) {
    throw new Error(
      `"${split}" would be read as two paths: rename the folder with the comma, or run this from within it`,
    );
  }
  return located.join(',');
}

function mapCommand(command: string, locate: Locate): string {
  const words = splitArguments(command);
  // What follows is a container's command.
  const end = words.includes('--') ? words.indexOf('--') : words.length;
  const operands = pathOperands(words);
  // The -f of `logs` means "follow".
  const isLogs = words.slice(0, 3).includes('logs');
  const takesPath = (flag: string): boolean => PATH_FLAGS.includes(flag) && !(isLogs && flag === '-f');
  const mapValue = (flag: string, value: string): string => {
    if (flag === '--from-file') {
      return mapList(value, (source) => source.replace(/[^=]*$/, locate));
    }
    return LIST_FLAGS.includes(flag) ? mapList(value, locate) : locate(value);
  };
  return mapArguments(command, (word, index) => {
    if (index >= end) {
      return word;
    }
    if (operands.includes(index)) {
      return locate(word);
    }
    const before = words[index - 1] ?? '';
    if (takesPath(before)) {
      return mapValue(before, word);
    }
    const [, start = '', value = ''] = FLAG_WITH_VALUE.exec(word) ?? [];
    const flag = start.replace(/=$/, '');
    return takesPath(flag) ? start + mapValue(flag, value) : word;
  });
}

/** The indexes of the words that are paths without a flag before them. */
function pathOperands(words: readonly string[]): readonly number[] {
  const isOperand = (index: number): boolean =>
    !words[index]?.startsWith('-') && !/^-[^=]*$/.test(words[index - 1] ?? '');
  const operands = [...words.keys()].filter(isOperand);
  const command = operands.map((index) => words[index]).join(' ');
  if (command.startsWith('store snapshot ')) {
    return operands.slice(3, 4);
  }
  if (command.startsWith('image import ')) {
    return operands.slice(2, 3);
  }
  if (command.startsWith('cp ')) {
    return operands.slice(1).filter((index) => !words[index]?.includes(':'));
  }
  return [];
}
