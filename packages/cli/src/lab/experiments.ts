import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { decodeText } from '@wherry/client';
import { Failure } from '@wherry/kubectl/failure';
import { BadExperiment, type Experiment, readExperiment } from '@wherry/lab';
import type { Context } from '../context.ts';

const ENDING = '.yaml';
/** Files are numbered, so that a listing has the order in which they are best done. */
const NUMBER = /^\d+-/;

const folderOf = (context: Context): string => join(context.root, 'packages/lab/experiments');

/** Those that come with Wherry, in their order. */
export function allExperiments(context: Context): readonly Experiment[] {
  const folder = folderOf(context);
  return readdirSync(folder)
    .filter((file) => file.endsWith(ENDING))
    .sort()
    .map((file) => read(join(folder, file)));
}

export const isExperimentFile = (name: string): boolean => name.endsWith(ENDING) || name.endsWith('.yml');

/** @param name of an experiment, or the path of a file */
export function findExperiment(context: Context, name: string): Experiment {
  if (isExperimentFile(name)) {
    const path = resolve(name);
    if (!existsSync(path)) throw new Failure(`There is no file ${path}`);
    return read(path);
  }
  const all = allExperiments(context);
  const found = all.find((experiment) => experiment.name === name);
  if (found !== undefined) return found;
  throw new Failure(`There is no experiment "${name}": there are ${all.map((each) => each.name).join(', ')}`);
}

function read(path: string): Experiment {
  const name = basename(path)
    .replace(/\.ya?ml$/, '')
    .replace(NUMBER, '');
  try {
    return readExperiment(name, decodeText(readFileSync(path)));
  } catch (error) {
    throw error instanceof BadExperiment ? new Failure(error.message, { cause: error }) : error;
  }
}
