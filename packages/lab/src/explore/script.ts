import type { Random } from '@wherry/daemon';
import type { Condition } from '../experiments/experiment.ts';
import type { RawStep } from '../experiments/parse-steps.ts';

/** The note of a step whose failure is a finding. Other steps can fail because of the faults alone. */
export const REQUIRED = 'a correct cluster always gets here';

/** A step of a generated experiment. Shrinking removes whole scenes, and then whole units. */
export interface Line {
  readonly step: RawStep;
  readonly scene: number;
  /** Steps that make sense only together, such as a fault and its end. */
  readonly unit: number;
}

export type FaultFields = Omit<RawStep, 'name' | 'for'> & Required<Pick<RawStep, 'fault' | 'target'>>;

/** Collects the steps of a generated experiment. */
export class Script {
  readonly lines: Line[] = [];
  readonly random: Random;
  scene = 0;

  constructor(random: Random) {
    this.random = random;
  }

  pick<T>(...choices: readonly T[]): T {
    return choices[this.random.integer(choices.length)] as T;
  }

  between(least: number, most: number): number {
    return least + this.random.integer(most - least + 1);
  }

  /**
   * @param undo the step that ends it
   * @returns a function that adds `undo`
   */
  add(step: RawStep, undo?: RawStep): () => void {
    const { scene } = this;
    const unit = this.lines.length;
    this.lines.push({ step, scene, unit });
    return () => void (undo && this.lines.push({ step: undo, scene, unit }));
  }

  /** Steps that depend on each other. */
  addAll(...steps: readonly RawStep[]): void {
    const [scene, unit] = [this.scene, this.lines.length];
    this.lines.push(...steps.map((step) => ({ step, scene, unit })));
  }

  /** @returns a function that ends the fault */
  fault(fields: FaultFields): () => void {
    const name = `${fields.fault}-${this.lines.length}`;
    return this.add({ ...fields, for: '10m', name }, { stop: name });
  }

  wait(leastMs: number, mostMs: number): void {
    this.add({ wait: `${this.between(leastMs, mostMs)}ms` });
  }

  /** Less than five minutes, after which the scheduler retries even the pods that it has forgotten to. */
  require(condition: Condition): void {
    this.add({ until: condition, within: '4m', note: REQUIRED });
  }
}
