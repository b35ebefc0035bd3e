import { readdirSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { type Context, readLabFile } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import { BadExperiment, type Drill, drillOfSeed, readDrill } from '@wherry/lab';
import type { MachineCluster } from '../machines/machine-cluster.ts';

export const RANDOM = 'random';

type Root = Pick<Context, 'root'>;

/** The path of each built-in drill by its name. The files' numbers set the order. */
function drillFiles({ root }: Root): ReadonlyMap<string, string> {
  const folder = join(root, 'packages/lab/drills');
  const files = readdirSync(folder).filter(isFileName).sort();
  return new Map(files.map((file) => [nameOf(file), join(folder, file)]));
}

const isFileName = (word: string): boolean => /\.ya?ml$/.test(word);
const nameOf = (path: string): string => basename(path).replace(/^\d+-|\.ya?ml$/g, '');

export const drillNames = (context: Root): readonly string[] => [...drillFiles(context).keys()];

/** Whether the argument of `start` means a drill, and not a challenge on hollow nodes. */
export const isDrillName = (context: Root, word: string): boolean =>
  word === RANDOM || isFileName(word) || drillFiles(context).has(word);

/** The name of a built-in drill or the absolute path of a file, for the argument of `start`. */
export function sourceOf(context: Root, word: string, seed: number): string {
  if (word === RANDOM) {
    return drillOfSeed(drillNames(context), seed) ?? word;
  }
  return isFileName(word) ? resolve(word) : word;
}

export const allDrills = (context: Root): readonly Drill[] =>
  drillNames(context).map((name) => loadDrill(context, name, 0));

/**
 * @param cluster without it, the drill's scripts lack the machines' addresses
 * @throws Failure if the file is missing or invalid
 */
export function loadDrill(context: Root, source: string, seed: number, cluster?: MachineCluster): Drill {
  const path = drillFiles(context).get(source) ?? source;
  const addressOf = cluster && ((name: string): string => cluster.machine(name).address);
  try {
    return readDrill(nameOf(path), readLabFile(path), seed, addressOf);
  } catch (cause) {
    throw cause instanceof BadExperiment ? new Failure(cause.message) : cause;
  }
}
