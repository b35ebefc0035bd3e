import { lookedFor, unitOfHits } from '../faults/hits.ts';
import { type FaultRecord, type Faults, stepsOf } from '../faults/record.ts';
import { faultOutage } from './outages.ts';
import type { FaultResult, Outage, StepResult } from './result.ts';

/** The faults that were in force during a run, whoever began them. It follows the cluster's record. */
export class FaultLog {
  /** The keys are fault IDs. */
  readonly outages = new Map<string, Outage>();
  readonly #records = new Map<string, FaultRecord>();
  /** The faults that must hit something, since a step that is not optional has begun them. */
  readonly #required = new Set<string>();
  readonly #faults: Faults;
  readonly #sinceMs: number;

  constructor(faults: Faults, sinceMs: number) {
    this.#faults = faults;
    this.#sinceMs = sinceMs;
  }

  /** Reads the record again. */
  update(): void {
    for (const record of this.#faults.recorded()) {
      const { id, request, members, startedAt, endsAt } = record;
      if (endsAt < this.#sinceMs || members === undefined) {
        continue;
      }
      const outage = this.outages.get(id) ?? faultOutage(request, stepsOf([record]), members, startedAt);
      this.outages.set(id, { ...outage, fromMs: Math.max(startedAt, this.#sinceMs), toMs: endsAt });
      this.#records.set(id, record);
    }
  }

  require(id: string): void {
    this.#required.add(id);
  }

  /** Notes what a command has done to the faults. */
  afterCommand({ what, startedMs, endedMs }: StepResult, isOptional: boolean): void {
    if (!/^wherry (fault|down)\b/.test(what)) {
      return;
    }
    const known = new Set(this.#records.keys());
    this.update();
    if (isOptional || !what.startsWith('wherry fault add ')) {
      return;
    }
    for (const { id, startedAt } of this.#records.values()) {
      if (!known.has(id) && startedAt >= startedMs && startedAt <= endedMs) {
        this.require(id);
      }
    }
  }

  /** @returns each fault with its hits, and a failed step for each that had to hit something and has not */
  async judge(
    nowMs: number,
  ): Promise<{ readonly faults: readonly FaultResult[]; readonly failed: readonly StepResult[] }> {
    this.update();
    const faults: FaultResult[] = [];
    const failed: StepResult[] = [];
    for (const [id, { what, fromMs, toMs }] of this.outages) {
      const record = this.#records.get(id) as FaultRecord;
      const hits = await this.#faults.hitsOf(record);
      const unit = unitOfHits(
        record.request,
        record.steps.map(({ step }) => step),
      );
      faults.push({ what, fromMs, toMs: Math.min(toMs, nowMs), ...(hits !== undefined && { hits }), unit });
      if (hits !== 0 || !this.#required.has(id)) {
        continue;
      }
      failed.push({
        what: `the fault "${what}" has an effect`,
        startedMs: nowMs,
        endedMs: nowMs,
        problem: `it hit nothing: it looked for ${lookedFor(record.request)}`,
        isUnhitFault: true,
      });
    }
    return { faults, failed };
  }
}

/** Returns the `Faults` of a run that cannot make faults. */
export function withoutFaults(reason: string): Faults {
  return {
    begin: () => Promise.reject(new Error(reason)),
    end: async () => undefined,
    listed: () => [],
    damaged: () => [],
    recorded: () => [],
    hitsOf: async () => undefined,
  };
}
