// What a reload needs beyond the link in the address bar: the moment on the screen, the actions that follow it, and the
// values of Secrets. It is in the tab's own storage, under the mark of the run's entries in the browser's history.
import type { Recording } from '../src/protocol/recording.ts';

const RUN_KEY = 'wherry-playground-run';
const SCREEN_KEY = 'wherry-playground-screen';

/** What changes without an action. */
export interface Screen {
  readonly untilUs: number;
  readonly prediction: number | undefined;
  readonly chapter: string | undefined;
}

export const keepRecording = (mark: number, recording: Recording): void => keep(RUN_KEY, mark, recording);

export const keepScreen = (mark: number, screen: Screen): void => keep(SCREEN_KEY, mark, screen);

/**
 * @param mark `history.state`
 * @returns undefined unless this version has kept that run
 */
export function keptRun(mark: unknown, version: string): { recording: Recording; screen: Screen } | undefined {
  const recording = read<Recording>(RUN_KEY, mark);
  const screen = read<Screen>(SCREEN_KEY, mark);
  if (recording?.version !== version || screen === undefined) return undefined;
  return { recording: { ...recording, untilUs: screen.untilUs }, screen };
}

function keep(key: string, mark: number, value: object): void {
  try {
    // If there is no room for the new value, the old one must not stay.
    sessionStorage.removeItem(key);
    sessionStorage.setItem(key, JSON.stringify({ mark, value }));
  } catch {
    // A reload then follows the link, which holds the run up to its last action.
  }
}

function read<T>(key: string, mark: unknown): T | undefined {
  try {
    const stored = JSON.parse(sessionStorage.getItem(key) ?? '{}');
    return stored.mark === mark ? stored.value : undefined;
  } catch {
    return undefined;
  }
}
