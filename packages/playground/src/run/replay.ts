import type { NextTurn } from '@wherry/simulation';
import type { CourseFiles } from '../course/course.ts';
import { fromLink } from '../link/link.ts';
import type { Output } from '../protocol/calls.ts';
import { Run } from './run.ts';

const PORTION_US = 10e6;

export interface ReplayOptions {
  /** The one that runs. */
  readonly version: string;
  readonly nextTurn: NextTurn;
  /** Gets what the page's terminal would show. */
  readonly write: (text: string) => void;
  readonly signal: AbortSignal;
  /** The files of the course on the site to which the link leads. */
  readonly courseFiles?: CourseFiles | undefined;
}

/**
 * Plays a link to its end.
 * @returns the version that made it, and the trace
 * @throws Error for a damaged link
 */
export async function replayLink(
  link: string,
  { version, nextTurn, write, signal, courseFiles }: ReplayOptions,
): Promise<{ readonly version: string; readonly trace: string }> {
  const recording = await fromLink(link, version);
  if (recording === undefined) {
    throw new Error('This link holds no run. The button "Share" of the playground makes one.');
  }
  const show = ({ kind, text }: Output): void => {
    if (kind === 'line') {
      write(`$ ${text}\n`);
    } else {
      write(kind === 'answer' ? `${text}\n` : text);
    }
  };
  const run = await Run.start(recording, { nextTurn, write: show, courseFiles });
  do {
    signal.throwIfAborted();
    await run.advanceTo(Math.min(recording.untilUs, run.nowUs + PORTION_US));
  } while (run.nowUs < recording.untilUs);
  return { version: recording.version, trace: run.cluster.world.trace.hash };
}
