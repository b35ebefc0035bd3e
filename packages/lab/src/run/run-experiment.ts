// One run of an experiment, on any kind of cluster.
//
// The problem. A failure can be judged only by what clients saw meanwhile and by what the daemons did. Neither can be
// found out afterwards, and the cluster may be down when the question is asked.
//
// The idea. The observers start before the first step: a background load of writes, reads and watches, and a recorder
// of the daemons' logs. Then the steps are played. Only when all faults have ended are the invariants checked and the
// expectations measured, from what the observers have kept.
//
// The invariant. However the run ends, its faults are ended and its observers are stopped.
import { resources } from '@wherry/api';
import { ApiClient, readBody, type Transport, unlessNotFound, withTimeout } from '@wherry/client';
import { withoutUndefined } from '@wherry/formats';
import type { RequestOutcome } from '../clients/tally.ts';
import { Gauges } from '../counts/gauges.ts';
import { DEFAULT_DAEMON } from '../counts/metrics.ts';
import type { ClusterFailures } from '../experiments/experiment.ts';
import {
  allSteps,
  awaitsConvergence,
  type Experiment,
  hasLimits,
  isQuiet,
  type Step,
} from '../experiments/experiment.ts';
import { BadExperiment } from '../experiments/read-file.ts';
import { redactParameters } from '../experiments/redact.ts';
import { AbsenceObserver } from '../facts/absences.ts';
import { allObservations, type Exit, factsOf } from '../facts/facts.ts';
import { type Observation, Observations } from '../facts/observations.ts';
import { isLimit } from '../faults/limits.ts';
import { running } from '../faults/select.ts';
import type { LostWriteWindow } from '../load/numbered-writer.ts';
import { Pace } from '../load/pace.ts';
import type { DaemonState, Member } from '../members/member.ts';
import type { TimelineEvent } from '../record/event.ts';
import { type Cpus, measureLoad } from '../record/host-load.ts';
import { awaitWrite } from '../steps/await-write.ts';
import { impossibleStep } from '../steps/check-cluster.ts';
import { giveZones, nameOfNode } from '../steps/nodes.ts';
import { NeverHolds, pollUntil } from '../steps/polling.ts';
import { reportWaits } from '../steps/report-waits.ts';
import { drainedNode } from '../steps/rolling-drain.ts';
import type { WorkloadResult } from '../workloads/harm.ts';
import { CurveSampler } from './curves.ts';
import { describeStep } from './describe.ts';
import { evaluateRun, periodOf, runVerdict } from './evaluate.ts';
import { ownExits } from './exits.ts';
import { InvariantChecker, NAMESPACE } from './invariant-checker.ts';
import { runRulesOf } from './mitigations.ts';
import { ObjectChanges } from './object-changes.ts';
import { commandOutages } from './outages.ts';
import type { PlayedRun, PlayedStep } from './played-run.ts';
import { Recorder } from './recorder.ts';
import type { LiveStep, Outage, RunResult, StepResult } from './result.ts';
import { leaderSpans, nodeSpans, podSpans } from './spans.ts';
import { type StepOptions, StepRunner } from './step-runner.ts';

const REQUEST_MS_MAX = 10_000;
const WARM_WRITES = 20;
const READY_MS_MAX = 60_000;
/** An API server writes an audit event after its answer, and the log of a host takes time to arrive. */
const AUDIT_DELAY_MS_MAX = 5_000;
/** A run goes on this long after its steps, so that its facts include what the last step has set off. */
const AFTERWARDS_MS = 5_000;

/** The options of the steps that a run provides itself. */
type OwnOptions =
  | 'owner'
  | 'client'
  | 'acknowledgedMs'
  | 'record'
  | 'events'
  | 'gaps'
  | 'observed'
  | 'observations'
  | 'onStep'
  | 'onMoment'
  | 'pace';

/** A program that acts on the cluster itself, after the experiment's steps. */
export interface OutsideScript {
  /** Resolves when the program is done, and all its faults have ended. */
  run(onStep: (result: StepResult) => void): Promise<void>;
}

export interface RunOptions
  extends Omit<StepOptions, OwnOptions | 'containers' | 'models' | 'revisionBump'>,
    ClusterFailures {
  /** If this is absent, the host's load is not measured, and the result has no `host`. */
  readonly cpus?: Cpus;
  /** Whether the cluster has any of upstream's programs. */
  readonly isOfficial?: boolean;
  readonly outside?: OutsideScript;
  /** Set if others may be using the cluster. The run then takes over nothing that it finds there. */
  readonly isGuest?: boolean;
  readonly seed: number;
  readonly command: string;
  readonly node: string;
  /** Called as each step completes. */
  readonly onStep: (result: LiveStep) => void;
}

/** Runs an experiment on a healthy cluster, under background load and while checking invariants. */
export async function runExperiment(experiment: Experiment, options: RunOptions): Promise<PlayedRun> {
  const transport = await options.cluster.connect();
  try {
    return await new Run(experiment, options, transport).execute();
  } finally {
    await transport.close();
  }
}

class Run {
  readonly #experiment: Experiment;
  readonly #options: RunOptions;
  readonly #client: ApiClient;
  readonly #checker: InvariantChecker;
  readonly #recorder: Recorder;
  readonly #changes: ObjectChanges;
  readonly #runner: StepRunner;
  readonly #observations: Observations;
  readonly #absences: AbsenceObserver;
  /** The daemons at the start. */
  #members: readonly Member[] = [];
  readonly #gauges: Gauges;
  readonly #steps: StepResult[] = [];
  /** The steps of an outside script are left out. */
  readonly #played: PlayedStep[] = [];
  #startedMs = Number.POSITIVE_INFINITY;
  #endsBroken = false;

  constructor(experiment: Experiment, options: RunOptions, transport: Transport) {
    this.#experiment = experiment;
    this.#options = options;
    const client = new ApiClient(transport);
    this.#client = client;
    const { clock, cluster, isOfficial = false, slowsDown = false } = options;
    const forgets = experiment.allowDataLoss !== undefined;
    const { revisionBump, keepsHistory } = runRulesOf(options);
    const pace = new Pace(clock, () => slowsDown && !this.#measuresWrites());
    // While something is amiss, a simulation has the full load too.
    const observations = new Observations(clock, () => pace.quicken());
    this.#observations = observations;
    this.#absences = new AbsenceObserver(() => cluster.daemons(), clock);
    const hasDeadlines = awaitsConvergence(experiment.steps);
    const isAboutWorkloads = hasDeadlines && experiment.cluster.nodes > 0 && experiment.expect.length === 0;
    const hasLightLoad = hasLimits(experiment.steps) || isAboutWorkloads;
    const compactsEarly =
      experiment.cluster.kubeApiserverArg?.some((arg) => arg.startsWith('etcd-compaction-interval=')) === true;
    const circumstances = {
      podsMayExpire: forgets || compactsEarly || isOfficial || !keepsHistory,
      slowsDown,
      hasLightLoad,
      hasDeadlines,
      observations,
      pace,
    };
    this.#checker = new InvariantChecker(cluster, transport, clock, circumstances);
    this.#recorder = new Recorder(cluster);
    this.#changes = new ObjectChanges(this.#checker, client, clock);
    this.#gauges = new Gauges(experiment.expect, {
      clock,
      client,
      labNamespace: NAMESPACE,
      changesOf: (plural) => this.#changes.of([plural]) ?? [],
      scrape: (daemon) => this.#scrape(daemon),
    });
    this.#runner = new StepRunner({
      ...options,
      owner: `lab ${experiment.name}`,
      revisionBump,
      client,
      pace,
      containers: this.#checker.containers,
      models: this.#checker.models,
      acknowledgedMs: this.#checker.writer.acknowledgedMs,
      record: { events: () => this.#recorder.inOrder(), outages: () => this.#outages(), changes: this.#changes },
      events: () => this.#recorder.logged(),
      gaps: () => this.#recorder.gaps,
      observations,
      observed: (fromMs) => this.#observedFrom(fromMs),
      onMoment: (step) => this.#gauges.readAt(step),
      onStep: (result, step) => this.#recordStep(result, step),
    });
  }

  async execute(): Promise<PlayedRun> {
    const { clock, cpus } = this.#options;
    const ended = new AbortController();
    const during = <T>(what: string, work: Promise<T>) => reportWaits(what, work, this.#options);
    await during(`create the namespace ${NAMESPACE}`, this.#makeNamespace());
    const server = await fetchServerVersion(this.#client);
    const { zones } = this.#experiment.cluster;
    // The nodes of another Kubernetes are not the lab's to label.
    const isOwn = zones !== undefined && (await this.#options.cluster.members()).length > 0;
    if (isOwn) {
      await giveZones(this.#client, zones);
    }
    try {
      await during('start the background load', this.#warmUp());
      this.#rejectImpossibleStep();
      const hasLoad = !isQuiet(this.#experiment.steps);
      if (!hasLoad) {
        await this.#checker.stopRequests();
      }
      const startedMs = clock.now();
      this.#startedMs = startedMs;
      await this.#recorder.start(startedMs);
      const load = cpus && measureLoad(cpus, clock, ended.signal);
      const observing = this.#absences.run(ended.signal);
      const sampler = this.#newSampler();
      const sampling = sampler?.run(ended.signal);
      await this.#runner.run(this.#experiment.steps);
      await this.#gauges.stop();
      await this.#options.outside?.run((step) => this.#recordStep(step));
      await during('end the faults', this.#runner.stopAll());
      this.#endsBroken = hasLoad && !(await during('wait for a write after the last step', this.#takesWritesAgain()));
      const { faults, failed } = await this.#runner.activities.faultLog.judge(clock.now());
      for (const step of failed) {
        this.#recordStep(step);
      }
      await clock.sleep(AFTERWARDS_MS, this.#options.signal);
      ended.abort();
      await observing;
      await sampling;
      await during('stop the background load', this.#checker.stopLoad());
      const result = await during('check the invariants', this.#result(startedMs, server));
      const host = await load;
      const more = { faults, ...(host && { host }), ...(sampler && { curves: sampler.curves }) };
      return this.#playedRun({ ...result, facts: factsOf(result), ...more, verdict: runVerdict(result, host) });
    } finally {
      ended.abort();
      await this.#checker.stopLoad();
      await this.#checker.watchers.stop();
      await this.#gauges.stop();
      await this.#changes.stop();
      this.#checker.models?.stop();
      await during('end the faults', this.#runner.stopAll());
      // Best effort: the cluster may no longer respond.
      await withTimeout(clock, REQUEST_MS_MAX, (signal) =>
        this.#client.delete(resources.namespaces, NAMESPACE, { signal }),
      ).catch(() => undefined);
    }
  }

  /** @throws BadExperiment */
  #rejectImpossibleStep(): void {
    const nodes = this.#checker.watchers.nodes.events.map(({ object }) => nameOfNode(object));
    const cluster = { members: this.#members, nodes, isSimulated: this.#checker.models !== undefined };
    const { step, problem } = impossibleStep(this.#experiment.steps, cluster) ?? {};
    if (step !== undefined) {
      throw new BadExperiment(`The step "${describeStep(step)}" can never pass: ${problem}`);
    }
  }

  #newSampler(): CurveSampler | undefined {
    const { steps } = this.#experiment;
    if (!hasLimits(steps) && !allSteps(steps).some(({ kind }) => kind === 'clients')) {
      return undefined;
    }
    const { clock } = this.#options;
    return new CurveSampler({ clock, clients: this.#runner.activities.clients, daemons: () => this.#limitedDaemons() });
  }

  /** The daemons that have, or have had, a limit. */
  async #limitedDaemons(): Promise<readonly DaemonState[]> {
    const names = [...this.#runner.activities.outages.values()].flatMap(({ kind, members }) =>
      isLimit(kind) ? members : [],
    );
    if (names.length === 0) {
      return [];
    }
    const daemons = await this.#options.cluster.daemons();
    return daemons.filter(({ name }) => names.includes(name));
  }

  async #warmUp(): Promise<void> {
    await this.#checker.start();
    // Upstream's programs log no waits, but their Leases show some.
    await this.#changes.start(this.#experiment, this.#options.isOfficial ? ['leases'] : []);
    this.#members = await this.#options.cluster.members();
    await this.#until(async () => this.#checker.writer.acknowledged >= WARM_WRITES || 'no writes yet', READY_MS_MAX);
  }

  /** Whether an expectation on the background writes has begun and not ended. It needs their full rate. */
  #measuresWrites(): boolean {
    const { moments } = this.#runner;
    return this.#experiment.expect.some(
      ({ measure, of, from = '', to }) =>
        ['writeGap', 'latency', 'errorRate'].includes(measure) &&
        of === undefined &&
        moments.has(from) &&
        !moments.has(to),
    );
  }

  #outages(): readonly Outage[] {
    const members = this.#runner.activities.members ?? this.#members;
    return [
      ...this.#runner.activities.outages.values(),
      ...commandOutages(this.#steps, members, this.#options.clock.now()),
    ];
  }

  #exits(events: readonly TimelineEvent[]): readonly Exit[] {
    return ownExits(this.#absences.absences, { outages: this.#outages(), steps: this.#steps, events });
  }

  async #observedFrom(fromMs: number): Promise<readonly Observation[]> {
    const events = await this.#recorder.logged(this.#hasWrittenBy(this.#options.clock.now() - AUDIT_DELAY_MS_MAX));
    const observations = this.#observations.firstFrom(fromMs);
    return allObservations({ observations, exits: this.#exits(events), events });
  }

  /** Whether a write of the background load was acknowledged between the start of the record and this time. */
  #hasWrittenBy(toMs: number): boolean {
    const firstMs = this.#checker.writer.acknowledgedMs.find((atMs) => atMs > this.#startedMs);
    return firstMs !== undefined && firstMs <= toMs;
  }

  #allowedLoss(): LostWriteWindow | undefined {
    const { allowDataLoss } = this.#experiment;
    if (allowDataLoss === undefined) {
      return undefined;
    }
    const fromMs = this.#runner.moments.get(allowDataLoss.from);
    const toMs = this.#runner.afterMs.get(allowDataLoss.to);
    if (fromMs === undefined || toMs === undefined) {
      return undefined;
    }
    return { fromMs, toMs, revisionGoesBack: allowDataLoss.revisionGoesBack };
  }

  async #result(startedMs: number, server: string): Promise<Omit<RunResult, 'faults' | 'verdict'>> {
    const { profile, seed, command, node, clock } = this.#options;
    const { name, title, summary, description, incident, parameters, secretParameters } = this.#experiment;
    const { writer, watchers } = this.#checker;
    const endedMs = clock.now();
    const observations = this.#observations.all;
    const outages = this.#outages();
    const events = await this.#recorder.stop(this.#steps.map(stepEvent), this.#hasWrittenBy(endedMs));
    const { gaps } = this.#recorder;
    const exits = this.#exits(events);
    const visits = [...this.#runner.activities.traffic.values()].flatMap((traffic) => traffic.visits);
    const members = this.#runner.activities.members ?? this.#members;
    const outcome = evaluateRun(this.#experiment, profile, this.#runner.moments, {
      steps: this.#steps,
      afterMs: this.#runner.afterMs,
      longestPauseMs: (fromMs, toMs) => writer.longestGapMs(fromMs, toMs),
      requests: (step) => this.#requestsOf(step),
      scrape: (daemon, step) => this.#gauges.scrapeAt(daemon, step),
      series: (expectation) => this.#gauges.seriesOf(expectation),
      noTraffic: this.#runner.activities.noTraffic,
      workloads: (fromMs, toMs) => this.#harmIn(fromMs, toMs),
      listed: (expectation) => this.#gauges.listedFor(expectation),
      invariants: await this.#checker.invariants({
        startedMs,
        events,
        outages,
        exits,
        visits,
        forgotten: this.#allowedLoss(),
        gaps,
        endsBroken: this.#endsBroken,
      }),
    });
    const since = (times: readonly number[]) => times.filter((time) => time >= startedMs);
    const { true: answered = [], false: failed = [] } = Object.groupBy(
      visits,
      ({ answer }) => `${answer !== undefined}`,
    );
    const acknowledgedMs = since(writer.acknowledgedMs);
    const tookMs = writer.tookMs.slice(writer.tookMs.length - acknowledgedMs.length);
    const failedMs = since(writer.failedMs);
    const failedAfterMs = writer.failedAfterMs.slice(writer.failedAfterMs.length - failedMs.length);
    const traffic = {
      acknowledgedMs: answered.map(({ sentMs }) => sentMs),
      failedMs: failed.map(({ sentMs }) => sentMs),
      tookMs: answered.map((visit) => visit.tookMs ?? 0),
      failedAfterMs: failed.map((visit) => visit.failedAfterMs ?? 0),
    };
    const load = {
      writes: { acknowledgedMs, failedMs, tookMs, failedAfterMs },
      ...(visits.length === 0 ? {} : { traffic }),
    };
    const held = this.#steps.every(({ problem }) => problem === undefined) && outcome.held;
    const run = { experiment: name, title, description, profile, seed, command, node, server, startedMs, endedMs };
    const lanes = members.map((member) => member.name);
    const inRun = ({ atMs }: { readonly atMs: number }) => atMs <= endedMs;
    const own = watchers.pods.events
      .filter(inRun)
      .filter(({ object }) => !['kube-system', NAMESPACE].includes(object.metadata?.namespace ?? ''));
    const spans = [
      ...leaderSpans(events, outages, endedMs),
      ...nodeSpans(watchers.nodes.events.filter(inRun), startedMs, endedMs),
      ...podSpans(own, startedMs, endedMs),
    ];
    return {
      ...run,
      ...(parameters && { parameters: redactParameters(parameters, secretParameters) }),
      ...(summary && { summary }),
      ...(incident && { incident }),
      steps: this.#steps,
      ...withoutUndefined({ endedAt: this.#endedAt(), assumptions: this.#runner.loader.application?.assumptions }),
      ...outcome,
      ...load,
      outages,
      spans,
      // `playExperiment` works these two out from the rest.
      timers: [],
      effects: [],
      lanes,
      events,
      observations,
      exits,
      ...(gaps.length > 0 && { gaps }),
      ...(this.#endsBroken && { endsBroken: true }),
      held,
    };
  }

  /** A condition that fails in the last step, or a step of the clean-up, has kept nothing from happening. */
  #endedAt(): string | undefined {
    const failed = this.#played.find(({ result }) => result.problem !== undefined);
    const isCleanUp = this.#played.some(({ step }) => step.phase === 'cleanup');
    if (failed === undefined || isCleanUp) {
      return undefined;
    }
    const { steps } = this.#experiment;
    const cleanUpIndex = steps.findIndex(({ phase }) => phase === 'cleanup');
    const proper = cleanUpIndex === -1 ? steps : steps.slice(0, cleanUpIndex);
    const isLastCondition = 'condition' in failed.step && this.#played.length === allSteps(proper).length;
    return isLastCondition ? undefined : failed.result.what;
  }

  #playedRun(result: RunResult): PlayedRun {
    const { moments, afterMs } = this.#runner;
    const { clients } = this.#runner.activities;
    const periods = this.#experiment.expect.map((expectation, index) => {
      const ms = result.expectations[index]?.observedMs;
      const toMs = moments.get(expectation.to);
      if (ms === undefined || toMs === undefined) {
        return undefined;
      }
      if (expectation.measure === 'time') {
        return { fromMs: toMs - ms, toMs, step: expectation.to };
      }
      const isGap = expectation.measure === 'writeGap';
      return isGap ? this.#checker.writer.longestGap(...periodOf(expectation, moments, afterMs)) : undefined;
    });
    return {
      result,
      steps: this.#played,
      periods,
      changesOf: (resource) => this.#changes.of([resource]) ?? [],
      clientWaits: [...clients.values()].flatMap(({ tally }) => [...tally.decidingWaits]),
      clientOutcomes: new Map([...clients].map(([name, { tally }]) => [name, tally.outcomes])),
      isOfficial: this.#options.isOfficial ?? false,
    };
  }

  async #scrape(target: string): Promise<string> {
    const { cluster, clock } = this.#options;
    // Another Kubernetes has no members, and its API server is all that can be reached.
    const isForeign = cluster.metrics === undefined && target === DEFAULT_DAEMON;
    const [member, second] = isForeign ? [] : running(await cluster.members(), target);
    if (second !== undefined) {
      throw new Error(`name one daemon, such as ${second.name}`);
    }
    if (member !== undefined && member.kind !== 'apiserver' && cluster.metrics) {
      return cluster.metrics(member.name);
    }
    const client = new ApiClient(await cluster.connect({ server: member }));
    try {
      return await withTimeout(clock, REQUEST_MS_MAX, async (signal) =>
        String(await readBody(await client.raw({ method: 'GET', path: '/metrics', signal }))),
      );
    } finally {
      await client.close();
    }
  }

  #harmIn(fromMs: number, toMs: number): readonly WorkloadResult[] {
    const record = { changes: this.#changes.of(['pods']) ?? [], outages: this.#outages() };
    // A workload that did not become ready at first lacks those pods in every period.
    const isStart = (step: Step) =>
      'condition' in step && step.condition.kind === 'workloads' && step.condition.workloads === 'ready';
    const waits = this.#played.filter(
      ({ step, result }) => result.endedMs <= toMs && (result.endedMs > fromMs || isStart(step)),
    );
    const obstacles = waits.flatMap(({ result }) => result.obstacles ?? []);
    const [stalled] = waits.flatMap(({ step, result }) => {
      const node = (result.problem ?? result.ignoredProblem) && drainedNode(step);
      return node ? { node, fromMs: result.startedMs, toMs: result.endedMs } : [];
    });
    return this.#runner.loader.application?.harmIn({ fromMs, toMs }, record, obstacles, stalled) ?? [];
  }

  #requestsOf(step: string | undefined): readonly RequestOutcome[] {
    const { acknowledgedMs, tookMs, failedMs } = this.#checker.writer;
    if (step === undefined) {
      return [
        ...acknowledgedMs.map((atMs, index) => ({ atMs, tookMs: tookMs[index] })),
        ...failedMs.map((atMs) => ({ atMs })),
      ];
    }
    const visits = this.#runner.activities.traffic
      .get(step)
      ?.visits.map((visit) => ({ atMs: visit.sentMs, tookMs: visit.tookMs }));
    return visits ?? this.#runner.activities.clients.get(step)?.tally.outcomes ?? [];
  }

  #recordStep({ unrecorded, ...result }: LiveStep, step?: Step): void {
    const isOrigin = step?.name !== undefined && step.name === this.#experiment.expect[0]?.from;
    const recorded = { ...result, ...(step?.name !== undefined && { name: step.name }), ...(isOrigin && { isOrigin }) };
    this.#steps.push(recorded);
    this.#runner.activities.faultLog.afterCommand(result, step?.optional === true);
    if (step !== undefined) {
      this.#played.push({ step, result });
    }
    this.#options.onStep({ ...recorded, ...withoutUndefined({ unrecorded }) });
  }

  #until(check: () => Promise<true | string>, msMax: number): Promise<void> {
    return pollUntil(check, msMax, this.#options);
  }

  async #makeNamespace(): Promise<void> {
    await this.#until(async () => {
      const found = await unlessNotFound(this.#client.get(resources.namespaces, NAMESPACE));
      // Left over from a run that has just finished.
      if (found?.metadata?.deletionTimestamp !== undefined) {
        return `namespace ${NAMESPACE} is still terminating`;
      }
      if (found !== undefined && this.#options.isGuest) {
        throw new NeverHolds(
          `Another run of the lab is using this cluster, as its namespace ${NAMESPACE} shows. If none is, delete that namespace`,
        );
      }
      if (found !== undefined) {
        // Left over from a run that was killed. Its objects have values that this run's history would not explain.
        await this.#client.delete(resources.namespaces, NAMESPACE);
        return `namespace ${NAMESPACE} of an earlier run is being deleted`;
      }
      await this.#client.create(resources.namespaces, { metadata: { name: NAMESPACE } });
      return true;
    }, READY_MS_MAX);
  }

  #takesWritesAgain(): Promise<boolean> {
    const lastStepMs = this.#steps.at(-1)?.endedMs ?? 0;
    return awaitWrite(() => (this.#checker.writer.acknowledgedMs.at(-1) ?? 0) > lastStepMs, this.#options);
  }
}

async function fetchServerVersion(client: ApiClient): Promise<string> {
  const body = await readBody(await client.raw({ method: 'GET', path: '/version' }));
  return (JSON.parse(String(body)) as { readonly gitVersion: string }).gitVersion;
}

const stepEvent = ({ what, note, problem, startedMs }: StepResult): TimelineEvent => ({
  atMs: startedMs,
  lane: 'lab',
  kind: 'step',
  text: what,
  ...(note === undefined && problem === undefined
    ? {}
    : { details: [note, problem].filter((line) => line !== undefined) }),
});
