import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Context } from '@wherry/clusters/home';
import { messageOf } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { escapeControls } from '@wherry/kubectl/lazy';
import { isCheckout, SITE_FOLDER } from '../bundles/programs.ts';
import { loadSimulation, type Simulation } from '../bundles/simulation.ts';

export type Playground = Awaited<ReturnType<Simulation['loadPlayground']>>;
export type Course = ReturnType<Playground['readCourse']>;
type Folder = ReturnType<Playground['diskFolder']>;

export const loadPlayground = async ({ root }: Pick<Context, 'root'>): Promise<Playground> =>
  (await loadSimulation(root)).loadPlayground();

/** @throws Failure for the first mistake, with its file and line */
export async function readCourse(context: Pick<Context, 'root'>, path: string): Promise<Course> {
  return withFolder(context, path, (playground, folder) => playground.readCourse(folder));
}

/** @throws Failure if there is no such folder, or `read` finds a mistake in it */
export async function withFolder<T>(
  context: Pick<Context, 'root'>,
  path: string,
  read: (playground: Playground, folder: Folder) => T,
): Promise<T> {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found === undefined) {
    throw new Failure(`There is no folder ${path}`);
  }
  if (!found.isDirectory()) {
    throw new Failure(`${path} is a file: name the folder of the course`);
  }
  const { root } = context;
  const playground = await loadPlayground(context);
  // A release has the sources only as pages of its site.
  const isInManual = (page: string): boolean =>
    existsSync(isCheckout(root) ? join(root, page) : join(root, SITE_FOLDER, playground.siteFileOf(page)));
  try {
    return read(playground, playground.diskFolder(path, isInManual));
  } catch (error) {
    // The course may be anybody's.
    throw new Failure(escapeControls(`Cannot read the course in ${path}: ${messageOf(error)}`));
  }
}
