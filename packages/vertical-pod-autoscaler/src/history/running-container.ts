// Upstream: vertical-pod-autoscaler/pkg/recommender/model/container.go.
import type { ContainerHistory, HistorySettings } from './container-history.ts';

export interface Usage {
  readonly atMs: number;
  readonly cores: number;
  readonly bytes: number;
}

/** One container of one pod. It adds each CPU sample and each interval's memory peak to the shared history once. */
export class RunningContainer {
  readonly #settings: HistorySettings;
  #lastCpuMs = 0;
  #lastMemoryMs = 0;
  /** The end of the current aggregation interval; 0 before the first sample. */
  #intervalEndMs = 0;
  /** The peaks of the current interval: as measured, and as estimated from an OOM kill. */
  #peakBytes = 0;
  #oomPeakBytes = 0;

  constructor(settings: HistorySettings) {
    this.#settings = settings;
  }

  add(history: ContainerHistory, { atMs, cores, bytes }: Usage): void {
    // The metrics API repeats a sample if it is polled faster than it scrapes.
    if (atMs > this.#lastCpuMs) {
      history.addCpu(cores, atMs);
      this.#lastCpuMs = atMs;
    }
    if (atMs >= this.#lastMemoryMs) {
      this.#addMemory(history, bytes, atMs, false);
    }
  }

  /**
   * Records an OOM kill.
   * @param requestedBytes the container's memory request
   */
  addOom(history: ContainerHistory, requestedBytes: number, atMs: number): void {
    const { oomBumpUpRatio, oomMinBumpUpBytes, memoryIntervalMs } = this.#settings;
    if (atMs < this.#intervalEndMs - memoryIntervalMs) {
      return;
    }
    // Exclude the previous OOM estimate, or repeated kills would compound.
    const baseBytes = Math.max(requestedBytes, this.#peakBytes);
    const neededBytes = Math.max(baseBytes + oomMinBumpUpBytes, Math.trunc(baseBytes * oomBumpUpRatio));
    this.#addMemory(history, neededBytes, atMs, true);
  }

  #addMemory({ memoryPeaks }: ContainerHistory, bytes: number, atMs: number, isOom: boolean): void {
    this.#lastMemoryMs = atMs;
    if (this.#intervalEndMs === 0) {
      this.#intervalEndMs = atMs;
    }
    if (atMs < this.#intervalEndMs) {
      const before = Math.max(this.#peakBytes, this.#oomPeakBytes);
      if (bytes <= before) {
        return;
      }
      if (before > 0) {
        memoryPeaks.subtract(before, 1, this.#intervalEndMs);
      }
    } else {
      const { memoryIntervalMs } = this.#settings;
      const passed = Math.floor((atMs - this.#intervalEndMs) / memoryIntervalMs) + 1;
      this.#intervalEndMs += passed * memoryIntervalMs;
      this.#peakBytes = 0;
      this.#oomPeakBytes = 0;
    }
    memoryPeaks.add(bytes, 1, this.#intervalEndMs);
    if (isOom) {
      this.#oomPeakBytes = bytes;
    } else {
      this.#peakBytes = bytes;
    }
  }
}
