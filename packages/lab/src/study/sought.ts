// What `--find` looks for in a run.
import { suggest } from '@wherry/formats';
import { allSteps, type Experiment } from '../experiments/experiment.ts';
import { quoted } from '../experiments/parameters.ts';
import { type Facts, wasObserved } from '../facts/facts.ts';
import { FACT_PATTERN } from '../facts/names.ts';
import { describeStep } from '../run/describe.ts';
import { isMeasurement } from '../run/evaluate.ts';
import type { RunResult } from '../run/result.ts';
import { BadStudy } from './settings.ts';

export type Sought =
  | { readonly kind: 'fact'; readonly name: string }
  /** The step with this name, or with this description, fails. */
  | { readonly kind: 'step'; readonly name: string }
  /** The expectation misses its bound, or its value never comes. */
  | { readonly kind: 'expectation'; readonly name: string; readonly index: number }
  /** The run does not pass. */
  | { readonly kind: 'failure' };

const commonFacts = ['scheduler exited', 'controller-manager exited', 'a write hung', 'a watch got 410'];

/**
 * `step: ` or `expectation: ` before a name decides between two of one name.
 * @throws BadStudy if the experiment has nothing of that name
 */
export function parseSought(text: string, { steps, expect }: Pick<Experiment, 'steps' | 'expect'>): Sought {
  const [, kind, name = text] = /^(step|expectation): ?(.*)$/s.exec(text) ?? [];
  // A run's facts leave restarts out, because they depend on when it ends.
  const isFact = kind === undefined && new RegExp(FACT_PATTERN).test(name);
  if (isFact && !name.endsWith(' was restarted')) {
    if (name.startsWith('a client ') && !allSteps(steps).some((step) => step.kind === 'clients')) {
      throw new BadStudy(`"${name}" is about the clients of a "clients" step, and the experiment has none`);
    }
    return { kind: 'fact', name };
  }
  const index = expect.findIndex((each) => each.name === name);
  if (index !== -1 && kind !== 'step') {
    if (index !== expect.findLastIndex((each) => each.name === name)) {
      throw new BadStudy(`--find is ${quoted(text)}, and several expectations have that name: give each its own`);
    }
    return { kind: 'expectation', name, index };
  }
  const hasStep = allSteps(steps).some((step) => step.name === name || describeStep(step) === name);
  if (hasStep && kind !== 'expectation') {
    return { kind: 'step', name };
  }
  if (text === 'failed') {
    return { kind: 'failure' };
  }
  if (isFact) {
    throw new BadStudy(`Only a step can see "${name}": give --find the name of a step that waits for it`);
  }
  const names = [...allSteps(steps).flatMap((step) => step.name ?? []), ...expect.map((each) => each.name)];
  const advice = suggest(name, [...names, 'failed', ...commonFacts]).replace('there are:', 'for example:');
  throw new BadStudy(
    `--find is ${quoted(text)}, must be a fact, the name of a step or an expectation, or "failed"${advice}`,
  );
}

interface RunFacts {
  readonly facts: readonly string[];
  readonly incomplete?: Facts['incomplete'] | undefined;
  readonly endedAt?: string | undefined;
}

/**
 * A run that a failed step has cut short might have shown the fact later, unless that step has waited for it.
 * @returns undefined if the run cannot tell
 */
export function hasFact(fact: string, { facts, incomplete, endedAt }: RunFacts): boolean | undefined {
  const isObserved = wasObserved(fact, { observed: facts, ...(incomplete && { incomplete }) });
  if (isObserved !== false) {
    return isObserved;
  }
  return endedAt === undefined || endedAt.includes(`"${fact}"`) ? false : undefined;
}

/** @returns undefined if the run did not get far enough to tell */
export function isFound(
  sought: Sought,
  {
    facts,
    steps,
    expectations,
    held,
    endedAt,
  }: Pick<RunResult, 'facts' | 'steps' | 'expectations' | 'held' | 'endedAt'>,
): boolean | undefined {
  switch (sought.kind) {
    case 'fact':
      return facts && hasFact(sought.name, { facts: facts.observed, incomplete: facts.incomplete, endedAt });
    case 'step': {
      const played = steps.filter(({ name, what }) => name === sought.name || what === sought.name);
      const hasFailed = played.some(({ problem, ignoredProblem }) => (problem ?? ignoredProblem) !== undefined);
      return played.length === 0 || played.some(({ isNotKnown }) => isNotKnown) ? undefined : hasFailed;
    }
    case 'expectation': {
      const result = expectations[sought.index];
      if (result === undefined || (result.absence !== undefined && result.absence.kind !== 'not-within')) {
        return undefined;
      }
      return isMeasurement(result) ? (result.observedMs ?? result.observed) === undefined : !result.held;
    }
    case 'failure':
      return !held;
  }
}

/** A noun, for headings and sentences. */
export function describeSought(sought: Sought): string {
  switch (sought.kind) {
    case 'fact':
      return `"${sought.name}"`;
    case 'step':
      return `a failure of the step "${sought.name}"`;
    case 'expectation':
      return `a failure of "${sought.name}"`;
    case 'failure':
      return 'a failed run';
  }
}
