import { performance } from 'node:perf_hooks';
import { heapStatistics } from './v8-flags.ts';

/** Check intervals before and after the first collection, which frees the garbage of startup. */
const FIRST_CHECK_MS = 5_000;
const CHECK_MS = 60_000;
/** Highest event loop utilization that counts as idle. */
const BUSY_RATIO_MAX = 0.05;
/** Less garbage than this is not worth a collection. */
const GARBAGE_BYTES_MIN = 2 << 20;
/** A full collection of this heap size pauses for about 30 ms. Larger heaps are left to V8. */
const HEAP_BYTES_MAX = 48 << 20;
/** The heap limit of a daemon that no request waits for, and the interval of its checks above `HEAP_BYTES_MAX`. */
const PATIENT_HEAP_BYTES_MAX = 256 << 20;
const LARGE_CHECK_MS = 10_000;
/** The share of garbage that is worth the collection of a large heap. */
const LARGE_GARBAGE_RATIO_MIN = 0.25;

/**
 * Collects garbage while the process is idle. V8 collects only after enough allocation, so an idle daemon would keep
 * its startup garbage, about a fifth of its memory, for hours.
 * @param isPatient whether the daemon can bear a pause of some hundred milliseconds
 */
export function collectWhenIdle(collect: () => void, isPatient = false): void {
  let before = performance.eventLoopUtilization();
  let keptBytes = 0;
  let isLarge = false;
  const check = (): void => {
    collectIfWorthIt();
    setTimeout(check, keptBytes === 0 ? FIRST_CHECK_MS : isLarge ? LARGE_CHECK_MS : CHECK_MS).unref();
  };
  const collectIfWorthIt = (): void => {
    const busy = performance.eventLoopUtilization(before).utilization;
    before = performance.eventLoopUtilization();
    const heapUsed = heapStatistics().used_heap_size;
    if (heapUsed > (isPatient ? PATIENT_HEAP_BYTES_MAX : HEAP_BYTES_MAX)) {
      return;
    }
    isLarge = heapUsed > HEAP_BYTES_MAX;
    const garbageBytesMin = isLarge ? heapUsed * LARGE_GARBAGE_RATIO_MIN : GARBAGE_BYTES_MIN;
    if (busy > BUSY_RATIO_MAX || heapUsed < keptBytes + garbageBytesMin) {
      return;
    }
    collect();
    keptBytes = heapStatistics().used_heap_size;
  };
  setTimeout(check, FIRST_CHECK_MS).unref();
}
