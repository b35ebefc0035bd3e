import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import type { Context } from '@wherry/clusters/home';
import { sha256 } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { isCheckout, SITE_FOLDER } from '../bundles/programs.ts';
import { ensureSite } from '../bundles/site.ts';
import { type Course, loadPlayground } from './read-course.ts';

/** The playground and the manual. A checkout builds them first. */
export async function siteFolder(context: Context): Promise<string> {
  const { root, terminal } = context;
  const folder = isCheckout(root) ? await ensureSite(context, (line) => terminal.err(line)) : join(root, SITE_FOLDER);
  if (!existsSync(folder)) {
    throw new Failure('Images have no playground. Run this command from the npm package, or from a checkout');
  }
  return folder;
}

/**
 * The site's index.html with a course in it.
 * @param folder that of the course, if other courses may be served at the same address
 */
export async function coursePage(context: Context, site: string, course: Course, folder?: string): Promise<string> {
  const { pageWithCourse } = await loadPlayground(context);
  const id = folder === undefined ? 'site' : `folder-${sha256(resolve(folder)).toString('hex')}`;
  return pageWithCourse(await readFile(join(site, 'index.html'), 'utf8'), { ...course, id });
}
