// Plays the steps of an experiment, one after another.
//
// The problem. Measurements go from one step to another. But a step notices its event only at a poll, and some steps
// start work that outlasts them.
//
// The idea. Each named step gets a moment, which is the time of its event in the record and not that of the poll.
// Faults, clients and traffic go on in the background until a `stop` step.
//
// The invariant. A run ends at the first failed step that is not optional, and `stopAll` ends whatever the steps have
// started.

import { withTimeout } from '@wherry/client';
import { messageOf, withoutUndefined } from '@wherry/formats';
import { CHOSEN_NODES, type Condition, type NodeChoice, type Step, timeFor } from '../experiments/experiment.ts';
import { FULL_RATE_MS, type Pace } from '../load/pace.ts';
import { type Attempt, runAndMatch, runCommand, usesSecret, withObstacles } from '../steps/attempt.ts';
import { createCertificate } from '../steps/certificate.ts';
import { withSavedValues } from '../steps/command-line.ts';
import type { ConditionContext, Observers } from '../steps/condition-context.ts';
import { checkCondition, daemonsNamed, rowOf } from '../steps/conditions.ts';
import { chooseNodes, nameOfNode, nodesMatching } from '../steps/nodes.ts';
import { applyAll, findObject } from '../steps/objects.ts';
import { planSteps } from '../steps/plan-steps.ts';
import { NotKnown, pollMs, pollUntil } from '../steps/polling.ts';
import { reportWaits, type WaitOptions } from '../steps/report-waits.ts';
import { drainSteps } from '../steps/rolling-drain.ts';
import { recoveredMs } from '../workloads/harm.ts';
import { Loader } from '../workloads/loader.ts';
import { Activities, type ActivityOptions } from './activities.ts';
import { dateCondition, type RunRecord } from './date-condition.ts';
import { describeStep } from './describe.ts';
import { NAMESPACE } from './invariant-checker.ts';
import { needsApi, RestartedDaemons } from './restarted-daemons.ts';
import type { LiveStep } from './result.ts';

/** A rolling drain whose step has no name gets this one. */
const DRAIN_NAME = 'rolling drain';
const LIST_MS_MAX = 10_000;
/** The longest name of an object. */
const TOLD_VALUE_CHARACTERS_MAX = 253;

export interface StepOptions extends Observers, ActivityOptions, WaitOptions {
  /** Without a record, a condition is dated by the poll that saw it. */
  readonly record?: RunRecord;
  readonly pace?: Pace;
  /** `{{etcdbump}}` in commands; 0 if absent. */
  readonly revisionBump?: number;
  readonly profile: 'upstream' | 'fast';
  readonly signal: AbortSignal;
  /** Awaited when a named step has completed, or before it if it is a fault. */
  readonly onMoment?: (step: Step) => Promise<void>;
  /** Called before each step, which waits if it gets a promise. */
  readonly beforeStep?: (step: Step) => Promise<void> | undefined;
  /** Called as each step completes or fails. */
  readonly onStep: (result: LiveStep, step: Step) => void;
}

/** Runs steps against a cluster. Faults, clients and traffic that they start go on until a `stop` step or `stopAll`. */
export class StepRunner {
  /** When each named step completed. A fault has its start, `stop` the fault's end, and `until` the time of its event. */
  readonly moments = new Map<string, number>();
  /** Maps each step's name to the first time that counts as after it. Unlike moments, these keep the steps' order. */
  readonly afterMs = new Map<string, number>();
  /** What `{{name}}` stands for in steps. */
  readonly variables: Map<string, string>;
  readonly loader: Loader;
  readonly activities: Activities;
  readonly #options: StepOptions;
  readonly #restarted: RestartedDaemons;
  /** The variables that were saved from an output which is not recorded. */
  readonly #unrecordedNames = new Set<string>();

  constructor(options: StepOptions) {
    this.#options = options;
    this.loader = new Loader(options);
    this.activities = new Activities(options, this.loader);
    this.#restarted = new RestartedDaemons(this.activities.outages, options);
    this.variables = new Map([
      ['folder', options.cluster.folder],
      ['etcdbump', String(options.revisionBump ?? 0)],
    ]);
  }

  /**
   * Stops at the first failed step that is not optional, because later steps depend on it.
   * @returns that step, if any
   */
  run(steps: readonly Step[]): Promise<LiveStep | undefined> {
    const { profile, random, signal } = this.#options;
    return this.#runInOrder(planSteps(steps, profile, random), signal);
  }

  /** Stops clients and traffic, and then ends the faults. */
  async stopAll(): Promise<void> {
    await this.activities.stopAll();
    await this.loader.close();
  }

  async #runInOrder(steps: readonly Step[], signal: AbortSignal): Promise<LiveStep | undefined> {
    const { clock, beforeStep, onStep, onMoment, pace } = this.#options;
    // When the step before was over, and from when the next one looks for a write.
    let overMs = clock.now();
    let sinceMs = overMs;
    for (const step of steps) {
      if (step.kind === 'drain') {
        const failed = await this.#drain(step, signal);
        if (failed !== undefined) {
          return failed;
        }
        overMs = clock.now();
        sinceMs = overMs;
        continue;
      }
      const held = beforeStep?.(step);
      if (held !== undefined) {
        await held;
        overMs = clock.now();
        sinceMs = overMs;
      }
      signal.throwIfAborted();
      if (needsApi(step)) {
        await this.#restarted.untilServing(signal);
      }
      const attempt: Attempt = {
        startedMs: clock.now(),
        sinceMs,
        signal,
        usesSecret: usesSecret(step, this.#unrecordedNames),
      };
      let problem: string | undefined;
      let isNotKnown: true | undefined;
      let momentMs: number | undefined;
      // The record keeps the file's words, so that it has no saved secret and two runs have the same steps.
      let played: Step = step;
      let what = describeStep(step);
      pace?.quicken();
      try {
        const resolved = await this.#resolve(step);
        if ('condition' in resolved) {
          played = resolved;
        }
        if (step.name !== undefined && step.kind === 'fault') {
          await onMoment?.(step);
        }
        momentMs = await reportWaits(what, this.#perform(resolved, attempt), this.#options);
        if (step.name !== undefined) {
          this.#noteMoment(step.name, step, momentMs ?? clock.now(), overMs);
        }
        if (step.name !== undefined && step.kind !== 'fault') {
          await onMoment?.(step);
        }
      } catch (error) {
        signal.throwIfAborted();
        what = this.#withToldValues(what);
        if (step.kind === 'until' && error instanceof NotKnown) {
          isNotKnown = true;
        }
        problem = await withObstacles(messageOf(error), played, attempt, { ...this.#options, labNamespace: NAMESPACE });
      }
      overMs = momentMs === undefined || step.kind === 'fault' ? clock.now() : Math.max(overMs, momentMs);
      // A fault may have run out long before its `stop`.
      sinceMs = step.kind === 'stop' ? (momentMs ?? overMs) : overMs;
      const { startedMs, output, unrecorded, obstacles } = attempt;
      const failure = step.optional === true || isNotKnown ? { ignoredProblem: problem, isNotKnown } : { problem };
      const more = withoutUndefined({
        note: step.note,
        phase: step.phase,
        ...failure,
        obstacles,
        output,
        unrecorded,
        momentMs,
      });
      const result: LiveStep = { what, startedMs, endedMs: clock.now(), ...more };
      onStep(result, played);
      if (result.problem !== undefined) {
        return result;
      }
    }
    return undefined;
  }

  /** A failure names the objects that it is about, in the place of `{{name}}`. What may be a secret stays out. */
  #withToldValues(what: string): string {
    return what.replace(/\{\{([a-z]+)\}\}/g, (written, name: string) => {
      const value = this.#unrecordedNames.has(name) ? undefined : this.variables.get(name);
      return value === undefined || value.length > TOLD_VALUE_CHARACTERS_MAX ? written : value;
    });
  }

  /** The step with the saved values, and with the name of the one daemon that its condition names by its kind. */
  async #resolve(given: Step): Promise<Step> {
    const step = withSavedValues(given, this.variables);
    if (!('condition' in step) || step.condition.kind !== 'daemon') {
      return step;
    }
    const [daemon, second] = daemonsNamed(step.condition.daemon, await this.#options.cluster.members());
    return daemon === undefined || second !== undefined
      ? step
      : { ...step, condition: { ...step.condition, daemon: daemon.name } };
  }

  /**
   * Runs the commands as steps of their own. As an upgrade does, it ends at the first node that cannot be drained.
   * @returns the step that has failed, if it was not optional
   */
  async #drain(step: Step & { kind: 'drain' }, signal: AbortSignal): Promise<LiveStep | undefined> {
    const { profile, clock, onStep } = this.#options;
    const startedMs = clock.now();
    const choose = async () => this.#chooseNodes(withSavedValues(step, this.variables) as NodeChoice, signal);
    const nodes = await choose().catch(messageOf);
    if (typeof nodes === 'string') {
      const result = { what: describeStep(step), startedMs, endedMs: clock.now(), problem: nodes };
      onStep(result, step);
      return result;
    }
    const name = step.name ?? DRAIN_NAME;
    for (const [index, node] of nodes.entries()) {
      const { drain, wait, uncordon } = drainSteps({ ...step, name }, node, index === 0, profile);
      this.moments.delete(name);
      const failed = await this.#runInOrder([drain], signal);
      const isDrained = this.moments.has(name);
      const last = failed ?? (await this.#runInOrder(isDrained ? [wait, uncordon] : [uncordon], signal));
      if (last !== undefined || !isDrained) {
        return last;
      }
    }
    return undefined;
  }

  #noteMoment(name: string, { kind }: Step, momentMs: number, previousOverMs: number): void {
    this.moments.set(name, momentMs);
    // The event that a step has waited for is not after that step.
    this.afterMs.set(name, Math.max(previousOverMs, kind === 'until' ? momentMs + 1 : momentMs));
  }

  /** @returns the step's moment, if that is not its end */
  async #perform(step: Step, attempt: Attempt): Promise<number | undefined> {
    const { clock, client, cluster, profile, pace } = this.#options;
    const { startedMs, signal } = attempt;
    const name = step.name ?? '';
    switch (step.kind) {
      case 'wait':
        await clock.sleep(Math.max(0, step.fromMs - FULL_RATE_MS), signal);
        // A fault that follows should find requests in flight.
        pace?.quicken();
        await clock.sleep(Math.min(step.fromMs, FULL_RATE_MS), signal);
        break;
      case 'fault': {
        const nodes = step.nodes && (await this.#chooseNodes(step.nodes, signal));
        if (nodes?.length === 0) {
          this.activities.startNothing(name);
          break;
        }
        const targets = step.request.targets.map((target) => (target === CHOSEN_NODES ? String(nodes) : target));
        return this.activities.beginFault({ ...step.request, targets }, step);
      }
      case 'load':
        await this.loader.load(step, signal);
        break;
      case 'drain':
        throw new Error('a rolling drain runs as steps of its own');
      case 'stop': {
        if (this.loader.isActive(step.step)) {
          await this.loader.unload(signal);
          break;
        }
        const endedMs = await this.activities.stop(step.step);
        if (step.optional !== true) {
          await this.#restarted.untilServingIfUnhindered(signal);
        }
        return endedMs;
      }
      case 'apply':
        await applyAll(client, step, clock, signal);
        break;
      case 'certificate':
        this.variables.set(step.saveAs, await createCertificate(step.service, this.#options, signal));
        break;
      case 'run':
        this.#save(step.saveAs, await runAndMatch(step, cluster, attempt), attempt);
        this.activities.noteCommand(step.command);
        break;
      case 'clients':
        await this.activities.startClients(name, step.request);
        break;
      case 'traffic':
        await this.activities.startTraffic(name, step.service, signal);
        break;
      case 'delete': {
        const { resource, name: object, ...where } = await findObject(client, step.object, signal);
        await client.delete(resource, object, where);
        break;
      }
      case 'until':
        return this.#until(step, attempt);
      case 'assert':
        do {
          const answer = await this.#check(step.condition, attempt);
          if (answer !== true) {
            throw new Error(step.forMs ? `after ${clock.now() - startedMs} ms ${answer}` : answer);
          }
          await clock.sleep(pollMs(clock.now() - startedMs, this.#options), signal);
        } while (clock.now() < startedMs + timeFor(step.forMs, profile));
        break;
      case 'parallel':
        await this.#runInParallel(step.branches, signal);
    }
    return undefined;
  }

  #save(name: string | undefined, value: string, { unrecorded }: Attempt): void {
    if (name === undefined) {
      return;
    }
    this.variables.set(name, value);
    if (unrecorded !== undefined) {
      this.#unrecordedNames.add(name);
    }
  }

  /** @returns when the condition became true; undefined if no event tells */
  async #until({ condition, withinMs, name }: Step & { kind: 'until' }, attempt: Attempt): Promise<number | undefined> {
    const { clock, profile, pace, record } = this.#options;
    const isMeasured = name !== undefined;
    let missedMs: number | undefined;
    const check = async (): Promise<true | string> => {
      const checkedMs = clock.now();
      // A load that has slowed down would find out late.
      if (isMeasured && condition.kind === 'writes') {
        pace?.quicken();
      }
      const answer = await this.#check(condition, attempt);
      if (answer !== true) {
        missedMs = checkedMs;
      }
      return answer;
    };
    const needsPromptPolls = isMeasured && (condition.kind === 'run' || condition.kind === 'converged');
    const hasChanged = needsPromptPolls ? record?.changes.hasChanged : undefined;
    const polling = { ...this.#options, signal: attempt.signal, hasChanged };
    await pollUntil(check, timeFor(withinMs, profile), polling, rowOf(condition).pauseMsMin?.(this.#options));
    this.#restarted.noteConditionMet(condition);
    if (condition.kind === 'workloads') {
      const changes = record?.changes.of(['pods']) ?? [];
      const outages = [...this.activities.outages.values()];
      return recoveredMs(this.loader.application?.workloads ?? [], { changes, outages }, clock.now());
    }
    const sighting = { missedMs, seenMs: clock.now() };
    const atMs = record && (await dateCondition(condition, sighting, this.#context(attempt), record));
    return atMs === undefined ? undefined : Math.min(atMs, sighting.seenMs);
  }

  /** A failed branch interrupts the others. All have ended on return, so none starts a fault after `stopAll`. */
  async #runInParallel(branches: readonly (readonly Step[])[], outer: AbortSignal): Promise<void> {
    const failure = new AbortController();
    const signal = AbortSignal.any([outer, failure.signal]);
    const runBranch = async (branch: readonly Step[]) => {
      const failed = await this.#runInOrder(branch, signal);
      if (failed !== undefined) {
        throw new Error(`the step "${failed.what}" failed`);
      }
    };
    await Promise.all(branches.map((branch) => runBranch(branch).catch((error: unknown) => failure.abort(error))));
    signal.throwIfAborted();
  }

  async #chooseNodes(choice: NodeChoice, signal: AbortSignal): Promise<readonly string[]> {
    const { client, clock, random } = this.#options;
    const list = (timeout: AbortSignal) => nodesMatching(client, choice.selector, AbortSignal.any([signal, timeout]));
    const nodes = await withTimeout(clock, LIST_MS_MAX, list);
    const { worst } = choice;
    const { application } = this.loader;
    const inOrder = application?.inDrainOrder(nodes) ?? nodes.map(nameOfNode);
    const names = worst === undefined ? inOrder : await application?.worstOf(nodes, worst, signal);
    if (names === undefined) {
      throw new Error('nothing is loaded');
    }
    return chooseNodes(names, choice, random);
  }

  /** The answer of a condition on a command quotes only what is recorded of the output. */
  async #check(condition: Condition, attempt: Attempt): Promise<true | string> {
    const answer = await checkCondition(condition, this.#context(attempt));
    return answer !== true && attempt.unrecorded !== undefined ? `output: ${attempt.output}` : answer;
  }

  #context(attempt: Attempt): ConditionContext {
    const { activities } = this;
    const { cluster } = this.#options;
    const { application } = this.loader;
    return {
      ...this.#options,
      clients: activities.clients,
      traffic: activities.traffic,
      noTraffic: activities.noTraffic,
      checkWorkloads: application && ((goal, signal) => application.check(goal, activities.lostNodes(), signal)),
      sinceMs: attempt.sinceMs,
      afterMs: this.afterMs,
      cluster: { members: () => cluster.members(), command: (words) => runCommand(words, cluster, attempt) },
      ledBefore: activities.ledBefore,
    };
  }
}
