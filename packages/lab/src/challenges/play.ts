import { ApiClient } from '@wherry/client';
import { withoutFaults } from '../run/fault-log.ts';
import { Recorder } from '../run/recorder.ts';
import type { LiveStep, StepResult } from '../run/result.ts';
import { type StepOptions, StepRunner } from '../run/step-runner.ts';
import type { Challenge } from './challenge.ts';

export type ChallengeOptions = Pick<StepOptions, 'cluster' | 'clock' | 'random' | 'signal'>;

/** Comes first in every check, because without the API all others would fail with a wrong symptom. */
const apiAnswers: Challenge['check'][number] = {
  symptom: 'Requests to the API hang or fail.',
  steps: [{ kind: 'until', condition: { kind: 'object', object: 'namespaces/default' }, withinMs: 4_000 }],
};

const noFaults = withoutFaults('a challenge cannot use a fault step, because those faults expire');

/**
 * Breaks the cluster.
 * @returns the step that failed, if any, and the variables for the solution's commands
 */
export function playSetUp(
  { setup }: Challenge,
  options: ChallengeOptions,
): Promise<{ readonly failed: StepResult | undefined; readonly variables: Readonly<Record<string, string>> }> {
  return withRunner(options, async (runner) => ({
    failed: inFull(await runner.run(setup)),
    variables: Object.fromEntries(runner.variables),
  }));
}

/** @returns the first symptom that remains and the step that showed it; undefined if the cluster is repaired */
export function playCheck(
  { check }: Challenge,
  options: ChallengeOptions,
): Promise<{ readonly symptom: string; readonly failed: StepResult } | undefined> {
  return withRunner(options, async (runner) => {
    runner.variables.set('now', String(options.clock.now()));
    for (const { symptom, steps } of [apiAnswers, ...check]) {
      const failed = inFull(await runner.run(steps));
      if (failed !== undefined) {
        return { symptom, failed };
      }
    }
    return undefined;
  });
}

/** A challenge saves no record, so its problem can have all that the step has printed. */
function inFull(step: LiveStep | undefined): StepResult | undefined {
  return step?.unrecorded === undefined ? step : { ...step, problem: `${step.problem}\n${step.unrecorded}` };
}

async function withRunner<T>(options: ChallengeOptions, work: (runner: StepRunner) => Promise<T>): Promise<T> {
  const { cluster } = options;
  const client = new ApiClient(await cluster.connect());
  const recorder = new Recorder(cluster);
  const runner = new StepRunner({
    events: () => recorder.logged(),
    // A challenge has no background load, and `readChallenge` refuses the conditions that would look at one.
    acknowledgedMs: [],
    observed: async () => [],
    gaps: () => [],
    containers: undefined,
    models: undefined,
    ...options,
    client,
    cluster: { ...cluster, faults: noFaults },
    profile: 'upstream',
    onStep: () => undefined,
  });
  try {
    return await work(runner);
  } finally {
    await runner.stopAll();
    await client.close();
  }
}
