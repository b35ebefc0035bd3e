import { type Clock, type FaultRegistry, pause } from '@wherry/daemon';

/** Items held back. Beyond this the source is not read, so the lag grows. */
const HELD_MAX = 100_000;
/** How soon a changed lag takes effect. */
const RECHECK_MS = 100;

/** Yields each item as much later as the `cache` faults say. It reads ahead, so that the delays do not add up. */
export async function* lagging<T>(
  source: AsyncIterable<T>,
  faults: FaultRegistry,
  clock: Clock,
  signal: AbortSignal,
): AsyncIterable<T> {
  const lagMs = () => Math.max(0, ...faults.all('cache').map((fault) => fault.lagMs));
  const countHit = () => faults.countHit(...faults.all('cache'));
  for await (const { item, arrivedMs } of readAhead(source, clock, countHit)) {
    while (lagMs() > 0) {
      const leftMs = arrivedMs + lagMs() - clock.monotonicMs();
      if (leftMs <= 0) {
        break;
      }
      if (!(await pause(clock, Math.min(leftMs, RECHECK_MS), signal))) {
        return;
      }
    }
    faults.logDelay({ ms: lagMs() });
    yield item;
  }
}

/** The items with their times of arrival. An error of the source overtakes those that are held. */
async function* readAhead<T>(
  source: AsyncIterable<T>,
  clock: Clock,
  onArrival: () => void,
): AsyncIterable<{ item: T; arrivedMs: number }> {
  const held: { item: T; arrivedMs: number }[] = [];
  let isOver = false;
  let failure: { readonly error: unknown } | undefined;
  /** Wakes the side that waits: the reader when nothing is held, the source when too much is. */
  let wake = (): void => undefined;
  const woken = () =>
    new Promise<void>((resolve) => {
      wake = resolve;
    });
  const read = async (): Promise<void> => {
    try {
      for await (const item of source) {
        onArrival();
        held.push({ item, arrivedMs: clock.monotonicMs() });
        wake();
        if (held.length >= HELD_MAX && !isOver) {
          await woken();
        }
        if (isOver) {
          break;
        }
      }
    } catch (error) {
      failure = { error };
    }
    isOver = true;
    wake();
  };
  void read();
  try {
    while (failure === undefined && (held.length > 0 || !isOver)) {
      const oldest = held.shift();
      wake();
      if (oldest === undefined) {
        await woken();
      } else {
        yield oldest;
      }
    }
    if (failure !== undefined) {
      throw failure.error;
    }
  } finally {
    isOver = true;
    wake();
  }
}
