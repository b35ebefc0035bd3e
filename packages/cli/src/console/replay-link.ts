import { messageOf } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { escapeControls } from '@wherry/kubectl/lazy';
import { releaseVersion, versionWithCommit } from '../bundles/release-version.ts';
import { loadSimulation } from '../bundles/simulation.ts';
import type { Context } from '../context/context.ts';

/** `wherry playground --replay`. */
export async function replayLink({ root, clock, terminal, signal }: Context, link: string): Promise<void> {
  const playground = await (await loadSimulation(root)).loadPlayground();
  const version = versionWithCommit(releaseVersion(root));
  const nextTurn = (fn: () => void) => clock.setTimer(0, fn);
  // The link may be anybody's.
  const write = (text: string): void => {
    void terminal.write(escapeControls(text));
  };
  const run = await playground.replayLink(link, { version, nextTurn, write, signal }).catch((error: unknown) => {
    throw new Failure(escapeControls(messageOf(error)));
  });
  if (run.version !== version)
    terminal.err(`This link is from Wherry ${run.version}. In ${version} its run may differ.`);
  terminal.out(`Trace: ${run.trace}`);
}
