import { type ApiObject, groupVersion, type Node, type Resource, resources, StatusError } from '@wherry/api';
import { type ApiClient, readBody, undiciTransport, unlessNotFound } from '@wherry/client';
import type { Clock, Random } from '@wherry/daemon';
import { messageOf, withoutUndefined } from '@wherry/formats';
import { WatchHistory } from '../checks/watch-history.ts';
import type { LabCluster, Member } from '../cluster/lab-cluster.ts';
import { type Experiment, type Step, timeFor } from '../experiments/experiment.ts';
import type { FaultRequest } from '../faults/request.ts';
import { Crowd } from '../load/crowd.ts';
import type { LostWriteWindow } from '../load/numbered-writer.ts';
import { nodePortUrl, Traffic } from '../load/traffic.ts';
import type { TimelineEvent } from '../record/event.ts';
import { type Cpus, type HostLoad, measureLoad } from '../record/host-load.ts';
import { splitArguments, substituteVariables } from './command-line.ts';
import { type ConditionContext, checkCondition, parseObjectPath } from './conditions.ts';
import { describeStep } from './describe.ts';
import { evaluateRun, runVerdict } from './evaluate.ts';
import { InvariantChecker, NAMESPACE } from './invariant-checker.ts';
import { commandOutages, faultOutage } from './outages.ts';
import type { DoneStep } from './perform-fault.ts';
import { planSteps } from './plan-steps.ts';
import { Recorder } from './recorder.ts';
import { reloadingClient } from './reloading-client.ts';
import type { Outage, RunResult, StepResult } from './result.ts';
import { leaderSpans, nodeSpans, podSpans } from './spans.ts';

const POLL_MS = 50;
const WARM_WRITES = 20;
const READY_MS_MAX = 60_000;
const RECOVERY_MS_MAX = 60_000;
const OUTPUT_CHARACTERS_MAX = 4_000;
const kindsWithLeader = ['store', 'scheduler', 'controller-manager'];

/** Starts and ends faults. A fault ends with this process at the latest. */
export interface Faults {
  begin(request: FaultRequest): Promise<{ readonly id: string; readonly steps: readonly DoneStep[] }>;
  end(id: string): Promise<void>;
}

export interface RunOptions {
  readonly cluster: LabCluster;
  readonly faults: Faults;
  readonly clock: Clock;
  /** Without it the host's load is not measured, and the result has no `host` and no `verdict`. */
  readonly cpus?: Cpus;
  /** Seeded, so that the same seed gives the same waits. */
  readonly random: Random;
  readonly seed: number;
  readonly profile: 'upstream' | 'fast';
  readonly command: string;
  readonly node: string;
  readonly signal: AbortSignal;
  /** Called as each step completes. */
  readonly onStep: (result: StepResult) => void;
}

/** Runs an experiment on a healthy cluster, under background load and while checking invariants. */
export async function runExperiment(experiment: Experiment, options: RunOptions): Promise<RunResult> {
  const client = await reloadingClient(options.cluster, options.clock);
  try {
    return await new Run(experiment, options, client).execute();
  } finally {
    await client.close();
  }
}

class Run {
  readonly #experiment: Experiment;
  readonly #options: RunOptions;
  readonly #client: ApiClient;
  readonly #checker: InvariantChecker;
  readonly #recorder: Recorder;
  readonly #nodes: WatchHistory<Node>;
  readonly #moments = new Map<string, number>();
  /** IDs of active faults, by step name. */
  readonly #faults = new Map<string, string>();
  readonly #crowds = new Map<string, Crowd>();
  /** Stopped traffic stays here, because its requests are checked at the end. */
  readonly #traffic = new Map<string, Traffic>();
  /** Command output saved by `remember`. */
  readonly #remembered: Map<string, string>;
  /** By fault ID. A `mend` step shortens the outage. */
  readonly #outages = new Map<string, Omit<Outage, 'toMs'> & { toMs: number }>();
  /** The daemons at the start, or when the latest fault began. */
  #members: readonly Member[] = [];
  /** What the current step's command printed. */
  #output: string | undefined;
  readonly #ledBefore = new Map<string, string>();
  readonly #steps: StepResult[] = [];

  constructor(experiment: Experiment, options: RunOptions, client: ApiClient) {
    this.#experiment = experiment;
    this.#options = options;
    this.#client = client;
    const { clock, cluster } = options;
    this.#remembered = new Map([['folder', cluster.folder]]);
    this.#checker = new InvariantChecker(cluster, client, clock, experiment.forgets !== undefined);
    this.#recorder = new Recorder(cluster);
    this.#nodes = new WatchHistory('nodes', client, resources.nodes, clock, true);
  }

  async execute(): Promise<RunResult> {
    const { clock, cpus } = this.#options;
    const ended = new AbortController();
    await this.#makeNamespace();
    const server = await fetchServerVersion(this.#client);
    await this.#checker.start();
    try {
      await this.#nodes.start();
      this.#members = await this.#options.cluster.members();
      await this.#until(async () => this.#checker.writer.acknowledged >= WARM_WRITES || 'no writes yet', READY_MS_MAX);
      const startedMs = clock.now();
      await this.#recorder.start(startedMs);
      const load = cpus && measureLoad(cpus, clock, ended.signal);
      await this.#runSteps();
      await this.#endAllFaults();
      await this.#until(() => this.#hasRecovered(), RECOVERY_MS_MAX).catch((error: Error) =>
        this.#recordStep('writes are acknowledged again', clock.now(), error.message),
      );
      ended.abort();
      await this.#checker.stop();
      return withLoad(await this.#result(startedMs, server), await load);
    } finally {
      ended.abort();
      await this.#checker.stop();
      await this.#nodes.stop();
      await this.#endAllFaults();
      // Best effort: the cluster may no longer respond.
      await this.#client.delete(resources.namespaces, NAMESPACE).catch(() => undefined);
    }
  }

  #forgotten(): LostWriteWindow | undefined {
    const { forgets } = this.#experiment;
    if (forgets === undefined) return undefined;
    const [fromMs, toMs] = [this.#moments.get(forgets.from), this.#moments.get(forgets.to)];
    return fromMs === undefined || toMs === undefined ? undefined : { fromMs, toMs };
  }

  async #result(startedMs: number, server: string): Promise<RunResult> {
    const { profile, seed, command, node, clock } = this.#options;
    const { name, title, learn } = this.#experiment;
    const { writer, pods } = this.#checker;
    const endedMs = clock.now();
    const events = await this.#recorder.stop(this.#steps.map(stepEvent), isOwnWrite);
    const visits = [...this.#traffic.values()].flatMap((traffic) => traffic.visits);
    const outcome = evaluateRun(this.#experiment, profile, this.#moments, {
      longestPauseMs: (fromMs, toMs) => writer.longestGapMs(fromMs, toMs),
      invariants: await this.#checker.invariants(events, visits, this.#forgotten()),
    });
    const since = (times: readonly number[]) => times.filter((time) => time >= startedMs);
    const { true: answered = [], false: failed = [] } = Object.groupBy(
      visits,
      ({ answer }) => `${answer !== undefined}`,
    );
    const acknowledgedMs = since(writer.acknowledgedMs);
    const tookMs = writer.tookMs.slice(writer.tookMs.length - acknowledgedMs.length);
    const traffic = {
      acknowledgedMs: answered.map(({ sentMs }) => sentMs),
      failedMs: failed.map(({ sentMs }) => sentMs),
      tookMs: answered.map((visit) => visit.tookMs ?? 0),
    };
    const load = {
      writes: { acknowledgedMs, failedMs: since(writer.failedMs), tookMs },
      ...(visits.length === 0 ? {} : { traffic }),
    };
    const held = this.#steps.every(({ problem }) => problem === undefined) && outcome.held;
    const run = { experiment: name, title, learn, profile, seed, command, node, server, startedMs, endedMs };
    const outages = [...this.#outages.values(), ...commandOutages(this.#steps, this.#members, endedMs)];
    const lanes = this.#members.map((member) => member.name);
    const own = pods.events.filter(({ object }) => object.metadata?.namespace !== 'kube-system');
    const spans = [
      ...leaderSpans(events, outages, endedMs),
      ...nodeSpans(this.#nodes.events, startedMs, endedMs),
      ...podSpans(own, startedMs, endedMs),
    ];
    return { ...run, steps: this.#steps, ...outcome, ...load, outages, spans, lanes, events, held };
  }

  /** Stops at the first failed step, because later steps depend on it. */
  async #runSteps(): Promise<void> {
    for (const step of planSteps(this.#experiment.steps, this.#options.profile, this.#options.random)) {
      const startedMs = this.#options.clock.now();
      try {
        await this.#runStep(step, startedMs);
      } catch (error) {
        this.#options.signal.throwIfAborted();
        const problem = messageOf(error);
        this.#recordStep(describeStep(step), startedMs, problem, step);
        return;
      }
      this.#recordStep(describeStep(step), startedMs, undefined, step);
    }
  }

  #recordStep(what: string, startedMs: number, problem?: string, step?: Step): void {
    const endedMs = this.#options.clock.now();
    const isOrigin = step?.as !== undefined && step.as === this.#experiment.expect[0]?.from;
    const more = withoutUndefined({ note: step?.note, problem, output: this.#output });
    const result: StepResult = { what, startedMs, endedMs, ...more, ...(isOrigin && { isOrigin }) };
    this.#output = undefined;
    this.#steps.push(result);
    this.#options.onStep(result);
  }

  async #runStep(step: Step, startedMs: number): Promise<void> {
    const { clock, signal, profile } = this.#options;
    let atMs: number | undefined;
    switch (step.kind) {
      case 'wait':
        await clock.sleep(step.fromMs, signal);
        break;
      case 'fault': {
        await this.#rememberLeaders();
        atMs = clock.now();
        const { id, steps } = await this.#options.faults.begin(step.request);
        this.#faults.set(step.as ?? id, id);
        const planned = steps.map((done) => done.step);
        this.#outages.set(id, faultOutage(step.request, planned, this.#members, atMs));
        break;
      }
      case 'mend':
        await this.#endFault(step.fault);
        break;
      case 'apply':
        await this.#applyAll(step);
        break;
      case 'run':
        await this.#command(step);
        break;
      case 'crowd': {
        const connection = await this.#options.cluster.connection();
        const transport = undiciTransport({ ...connection, connectionsMax: step.request.clients });
        const crowd = new Crowd(transport, step.request, clock);
        this.#crowds.set(step.as ?? '', crowd);
        crowd.start();
        break;
      }
      case 'traffic':
        if (this.#traffic.has(step.as ?? '')) throw new Error(`there is traffic called "${step.as}" already`);
        this.#traffic.set(step.as ?? '', new Traffic(await nodePortUrl(this.#client, step.service), clock));
        break;
      case 'delete': {
        const { resource, name, ...where } = parseObjectPath(step.object);
        await this.#client.delete(resource, name, where);
        break;
      }
      case 'until':
        await this.#until(
          () => checkCondition(step.condition, startedMs, this.#conditionContext()),
          timeFor(step.withinMs, profile),
        );
        break;
      case 'holds': {
        const endMs = startedMs + timeFor(step.forMs, profile);
        for (; clock.now() < endMs; await clock.sleep(POLL_MS, signal)) {
          const answer = await checkCondition(step.condition, startedMs, this.#conditionContext());
          if (answer !== true) throw new Error(`after ${clock.now() - startedMs} ms ${answer}`);
        }
      }
    }
    if (step.as !== undefined) this.#moments.set(step.as, atMs ?? clock.now());
  }

  async #command({ command, fails, says, remember }: Step & { readonly kind: 'run' }): Promise<void> {
    const { code, output } = await this.#runCommand(splitArguments(substituteVariables(command, this.#remembered)));
    if ((code !== 0) !== fails) throw new Error(`the command exited with code ${code}: ${output.trim().slice(-500)}`);
    const found =
      says === undefined ? [output.trim()] : new RegExp(substituteVariables(says, this.#remembered), 'm').exec(output);
    if (found === null) throw new Error(`unexpected output: ${output.trim().slice(-500)}`);
    if (remember !== undefined) this.#remembered.set(remember, found[1] ?? found[0] ?? '');
  }

  async #runCommand(words: readonly string[]): ReturnType<LabCluster['command']> {
    const result = await this.#options.cluster.command(words);
    this.#output = result.output.trimEnd().slice(-OUTPUT_CHARACTERS_MAX) || undefined;
    return result;
  }

  #conditionContext(): ConditionContext {
    return {
      crowds: this.#crowds,
      traffic: this.#traffic,
      events: () => this.#recorder.logged(),
      remembered: this.#remembered,
      cluster: { ...this.#options.cluster, command: (words) => this.#runCommand(words) },
      client: this.#client,
      lastWriteMs: () => this.#checker.writer.acknowledgedMs.at(-1) ?? 0,
      nowMs: () => this.#options.clock.now(),
      ledBefore: this.#ledBefore,
    };
  }

  /** Polls until `check` returns true. @throws Error with the last observed state on timeout */
  async #until(check: () => Promise<true | string>, msMax: number): Promise<void> {
    const { clock, signal } = this.#options;
    const endMs = clock.now() + msMax;
    for (;;) {
      // An error during a fault only means that the condition does not hold yet.
      const answer = await check().catch(messageOf);
      if (answer === true) return;
      if (clock.now() > endMs) throw new Error(`not within ${msMax} ms: ${answer}`);
      await clock.sleep(POLL_MS, signal);
    }
  }

  async #rememberLeaders(): Promise<void> {
    const members = await this.#options.cluster.members();
    this.#members = members;
    for (const kind of kindsWithLeader) {
      const leader = members.find((member) => member.kind === kind && member.leader);
      if (leader !== undefined) this.#ledBefore.set(kind, leader.name);
    }
  }

  async #applyAll({ objects, fails }: Step & { readonly kind: 'apply' }): Promise<void> {
    try {
      for (const object of objects) await this.#apply(object);
    } catch (error) {
      if (fails && error instanceof StatusError) return;
      throw error;
    }
    if (fails) throw new Error('nothing was refused');
  }

  async #apply(object: ApiObject): Promise<void> {
    const resource = findResource(object);
    const namespace = object.metadata?.namespace ?? 'default';
    const where = resource.namespaced ? { namespace } : {};
    await this.#client.apply(resource, object, { fieldManager: 'wherry-lab', force: true, ...where });
  }

  async #makeNamespace(): Promise<void> {
    await this.#until(async () => {
      const found = await unlessNotFound(this.#client.get(resources.namespaces, NAMESPACE));
      // Left over from a run that has just finished.
      if (found?.metadata?.deletionTimestamp !== undefined) return `namespace ${NAMESPACE} is still terminating`;
      if (found !== undefined) {
        // Left over from a run that was killed. Its objects have values that this run's history would not explain.
        await this.#client.delete(resources.namespaces, NAMESPACE);
        return `namespace ${NAMESPACE} of an earlier run is being deleted`;
      }
      await this.#client.create(resources.namespaces, { metadata: { name: NAMESPACE } });
      return true;
    }, READY_MS_MAX);
  }

  async #hasRecovered(): Promise<true | string> {
    const sinceMs = this.#steps.at(-1)?.endedMs ?? 0;
    return checkCondition({ writes: 'acknowledged' }, sinceMs, this.#conditionContext());
  }

  async #endFault(name: string): Promise<void> {
    if (this.#traffic.has(name)) return this.#traffic.get(name)?.stop();
    const crowd = this.#crowds.get(name);
    if (crowd !== undefined) {
      this.#crowds.delete(name);
      await crowd.stop();
      return;
    }
    const id = this.#faults.get(name);
    if (id === undefined) throw new Error(`there is no fault "${name}" to end`);
    await this.#options.faults.end(id);
    this.#faults.delete(name);
    const outage = this.#outages.get(id);
    if (outage !== undefined) outage.toMs = Math.min(outage.toMs, this.#options.clock.now());
  }

  async #endAllFaults(): Promise<void> {
    for (const name of [...this.#traffic.keys(), ...this.#crowds.keys(), ...this.#faults.keys()])
      await this.#endFault(name);
  }
}

const withLoad = (result: RunResult, host: HostLoad | undefined): RunResult =>
  host === undefined ? result : { ...result, host, verdict: runVerdict(result, host) };

async function fetchServerVersion(client: ApiClient): Promise<string> {
  const body = await readBody(await client.raw({ method: 'GET', path: '/version' }));
  return (JSON.parse(String(body)) as { readonly gitVersion: string }).gitVersion;
}

function findResource({ apiVersion, kind }: ApiObject): Resource<ApiObject> {
  const all: readonly Resource<ApiObject>[] = Object.values(resources);
  const found = all.find((each) => each.kind === kind && groupVersion(each) === apiVersion);
  if (found === undefined) throw new Error(`There is no kind ${kind} in ${apiVersion}`);
  return found;
}

/** The background writer's requests. There are thousands, so they are drawn as ticks instead of events. */
const isOwnWrite = ({ kind, text }: TimelineEvent): boolean =>
  kind === 'request' && text.includes(` configmaps/${NAMESPACE}/`);

const stepEvent = ({ what, note, problem, startedMs }: StepResult): TimelineEvent => ({
  atMs: startedMs,
  lane: 'lab',
  kind: 'step',
  text: what,
  ...(note === undefined && problem === undefined
    ? {}
    : { details: [note, problem].filter((line) => line !== undefined) }),
});
