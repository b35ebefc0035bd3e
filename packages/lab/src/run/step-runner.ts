import { type ApiClient, withTimeout } from '@wherry/client';
import type { Random } from '@wherry/daemon';
import { messageOf, withoutUndefined } from '@wherry/formats';
import { ApiLoad } from '../clients/api-load.ts';
import type { ApiLoadRequest } from '../clients/request.ts';
import type { ExperimentCluster } from '../cluster/experiment-cluster.ts';
import type { Member } from '../cluster/lab-cluster.ts';
import { CHOSEN_NODES, type Condition, type NodeChoice, type Step, timeFor } from '../experiments/experiment.ts';
import type { Observations } from '../facts/observations.ts';
import { observedClients } from '../facts/observed-transport.ts';
import type { Faults } from '../faults/record.ts';
import type { FaultRequest } from '../faults/request.ts';
import { FULL_RATE_MS, type Pace } from '../load/pace.ts';
import { Traffic } from '../load/traffic.ts';
import { type Attempt, runAndMatch, runCommand, withObstacles } from '../steps/attempt.ts';
import { createCertificate } from '../steps/certificate.ts';
import { daemonsNamed } from '../steps/check-cluster.ts';
import { withSavedValues } from '../steps/command-line.ts';
import { type ConditionContext, checkCondition } from '../steps/conditions.ts';
import { chooseNodes, nameOfNode, nodesMatching } from '../steps/nodes.ts';
import { applyAll, findObject } from '../steps/objects.ts';
import { planSteps } from '../steps/plan-steps.ts';
import { pollMs, pollMsMin, pollUntil } from '../steps/polling.ts';
import { reportWaits, type WaitOptions } from '../steps/report-waits.ts';
import { drainSteps } from '../steps/rolling-drain.ts';
import { recoveredMs } from '../workloads/harm.ts';
import { Loader } from '../workloads/loader.ts';
import { dateCondition, type RunRecord } from './date-condition.ts';
import { describeStep } from './describe.ts';
import { FaultLog } from './fault-log.ts';
import { NAMESPACE } from './invariant-checker.ts';
import { needsApi, RestartedDaemons } from './restarted-daemons.ts';
import type { Outage, StepResult } from './result.ts';

/** For a rolling drain without a name. */
const DRAIN_NAME = 'rolling drain';
const LIST_MS_MAX = 10_000;
const VISIT_MS_MAX = 2_000;
/** How long the requests to a loaded application may take to succeed. */
const FIRST_ANSWERS_MS_MAX = 20_000;
const kindsWithLeader = ['store', 'scheduler', 'controller-manager'];

export interface StepOptions
  extends Pick<ConditionContext, 'acknowledgedMs' | 'events' | 'gaps' | 'observed' | 'containers' | 'models'>,
    WaitOptions {
  readonly cluster: ExperimentCluster;
  readonly client: ApiClient;
  readonly faults: Faults;
  /** Without it, a condition is dated by the poll that saw it. */
  readonly record?: RunRecord;
  /** For virtual time: the background load becomes rarer while a step lasts, and polls more so than in real time. */
  readonly slowsDown?: boolean;
  readonly pace?: Pace;
  /** `{{etcdbump}}` in commands; 0 if absent. */
  readonly revisionBump?: number;
  /** Takes the error codes that `clients` steps get. */
  readonly observations?: Observations;
  /** Seeded, so that the same seed gives the same waits. */
  readonly random: Random;
  readonly profile: 'upstream' | 'fast';
  readonly signal: AbortSignal;
  /** Awaited when a named step has completed, or before it if it is a fault. */
  readonly onMoment?: (step: Step) => Promise<void>;
  /** Called before each step, which waits if it gets a promise. */
  readonly beforeStep?: (step: Step) => Promise<void> | undefined;
  /** Called when a `clients` step begins. */
  readonly onClients?: (name: string, load: ApiLoad) => void;
  /** Called as each step completes or fails. */
  readonly onStep: (result: StepResult, step: Step) => void;
}

/** Runs steps against a cluster. Faults, clients and traffic that they start go on until a `stop` step or `stopAll`. */
export class StepRunner {
  /** When each named step completed. A fault has its start, `stop` the fault's end, and `until` the time of its event. */
  readonly moments = new Map<string, number>();
  /** By step name, the first time that counts as after the step. Unlike moments, these times keep the order of the steps. */
  readonly afterMs = new Map<string, number>();
  /** By step name. Those that were stopped stay, because their requests are evaluated at the end. */
  readonly clients = new Map<string, ApiLoad>();
  readonly traffic = new Map<string, Traffic>();
  readonly faultLog: FaultLog;
  /** By fault ID. A `stop` step shortens the outage. */
  readonly outages: ReadonlyMap<string, Outage>;
  /** The daemons when the latest fault began. */
  members: readonly Member[] | undefined;
  /** What `{{name}}` stands for in steps. */
  readonly variables: Map<string, string>;
  readonly loader: Loader;
  /** Why a `traffic` step sends no requests, by its name. */
  readonly noTraffic = new Map<string, string>();
  readonly #options: StepOptions;
  /** How to stop what is active, by step name or fault ID. A fault returns the time of its end. */
  readonly #active = new Map<string, () => Promise<number> | Promise<void>>();
  readonly #restarted: RestartedDaemons;
  readonly #ledBefore = new Map<string, string>();

  constructor(options: StepOptions) {
    this.#options = options;
    this.loader = new Loader(options);
    this.faultLog = new FaultLog(options.faults, options.clock.now());
    this.outages = this.faultLog.outages;
    this.#restarted = new RestartedDaemons(this.outages, options);
    this.variables = new Map([
      ['folder', options.cluster.folder],
      ['etcdbump', String(options.revisionBump ?? 0)],
    ]);
  }

  /**
   * Stops at the first failed step that is not optional, because later steps depend on it.
   * @returns that step, if any
   */
  run(steps: readonly Step[]): Promise<StepResult | undefined> {
    const { profile, random, signal } = this.#options;
    return this.#runInOrder(planSteps(steps, profile, random), signal);
  }

  /** Stops clients and traffic, and then ends the faults. */
  async stopAll(): Promise<void> {
    for (const name of [...this.traffic.keys(), ...this.clients.keys(), ...this.#active.keys()])
      if (this.#active.has(name)) await this.#stop(name);
    await this.loader.close();
  }

  async #runInOrder(steps: readonly Step[], signal: AbortSignal): Promise<StepResult | undefined> {
    const { clock, beforeStep, onStep, onMoment, pace } = this.#options;
    // When the step before was over, and from when the next one looks for a write.
    let overMs = clock.now();
    let sinceMs = overMs;
    for (const step of steps) {
      if (step.kind === 'drain') {
        const failed = await this.#drain(step, signal);
        if (failed !== undefined) return failed;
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
      if (needsApi(step)) await this.#restarted.untilServing(signal);
      const attempt: Attempt = { startedMs: clock.now(), sinceMs, signal };
      let problem: string | undefined;
      let momentMs: number | undefined;
      // The record keeps the file's words, so that it has no saved secret and two runs have the same steps.
      let played: Step = step;
      pace?.quicken();
      try {
        const resolved = await this.#resolve(step);
        if ('condition' in resolved) played = resolved;
        if (step.name !== undefined && step.kind === 'fault') await onMoment?.(step);
        momentMs = await reportWaits(describeStep(step), this.#perform(resolved, attempt), this.#options);
        if (step.name !== undefined) this.#noteMoment(step.name, step, momentMs ?? clock.now(), overMs);
        if (step.name !== undefined && step.kind !== 'fault') await onMoment?.(step);
      } catch (error) {
        signal.throwIfAborted();
        problem = await withObstacles(messageOf(error), played, attempt, { ...this.#options, labNamespace: NAMESPACE });
      }
      overMs = momentMs === undefined || step.kind === 'fault' ? clock.now() : Math.max(overMs, momentMs);
      // A fault may have run out long before its `stop`.
      sinceMs = step.kind === 'stop' ? (momentMs ?? overMs) : overMs;
      const { startedMs, output, obstacles } = attempt;
      const failure = step.optional === true ? { ignoredProblem: problem } : { problem };
      const more = withoutUndefined({ note: step.note, phase: step.phase, ...failure, obstacles, output, momentMs });
      const result: StepResult = { what: describeStep(step), startedMs, endedMs: clock.now(), ...more };
      onStep(result, played);
      if (result.problem !== undefined) return result;
    }
    return undefined;
  }

  /** The step with the saved values, and with the name of the one daemon that its condition names by its kind. */
  async #resolve(given: Step): Promise<Step> {
    const step = withSavedValues(given, this.variables);
    if (!('condition' in step && 'daemon' in step.condition)) return step;
    const [daemon, second] = daemonsNamed(step.condition.daemon, await this.#options.cluster.members());
    return daemon === undefined || second !== undefined
      ? step
      : { ...step, condition: { ...step.condition, daemon: daemon.name } };
  }

  /**
   * Runs the commands as steps of their own. As an upgrade does, it ends at the first node that cannot be drained.
   * @returns the step that has failed, if it was not optional
   */
  async #drain(step: Step & { kind: 'drain' }, signal: AbortSignal): Promise<StepResult | undefined> {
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
      if (last !== undefined || !isDrained) return last;
    }
    return undefined;
  }

  /** Requests that fail before any fault say nothing about faults, so those to a loaded application must succeed first. */
  async #startTraffic(name: string, service: string, attempt: Attempt): Promise<void> {
    const { cluster, client, clock } = this.#options;
    if (this.traffic.has(name)) throw new Error(`there is traffic called "${name}" already`);
    try {
      const entry = this.loader.entryFor(service);
      const visit = await cluster.reach(entry ?? service, client);
      const isAnswered = async () => (await withTimeout(clock, VISIT_MS_MAX, visit)) !== undefined;
      const endMs = clock.now() + FIRST_ANSWERS_MS_MAX;
      while (entry !== undefined && !(await isAnswered())) {
        if (clock.now() > endMs) throw new Error('even before a fault, the Service does not answer "GET /" with 200');
        await clock.sleep(FULL_RATE_MS, attempt.signal);
      }
      const traffic = new Traffic(visit, clock);
      this.traffic.set(name, traffic);
      this.#active.set(name, () => traffic.stop());
    } catch (error) {
      this.noTraffic.set(name, messageOf(error));
      this.#active.set(name, async () => undefined);
      throw error;
    }
  }

  #lostNodes(): ReadonlySet<string> {
    const nowMs = this.#options.clock.now();
    return new Set([...this.outages.values()].flatMap(({ nodes = [], toMs }) => (toMs > nowMs ? nodes : [])));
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
          this.#active.set(name, async () => undefined);
          break;
        }
        const targets = step.request.targets.map((target) => (target === CHOSEN_NODES ? String(nodes) : target));
        return this.#beginFault({ ...step.request, targets }, step);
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
        const endedMs = await this.#stop(step.step);
        if (step.optional !== true) await this.#restarted.untilServingIfUnhindered(signal);
        return endedMs;
      }
      case 'apply':
        await applyAll(client, step, clock, signal);
        break;
      case 'certificate':
        this.variables.set(step.saveAs, await createCertificate(step.service, this.#options, signal));
        break;
      case 'run':
        await runAndMatch(step, cluster, attempt, this.variables);
        break;
      case 'clients':
        await this.#startClients(name, step.request);
        break;
      case 'traffic':
        await this.#startTraffic(name, step.service, attempt);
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
          if (answer !== true) throw new Error(step.forMs ? `after ${clock.now() - startedMs} ms ${answer}` : answer);
          await clock.sleep(pollMs(clock.now() - startedMs, this.#options), signal);
        } while (clock.now() < startedMs + timeFor(step.forMs, profile));
        break;
      case 'parallel':
        await this.#runInParallel(step.branches, signal);
    }
    return undefined;
  }

  /** @returns when the condition became true; undefined if no event tells */
  async #until({ condition, withinMs, name }: Step & { kind: 'until' }, attempt: Attempt): Promise<number | undefined> {
    const { clock, profile, pace, record } = this.#options;
    const isMeasured = name !== undefined;
    let missedMs: number | undefined;
    const check = async (): Promise<true | string> => {
      const checkedMs = clock.now();
      // A load that has slowed down would find out late.
      if (isMeasured && 'writes' in condition) pace?.quicken();
      const answer = await this.#check(condition, attempt);
      if (answer !== true) missedMs = checkedMs;
      return answer;
    };
    const needsPromptPolls = isMeasured && ('run' in condition || 'converged' in condition);
    const hasChanged = needsPromptPolls ? record?.changes.hasChanged : undefined;
    const polling = { ...this.#options, signal: attempt.signal, hasChanged };
    await pollUntil(check, timeFor(withinMs, profile), polling, pollMsMin(condition, this.#options));
    this.#restarted.noteConditionMet(condition);
    if ('workloads' in condition) {
      const changes = record?.changes.of(['pods']) ?? [];
      const outages = [...this.outages.values()];
      return recoveredMs(this.loader.application?.workloads ?? [], { changes, outages }, clock.now());
    }
    const sighting = { sinceMs: attempt.sinceMs, missedMs, seenMs: clock.now() };
    return record && dateCondition(condition, sighting, this.#context(attempt), record);
  }

  async #startClients(name: string, request: ApiLoadRequest): Promise<void> {
    const { cluster, clock, random, observations, slowsDown: isSimulated = false } = this.#options;
    if (this.#active.has(name)) throw new Error(`"${name}" is still running`);
    const load = new ApiLoad({ name, request, clock, random, observations, isSimulated });
    this.clients.set(name, load);
    this.#options.onClients?.(name, load);
    this.#active.set(name, () => load.stop());
    await load.start(async (clients) => {
      const transport = await cluster.connect({ clients });
      return observations ? observedClients(transport, observations) : transport;
    });
  }

  /** A failed branch interrupts the others. All have ended on return, so none starts a fault after `stopAll`. */
  async #runInParallel(branches: readonly (readonly Step[])[], outer: AbortSignal): Promise<void> {
    const failure = new AbortController();
    const signal = AbortSignal.any([outer, failure.signal]);
    const runBranch = async (branch: readonly Step[]) => {
      const failed = await this.#runInOrder(branch, signal);
      if (failed !== undefined) throw new Error(`the step "${failed.what}" failed`);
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
    if (names === undefined) throw new Error('nothing is loaded');
    return chooseNodes(names, choice, random);
  }

  async #beginFault(request: FaultRequest, { name, optional }: Step): Promise<number> {
    const { cluster, clock, faults } = this.#options;
    const members = await cluster.members();
    this.members = members;
    for (const kind of kindsWithLeader) {
      const leader = members.find((member) => member.kind === kind && member.leader);
      if (leader !== undefined) this.#ledBefore.set(kind, leader.name);
    }
    const { id, startedAt } = await faults.begin(request);
    this.faultLog.update();
    if (optional !== true) this.faultLog.require(id);
    this.#active.set(name ?? id, async () => {
      await faults.end(id);
      this.faultLog.update();
      return this.outages.get(id)?.toMs ?? clock.now();
    });
    return startedAt;
  }

  /** @returns for a fault, when it ended */
  async #stop(name: string): Promise<number | undefined> {
    const stop = this.#active.get(name);
    if (stop === undefined) throw new Error(`"${name}" is not running`);
    const endedMs = await stop();
    this.#active.delete(name);
    return endedMs ?? undefined;
  }

  #check(condition: Condition, attempt: Attempt): Promise<true | string> {
    return checkCondition(condition, attempt.sinceMs, this.#context(attempt));
  }

  #context(attempt: Attempt): ConditionContext {
    const { cluster } = this.#options;
    const { application } = this.loader;
    return {
      ...this.#options,
      clients: this.clients,
      traffic: this.traffic,
      noTraffic: this.noTraffic,
      ...(application && { checkWorkloads: (goal, signal) => application.check(goal, this.#lostNodes(), signal) }),
      afterMs: this.afterMs,
      cluster: { members: () => cluster.members(), command: (words) => runCommand(words, cluster, attempt) },
      ledBefore: this.#ledBefore,
    };
  }
}
