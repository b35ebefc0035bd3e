import { setTimeout as sleep } from 'node:timers/promises';
import { DAEMONS, type Daemon } from '../plane/commands.ts';
import type { Comparison } from '../plane/comparison.ts';

/** Time until the garbage of the start is collected. */
const SETTLE_MS = 40_000;
const IDLE_MS = 5_000;

/** All four daemons with nothing to do. The repeats observe the same processes. */
export async function idle(comparison: Comparison): Promise<void> {
  for (const plane of comparison.planes) {
    await plane.serveAnew();
    plane.start('scheduler');
    plane.start('controller-manager');
  }
  await sleep(SETTLE_MS);
  const sum = (of: (daemon: Daemon) => number) => DAEMONS.reduce((total, daemon) => total + of(daemon), 0);
  const figures = {
    rssMb: { what: 'idle, four daemons: RSS', unit: 'MiB', goal: '≤ 260' },
    percent: { what: '  CPU of a core', unit: '%', goal: '≤ 1.5' },
  };
  await comparison.measure(figures, async (plane) => {
    const beforeMs = sum((daemon) => plane.cpuMs(daemon));
    await sleep(IDLE_MS);
    const usedMs = sum((daemon) => plane.cpuMs(daemon)) - beforeMs;
    return { rssMb: sum((daemon) => plane.rssMb(daemon)), percent: (100 * usedMs) / IDLE_MS };
  });
  for (const plane of comparison.planes) await plane.empty();
}
