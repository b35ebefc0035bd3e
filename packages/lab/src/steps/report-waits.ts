import type { Clock, Timer } from '@wherry/daemon';

const FIRST_MS = 10_000;
const EVERY_MS = 30_000;

export interface WaitOptions {
  readonly clock: Clock;
  /** Called now and then while something takes long. */
  readonly onWait?: (what: string, waitedMs: number) => void;
}

/** Awaits `work`, and meanwhile tells what the run is waiting for. */
export async function reportWaits<T>(what: string, work: Promise<T>, { clock, onWait }: WaitOptions): Promise<T> {
  if (onWait === undefined) {
    return work;
  }
  let timer: Timer;
  const tell = (waitedMs: number): void => {
    onWait(what, waitedMs);
    timer = clock.setTimer(EVERY_MS, () => tell(waitedMs + EVERY_MS));
  };
  timer = clock.setTimer(FIRST_MS, () => tell(FIRST_MS));
  return work.finally(() => timer.cancel());
}
