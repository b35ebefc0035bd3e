// Computes the current usage from two readings.
import type { PodPoints, Point } from './points.ts';

export interface Usage {
  readonly cpuNanoCores: number;
  readonly memoryBytes: number;
}

export interface MeasuredUsage extends Usage {
  readonly atMs: number;
  /** The interval over which the CPU usage is averaged. */
  readonly windowMs: number;
}

export interface PodUsage {
  readonly atMs: number;
  readonly windowMs: number;
  readonly containers: readonly (Usage & { readonly name: string })[];
}

/** As upstream, a younger container has no usage yet, because its average would only show its start-up. */
const AGE_MS_MIN = 10_000;

/** @returns undefined when the container restarted or the counter was reset in between */
export function usageBetween(before: Point, last: Point): MeasuredUsage | undefined {
  const windowMs = last.atMs - before.atMs;
  const isRestarted = (last.startedAtMs ?? 0) > (before.startedAtMs ?? 0);
  if (windowMs <= 0 || isRestarted || last.cpuSeconds < before.cpuSeconds) {
    return undefined;
  }
  const cpuNanoCores = Math.floor(((last.cpuSeconds - before.cpuSeconds) / windowMs) * 1e12);
  return { atMs: last.atMs, windowMs, cpuNanoCores, memoryBytes: last.memoryBytes };
}

/** For a container that started between two scrapes, its start time counts as a reading of zero. */
function sinceStart(last: Point, resolutionMs: number): MeasuredUsage | undefined {
  const { startedAtMs, atMs } = last;
  if (startedAtMs === undefined || atMs - startedAtMs < AGE_MS_MIN || atMs - startedAtMs > resolutionMs + AGE_MS_MIN) {
    return undefined;
  }
  return usageBetween({ atMs: startedAtMs, startedAtMs, cpuSeconds: 0, memoryBytes: 0 }, last);
}

/** @returns undefined unless all containers have a usage, since a partial sum would mislead an autoscaler */
export function podUsage(before: PodPoints | undefined, last: PodPoints, resolutionMs: number): PodUsage | undefined {
  const containers: (MeasuredUsage & { readonly name: string })[] = [];
  for (const [name, point] of last) {
    const earlier = before?.get(name);
    const usage = (earlier && usageBetween(earlier, point)) ?? sinceStart(point, resolutionMs);
    if (usage === undefined) {
      return undefined;
    }
    containers.push({ name, ...usage });
  }
  // The pod's timestamp and window are those of its oldest container reading.
  const oldest = containers.toSorted((left, right) => left.atMs - right.atMs)[0];
  if (oldest === undefined) {
    return undefined;
  }
  return {
    atMs: oldest.atMs,
    windowMs: oldest.windowMs,
    containers: containers.map(({ name, cpuNanoCores, memoryBytes }) => ({ name, cpuNanoCores, memoryBytes })),
  };
}
