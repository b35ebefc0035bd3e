// Upstream: vertical-pod-autoscaler/pkg/recommender/model/aggregate_container_state.go.
import { rfc3339 } from '@wherry/formats';
import type { CheckpointStatus } from '../api/types.ts';
import { cpuBuckets, DecayingHistogram, memoryBuckets } from './histogram.ts';

export interface HistorySettings {
  readonly cpuHalfLifeMs: number;
  readonly memoryHalfLifeMs: number;
  /** One memory peak is recorded for each running container in each such interval. */
  readonly memoryIntervalMs: number;
  /** A history expires after this many intervals without a sample. */
  readonly memoryIntervals: number;
  /** After an OOM kill, memory is raised by this ratio or by `oomMinBumpUpBytes`, whichever is more. */
  readonly oomBumpUpRatio: number;
  readonly oomMinBumpUpBytes: number;
}

/** The version of the checkpoint format and buckets. Other versions are ignored. */
const CHECKPOINT_VERSION = 'v3';
/** All CPU samples weigh the same. */
const CPU_SAMPLE_WEIGHT = 0.1;

/** The aggregated usage of all containers of one name in the pods of one autoscaler. */
export class ContainerHistory {
  /** The usage is in cores. */
  readonly cpu: DecayingHistogram;
  /** The peaks are in bytes. */
  readonly memoryPeaks: DecayingHistogram;
  /** This and the next two fields count only CPU samples. Undefined before the first one. */
  firstSampleMs: number | undefined;
  lastSampleMs: number | undefined;
  samples: number;

  constructor(settings: HistorySettings, saved: CheckpointStatus = {}) {
    const usable = saved.version === CHECKPOINT_VERSION ? saved : {};
    this.cpu = new DecayingHistogram(cpuBuckets, settings.cpuHalfLifeMs, usable.cpuHistogram);
    this.memoryPeaks = new DecayingHistogram(memoryBuckets, settings.memoryHalfLifeMs, usable.memoryHistogram);
    this.firstSampleMs = parseTime(usable.firstSampleStart);
    this.lastSampleMs = parseTime(usable.lastSampleStart);
    this.samples = usable.totalSamplesCount ?? 0;
  }

  addCpu(cores: number, atMs: number): void {
    this.cpu.add(cores, CPU_SAMPLE_WEIGHT, atMs);
    this.firstSampleMs = Math.min(this.firstSampleMs ?? atMs, atMs);
    this.lastSampleMs = Math.max(this.lastSampleMs ?? atMs, atMs);
    this.samples++;
  }

  isExpired(nowMs: number, { memoryIntervalMs, memoryIntervals }: HistorySettings): boolean {
    return this.lastSampleMs !== undefined && nowMs - this.lastSampleMs >= memoryIntervalMs * memoryIntervals;
  }

  checkpoint(nowMs: number): CheckpointStatus {
    const format = (ms: number | undefined) => (ms === undefined ? null : rfc3339(ms));
    return {
      lastUpdateTime: rfc3339(nowMs),
      version: CHECKPOINT_VERSION,
      cpuHistogram: this.cpu.checkpoint(),
      memoryHistogram: this.memoryPeaks.checkpoint(),
      firstSampleStart: format(this.firstSampleMs),
      lastSampleStart: format(this.lastSampleMs),
      totalSamplesCount: this.samples,
    };
  }
}

function parseTime(text: string | null | undefined): number | undefined {
  return text === null || text === undefined ? undefined : Date.parse(text);
}
