import { omit } from '@wherry/formats';
import { dump } from 'js-yaml';
import type { Experiment } from '../experiments/experiment.ts';
import { readExperiment } from '../experiments/read-experiment.ts';
import { figureOf } from '../run/figure.ts';
import type { RunResult } from '../run/result.ts';
import { type Plan, RESTORED } from './generate.ts';
import { type Line, REQUIRED, stepsOf } from './script.ts';

/** Runs an experiment on a new cluster. Equal arguments must give equal results. */
export type Play = (experiment: Experiment, seed: number) => Promise<RunResult>;

interface Violation {
  /**
   * The ID of an invariant, `converges` if the cluster did not get to a state that its objects ask for, or `expectation`
   * for a step or an expectation of the user's file.
   */
  readonly invariant: string;
  readonly problem: string;
}

/** A generated experiment, and how it went. */
export interface Trial {
  readonly lines: readonly Line[];
  /** The content of the experiment's file, without the steps. */
  readonly head?: Plan['head'];
  /** The experiment file. */
  readonly text: string;
  readonly result: RunResult;
  readonly violations: readonly Violation[];
  /** The step that ended it before its last round, and is no finding. */
  readonly endedEarly?: string;
}

/** The note of the user's own steps, unless they have one. */
export const GIVEN = 'from your file';

/**
 * What a restore from a backup breaks in Kubernetes too. It brings back pods whose successors run already, and forgets
 * that pods were created, so the order of events that these checks rely on is lost.
 */
const brokenByRestore = ['one-pod-per-name', 'no-surplus-pods', 'pods-fit-nodes', 'no-request-after-grace'];

/** Plays the file's text and not the steps, so that the file is sure to replay the run. */
export async function playTrial({ head, lines }: Plan, seed: number, play: Play): Promise<Trial> {
  const hasRestore = lines.some(({ step }) => step.name === head.allowDataLoss?.to);
  const content = { ...(hasRestore ? head : omit(head, 'allowDataLoss')), steps: stepsOf(lines) };
  const text = dump(content, { flowLevel: 4, noRefs: true, lineWidth: -1 });
  const result = await play(readExperiment(`explore-${seed}`, text, true), seed);
  const allowedToBreak = lines.some(({ step }) => step.name === RESTORED) ? brokenByRestore : [];
  const broken = result.invariants.flatMap(({ id = '', problems: [problem], isViolationExpected }) =>
    problem === undefined || isViolationExpected || allowedToBreak.includes(id) ? [] : { invariant: id, problem },
  );
  // Added faults and drains may take away what a fault of the user's file would have hit.
  const isDisturbed = lines.some(({ isGiven }) => !isGiven);
  const failed = result.steps.find(
    ({ problem, isUnhitFault }) => problem !== undefined && !(isUnhitFault && isDisturbed),
  );
  if (failed === undefined && result.endsBroken) {
    return { lines, head, text, result, violations: broken, endedEarly: 'its end: the API takes no write' };
  }
  if (failed === undefined) {
    return { lines, head, text, result, violations: [...broken, ...missedExpectations(result)] };
  }
  const problem = `${failed.what}: ${failed.problem}`;
  const isGiven = failed.isUnhitFault || lines.some(({ step, isGiven }) => isGiven && step.note === failed.note);
  if (failed.note !== REQUIRED && !isGiven) {
    return { lines, head, text, result, violations: broken, endedEarly: problem };
  }
  return {
    lines,
    head,
    text,
    result,
    violations: [...broken, { invariant: isGiven ? 'expectation' : 'converges', problem }],
  };
}

function missedExpectations({ expectations = [] }: RunResult): readonly Violation[] {
  return expectations
    .filter(({ held }) => !held)
    .map((each) => ({ invariant: 'expectation', problem: `${each.name}: ${figureOf(each).text} (${each.wanted})` }));
}
