import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import { didYouMean } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import {
  asOwnService,
  BadExperiment,
  describeValues,
  type Experiment,
  type GivenValues,
  type Locate,
  readExperiment,
} from '@wherry/lab';
import type { Profile } from '@wherry/presets';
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
  return builtInFiles(context).map((path) => experimentOf(builtInFile(context, path)));
}

export const isExperimentFile = (name: string): boolean => EXTENSION.test(name);

/** The text of an experiment, before its parameters have values. */
export interface ExperimentFile {
  /** The file name without its extension. */
  readonly name: string;
  readonly text: string;
  /** The folder to which the file's paths are relative. It is absent for a built-in experiment. */
  readonly folder?: string;
  /** Set for the built-in `own-service`, whose runs are chosen by code. */
  readonly isOwnService?: true;
}

/** Returns a function that resolves the paths named by a file in `folder`. */
export const relativeTo =
  (folder: string): Locate =>
  (path) =>
    folder === '.' || isAbsolute(path) || /^https?:\/\//.test(path) ? path : join(folder, path);

/** @param name a built-in experiment, or a file path */
export function findExperimentFile(context: Checkout, name: string): ExperimentFile {
  if (isExperimentFile(name)) {
    const path = resolve(name);
    if (!existsSync(path)) {
      throw new Failure(`There is no file ${path}`);
    }
    return { name: nameOf(path), text: readLabFile(path), folder: dirname(name) };
  }
  const all = builtInFiles(context);
  const found = all.find((path) => nameOf(path) === name);
  if (found !== undefined) {
    return builtInFile(context, found);
  }
  const listed = ': "wherry lab list" lists them. The name of a file must end in .yaml, .yml or .json';
  throw new Failure(`There is no experiment "${name}"${didYouMean(name, all.map(nameOf)) ?? listed}`);
}

/** A default that names one of Wherry's examples must work in any folder. */
function builtInFile({ root }: Checkout, path: string): ExperimentFile {
  const text = readLabFile(path).replace(/(?<=: )examples\/\S+\.yaml/g, (example) =>
    JSON.stringify(join(root, example)),
  );
  const name = nameOf(path);
  return { name, text, ...(name === 'own-service' && { isOwnService: true }) };
}

/**
 * An experiment with the defaults of its parameters.
 * @param name a built-in experiment, or a file path
 * @param isSized whether its cluster will be made as the file says
 */
export function findExperiment(context: Checkout, name: string, isSized = false): Experiment {
  return experimentOf(findExperimentFile(context, name), isSized);
}

/** A file's name may have characters that a cluster's may not. */
export function clusterNameFor(experiment: string): string {
  const plain = experiment.toLowerCase().replace(/[^a-z\d-]+/g, '-');
  return `lab-${plain}`.slice(0, 30).replace(/-+$/, '');
}

/** @throws Failure for a mistake in the file, or a value that does not fit its place */
export function experimentOf(
  { name, text, folder = '.', isOwnService }: ExperimentFile,
  isSized = false,
  given: GivenValues = {},
  profile: Profile = 'upstream',
): Experiment {
  try {
    const experiment = readExperiment(name, text, isSized, given, profile, relativeTo(folder));
    return isOwnService ? asOwnService(experiment, given) : experiment;
  } catch (error) {
    if (!(error instanceof BadExperiment)) {
      throw error;
    }
    const values = Object.keys(given).length === 0 ? '' : ` (with ${describeValues(given)})`;
    throw new Failure(`${error.message}${values}`);
  }
}
