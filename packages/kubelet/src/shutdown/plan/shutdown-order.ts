// Who ends when, on a machine that is about to go off: critical pods last, and each group in its part of the time.
import type { Pod } from '@wherry/api';
import { isCriticalPod } from '../../podspec/pod-kind.ts';

export interface ShutdownGrace {
  /** For all pods together; 0: nothing waits for them. */
  readonly allMs: number;
  /** The part of it that is kept for critical pods. */
  readonly criticalMs: number;
}

export interface ShutdownWave {
  readonly pods: readonly Pod[];
  readonly graceMs: number;
}

export function shutdownWaves(pods: readonly Pod[], { allMs, criticalMs }: ShutdownGrace): readonly ShutdownWave[] {
  const others = { pods: pods.filter((pod) => !isCriticalPod(pod)), graceMs: allMs - criticalMs };
  const critical = { pods: pods.filter(isCriticalPod), graceMs: criticalMs };
  return [others, critical].filter((wave) => wave.pods.length > 0);
}
