import { rfc3339 } from '@wherry/formats';
import type { CheckpointStatus } from '../api/types.ts';
import { cpuBuckets, DecayingHistogram, memoryBuckets } from './histogram.ts';

export interface HistorySettings {
  readonly cpuHalfLifeMs: number;
  readonly memoryHalfLifeMs: number;
  /** Of each running container, the highest memory usage in such an interval counts. */
  readonly memoryIntervalMs: number;
  /** After as many intervals without a sample a container is forgotten. */
  readonly memoryIntervals: number;
  /** By how much more memory than it had a container needs that was killed for it: the larger of both. */
  readonly oomBumpUpRatio: number;
  readonly oomMinBumpUpBytes: number;
}

/** Of the format and the buckets. Others cannot be read. */
const checkpointVersion = 'v3';
/** All CPU samples weigh the same. */
const cpuSampleWeight = 0.1;

/** What all containers of one name have used, in all pods of one autoscaler. */
export class ContainerHistory {
  /** Cores. */
  readonly cpu: DecayingHistogram;
  /** Bytes. */
  readonly memoryPeaks: DecayingHistogram;
  /** Of CPU samples, as the next two; undefined before there is one. */
  firstSampleMs: number | undefined;
  lastSampleMs: number | undefined;
  samples: number;

  constructor(settings: HistorySettings, saved: CheckpointStatus = {}) {
    const usable = saved.version === checkpointVersion ? saved : {};
    this.cpu = new DecayingHistogram(cpuBuckets, settings.cpuHalfLifeMs, usable.cpuHistogram);
    this.memoryPeaks = new DecayingHistogram(memoryBuckets, settings.memoryHalfLifeMs, usable.memoryHistogram);
    this.firstSampleMs = timeOf(usable.firstSampleStart);
    this.lastSampleMs = timeOf(usable.lastSampleStart);
    this.samples = usable.totalSamplesCount ?? 0;
  }

  addCpu(cores: number, atMs: number): void {
    this.cpu.add(cores, cpuSampleWeight, atMs);
    this.firstSampleMs = Math.min(this.firstSampleMs ?? atMs, atMs);
    this.lastSampleMs = Math.max(this.lastSampleMs ?? atMs, atMs);
    this.samples++;
  }

  isExpired(nowMs: number, { memoryIntervalMs, memoryIntervals }: HistorySettings): boolean {
    return this.lastSampleMs !== undefined && nowMs - this.lastSampleMs >= memoryIntervalMs * memoryIntervals;
  }

  checkpoint(nowMs: number): CheckpointStatus {
    const textOf = (ms: number | undefined) => (ms === undefined ? null : rfc3339(ms));
    return {
      lastUpdateTime: rfc3339(nowMs),
      version: checkpointVersion,
      cpuHistogram: this.cpu.checkpoint(),
      memoryHistogram: this.memoryPeaks.checkpoint(),
      firstSampleStart: textOf(this.firstSampleMs),
      lastSampleStart: textOf(this.lastSampleMs),
      totalSamplesCount: this.samples,
    };
  }
}

function timeOf(text: string | null | undefined): number | undefined {
  return text === null || text === undefined ? undefined : Date.parse(text);
}
