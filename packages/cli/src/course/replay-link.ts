import type { Context } from '@wherry/clusters/home';
import { messageOf } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { escapeControls } from '@wherry/kubectl/lazy';
import { releaseVersion, versionWithCommit } from '../bundles/release-version.ts';
import { loadPlayground, readCourse } from './read-course.ts';

/**
 * Implements `wherry playground --replay`.
 * @param folder the course, for a link to a teacher's site
 */
export async function replayLink(context: Context, link: string, folder: string | undefined): Promise<void> {
  const { root, clock, terminal, signal } = context;
  const playground = await loadPlayground(context);
  const courseFiles = folder === undefined ? undefined : (await readCourse(context, folder)).files;
  const version = versionWithCommit(releaseVersion(root));
  const nextTurn = (fn: () => void) => clock.setTimer(0, fn);
  // The link may be anybody's.
  const write = (text: string): void => {
    void terminal.write(escapeControls(text));
  };
  const run = await playground
    .replayLink(link, { version, nextTurn, write, signal, courseFiles })
    .catch((error: unknown) => {
      throw new Failure(escapeControls(messageOf(error)));
    });
  if (run.version !== version) {
    terminal.err(`This link is from Wherry ${run.version}. In ${version} its run may differ.`);
  }
  terminal.out(`Trace: ${run.trace}`);
}
