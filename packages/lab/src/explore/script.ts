import type { Random } from '@wherry/daemon';
import type { RawStep } from '../experiments/parse-steps.ts';

/** The note of a step whose failure is a finding. Other steps can fail because of the faults alone. */
export const REQUIRED = 'a correct cluster always gets here';

/** A step of a generated experiment. Shrinking removes whole scenes, then branches, and then units. */
export interface Line {
  readonly step: RawStep;
  /** A round of the trial, or 0 for the steps before the first. */
  readonly scene: number;
  /** Steps that make sense only together, such as a fault and its end. */
  readonly unit: number;
  /** Lines with a branch run beside their neighbours of other branches. */
  readonly branch?: number | undefined;
  /** The line comes from the user's file, and so is never removed. */
  readonly isGiven?: true;
}

export type FaultFields = Omit<RawStep, 'name' | 'for'> & Required<Pick<RawStep, 'fault' | 'target'>>;

/** Something that a trial can do, by the name under which the summary of a search lists it. */
export type Moves<Subject> = Readonly<Record<string, (subject: Subject) => void>>;

/** Collects the steps of a generated experiment. */
export class Script {
  readonly lines: Line[] = [];
  readonly random: Random;
  scene = 0;
  branch: number | undefined;
  #units = 0;
  #unit = 0;
  /** The note of the next step that does something. */
  #move: string | undefined;

  constructor(random: Random) {
    this.random = random;
  }

  pick<T>(...choices: readonly T[]): T {
    return choices[this.random.integer(choices.length)] as T;
  }

  between(least: number, most: number): number {
    return least + this.random.integer(most - least + 1);
  }

  happens(chance: number): boolean {
    return this.random.next() < chance;
  }

  /** Makes a move, whose steps are one unit. It may make other moves, which are units of their own. */
  play<Subject>(moves: Moves<Subject>, name: string, subject: Subject): void {
    const outer = { unit: this.#unit, move: this.#move };
    this.#unit = this.#newUnit();
    this.#move = name;
    moves[name]?.(subject);
    this.#unit = outer.unit;
    this.#move = outer.move;
  }

  /** Steps that the trial needs. If one fails, the trial ends early. */
  add(...steps: readonly RawStep[]): void {
    for (const step of steps) {
      this.#push(step, this.#unit);
    }
  }

  /** A step that is a unit of its own. */
  addAlone(step: RawStep): void {
    this.#push(step, this.#newUnit());
  }

  /** Steps that a fault may keep from working. */
  attempt(...steps: readonly RawStep[]): void {
    this.add(...steps.map((step) => ({ ...step, optional: true })));
  }

  /** A fault that ends by itself, while the branch goes on. */
  fault(fields: FaultFields, leastMs: number, mostMs: number): void {
    this.attempt({ ...fields, for: `${this.between(leastMs, mostMs)}ms` });
  }

  /** @returns a function that ends the fault, in any later branch or scene */
  hold(fields: FaultFields): () => void {
    const name = `${fields.fault}-${this.lines.length}`;
    const unit = this.#unit;
    this.attempt({ ...fields, for: '1h', name });
    return () => this.#push({ stop: name, optional: true }, unit);
  }

  wait(leastMs: number, mostMs: number): void {
    this.add({ wait: `${this.between(leastMs, mostMs)}ms` });
  }

  /** Waits until no daemon has anything left to do. The longest back-off of a controller is 1,000 s. */
  converge(): void {
    this.addAlone({ until: { converged: true }, within: '20m', note: REQUIRED });
  }

  /** A name for `saveAs` that no other step has. */
  variable(): string {
    const letters = [...String(this.lines.length)].map((digit) => 'abcdefghij'[Number(digit)]);
    return `saved${letters.join('')}`;
  }

  #newUnit(): number {
    this.#units++;
    return this.#units;
  }

  #push(step: RawStep, unit: number): void {
    const note = step.wait === undefined ? this.#move : undefined;
    if (note !== undefined) {
      this.#move = undefined;
    }
    this.lines.push({
      step: note === undefined ? step : { ...step, note },
      scene: this.scene,
      branch: this.branch,
      unit,
    });
  }
}

/** The steps of a file. Each series of lines with branches becomes one `parallel` step. */
export function stepsOf(lines: readonly Line[]): readonly RawStep[] {
  const steps: RawStep[] = [];
  let series: Line[] = [];
  const endSeries = (): void => {
    const branches = [...Map.groupBy(series, ({ branch }) => branch).values()].map((own) =>
      own.map(({ step }) => step),
    );
    if (branches.length > 1) {
      steps.push({ parallel: branches });
    } else {
      steps.push(...branches.flat());
    }
    series = [];
  };
  for (const line of lines) {
    if (line.branch === undefined || line.scene !== series[0]?.scene) {
      endSeries();
    }
    if (line.branch === undefined) {
      steps.push(line.step);
    } else {
      series.push(line);
    }
  }
  endSeries();
  return steps;
}
