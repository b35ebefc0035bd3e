import { pathToFileURL } from 'node:url';
import type * as simulation from '@wherry/playground/main';
import { programFile } from './programs.ts';

export type Simulation = typeof simulation;

/**
 * The simulation contains every daemon, so it has a bundle of its own: other commands neither load it, nor are rebuilt
 * when a daemon changes. Its classes are therefore not the CLI's.
 */
export async function loadSimulation(root: string): Promise<Simulation> {
  const load = Reflect.get(globalThis, Symbol.for('wherry.import')) ?? ((url: string) => import(url));
  return (await load(pathToFileURL(await programFile(root, 'simulation')).href)).default;
}
