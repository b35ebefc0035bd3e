import { existsSync, readdirSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { Failure } from '@wherry/kubectl/failure';
import { BadExperiment, type Experiment, readExperiment } from '@wherry/lab';
import type { Context } from '../context/context.ts';
import { readLabFile } from '../host/lab-file.ts';

type Checkout = Pick<Context, 'root'>;

const EXTENSION = /\.(ya?ml|json)$/i;
/** The numeric prefix of a file name, which sets the suggested order. */
const NUMBER = /^\d+-/;

const experimentsFolder = (context: Checkout): string => join(context.root, 'packages/lab/experiments');

const nameOf = (path: string): string => basename(path).replace(EXTENSION, '').replace(NUMBER, '');

function builtInFiles(context: Checkout): readonly string[] {
  const folder = experimentsFolder(context);
  return readdirSync(folder)
    .filter((file) => EXTENSION.test(file))
    .sort()
    .map((file) => join(folder, file));
}

/** The built-in experiments, in order. */
export function allExperiments(context: Checkout): readonly Experiment[] {
  return builtInFiles(context).map((path) => readExperimentFile(path));
}

export const isExperimentFile = (name: string): boolean => EXTENSION.test(name);

/**
 * @param name a built-in experiment, or a file path
 * @param isSized whether its cluster will be made as the file says
 */
export function findExperiment(context: Context, name: string, isSized = false): Experiment {
  if (isExperimentFile(name)) {
    const path = resolve(name);
    if (!existsSync(path)) throw new Failure(`There is no file ${path}`);
    return readExperimentFile(path, isSized);
  }
  const all = builtInFiles(context);
  const found = all.find((path) => nameOf(path) === name);
  if (found !== undefined) return readExperimentFile(found);
  throw new Failure(
    `There is no experiment "${name}": there are ${all.map(nameOf).join(', ')}. The name of a file must end in .yaml, .yml or .json`,
  );
}

/** A file's name may have characters that a cluster's may not. */
export function clusterNameFor(experiment: string): string {
  const plain = experiment.toLowerCase().replace(/[^a-z\d-]+/g, '-');
  return `lab-${plain}`.slice(0, 30).replace(/-+$/, '');
}

function readExperimentFile(path: string, isSized = false): Experiment {
  try {
    return readExperiment(nameOf(path), readLabFile(path), isSized);
  } catch (error) {
    throw error instanceof BadExperiment ? new Failure(error.message, { cause: error }) : error;
  }
}
