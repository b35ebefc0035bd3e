import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { decodeText } from '@wherry/client';
import { Failure } from '@wherry/kubectl/failure';
import { BadExperiment, type Experiment, readExperiment } from '@wherry/lab';
import type { Context } from '../context/context.ts';

type Checkout = Pick<Context, 'root'>;

const EXTENSION = '.yaml';
/** The numeric prefix of a file name, which sets the suggested order. */
const NUMBER = /^\d+-/;

const experimentsFolder = (context: Checkout): string => join(context.root, 'packages/lab/experiments');

const nameOf = (path: string): string =>
  basename(path)
    .replace(/\.ya?ml$/, '')
    .replace(NUMBER, '');

function builtInFiles(context: Checkout): readonly string[] {
  const folder = experimentsFolder(context);
  return readdirSync(folder)
    .filter((file) => file.endsWith(EXTENSION))
    .sort()
    .map((file) => join(folder, file));
}

/** The built-in experiments, in order. */
export function allExperiments(context: Checkout): readonly Experiment[] {
  return builtInFiles(context).map((path) => readExperimentFile(path));
}

export const isExperimentFile = (name: string): boolean => name.endsWith(EXTENSION) || name.endsWith('.yml');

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
  throw new Failure(`There is no experiment "${name}": there are ${all.map(nameOf).join(', ')}`);
}

function readExperimentFile(path: string, isSized = false): Experiment {
  try {
    return readExperiment(nameOf(path), decodeText(readFileSync(path)), isSized);
  } catch (error) {
    throw error instanceof BadExperiment ? new Failure(error.message, { cause: error }) : error;
  }
}
