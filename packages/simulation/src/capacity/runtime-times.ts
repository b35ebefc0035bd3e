import type { Random } from '@wherry/daemon';
import { measuredRuntime } from './generated/measured-runtime.ts';

export type RuntimeOperation =
  'runSandbox' | 'createContainer' | 'startContainer' | 'stopContainer' | 'stopSandbox' | 'removeContainer';

const samplesMs: Readonly<Record<RuntimeOperation, readonly number[]>> = measuredRuntime.samplesMs;

/** Draws one of the times that the operation has taken on a real runtime that had nothing else to do. */
export function drawRuntimeMs(operation: RuntimeOperation, random: Random): number {
  const samples = samplesMs[operation];
  return samples[random.integer(samples.length)] ?? 0;
}
