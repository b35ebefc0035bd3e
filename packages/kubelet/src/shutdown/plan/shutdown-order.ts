// The order of pods in a graceful node shutdown: critical pods last, and each group with its part of the grace period.
import type { BoundPod } from '@wherry/api';
import { isCriticalPod } from '../../podspec/pod-kind.ts';

export interface ShutdownGrace {
  /** The grace period for all pods together; 0 disables graceful shutdown. */
  readonly allMs: number;
  /** The part of `allMs` that is reserved for critical pods. */
  readonly criticalMs: number;
}

export interface ShutdownWave {
  readonly pods: readonly BoundPod[];
  readonly graceMs: number;
}

export function shutdownWaves(
  pods: readonly BoundPod[],
  { allMs, criticalMs }: ShutdownGrace,
): readonly ShutdownWave[] {
  const others = { pods: pods.filter((pod) => !isCriticalPod(pod)), graceMs: allMs - criticalMs };
  const critical = { pods: pods.filter(isCriticalPod), graceMs: criticalMs };
  return [others, critical].filter((wave) => wave.pods.length > 0);
}
