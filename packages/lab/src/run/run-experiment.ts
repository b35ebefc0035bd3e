import { type ApiObject, isNotFound, type Resource, resources, StatusError } from '@wherry/api';
import { type ApiClient, readBody, undiciTransport } from '@wherry/client';
import type { Clock, Random } from '@wherry/daemon';
import type { LabCluster } from '../cluster.ts';
import { type Experiment, type Step, timeFor } from '../experiments/experiment.ts';
import type { FaultRequest } from '../faults/request.ts';
import { Crowd } from '../load/crowd.ts';
import type { Forgotten } from '../load/numbered-writer.ts';
import { nodePortUrl, Traffic } from '../load/traffic.ts';
import type { DoneStep } from '../perform.ts';
import type { TimelineEvent } from '../record/event.ts';
import { Recorder } from '../record/recorder.ts';
import { isSo, locate, type Surroundings } from './conditions.ts';
import { describeFault, describeStep } from './describe.ts';
import { judge } from './judge.ts';
import { lastingClient } from './lasting-client.ts';
import { planSteps } from './plan-steps.ts';
import type { Outage, RunResult, StepResult } from './result.ts';
import { leaderSpans, podSpans } from './spans.ts';
import { NAMESPACE, Witnesses } from './witnesses.ts';
import { filledIn, wordsOf } from './words.ts';

const LOOK_MS = 50;
const WARM_WRITES = 20;
const READY_MS_MAX = 60_000;
const AFTER_MS_MAX = 60_000;
const ledKinds = ['store', 'scheduler', 'controller-manager'];

/** Makes faults that end with this process at the latest. */
export interface Faults {
  begin(request: FaultRequest): Promise<{ readonly id: string; readonly steps: readonly DoneStep[] }>;
  end(id: string): Promise<void>;
}

export interface RunOptions {
  readonly cluster: LabCluster;
  readonly faults: Faults;
  readonly clock: Clock;
  /** Seeded: the same seed waits as long again. */
  readonly random: Random;
  readonly seed: number;
  readonly profile: 'upstream' | 'fast';
  readonly command: string;
  readonly node: string;
  readonly signal: AbortSignal;
  /** Told as it happens. */
  readonly onStep: (result: StepResult) => void;
}

/** Carries an experiment out on a cluster that is well, while it is used and watched. */
export async function runExperiment(experiment: Experiment, options: RunOptions): Promise<RunResult> {
  const client = await lastingClient(options.cluster, options.clock);
  try {
    return await new Run(experiment, options, client).whole();
  } finally {
    await client.close();
  }
}

class Run {
  readonly #experiment: Experiment;
  readonly #options: RunOptions;
  readonly #client: ApiClient;
  readonly #witnesses: Witnesses;
  readonly #recorder: Recorder;
  readonly #moments = new Map<string, number>();
  /** Faults in force, by the name of their step. */
  readonly #faults = new Map<string, string>();
  readonly #crowds = new Map<string, Crowd>();
  /** Also what has ended: its requests are judged in the end. */
  readonly #traffic = new Map<string, Traffic>();
  /** What commands printed and steps may use. */
  readonly #remembered: Map<string, string>;
  /** By their faults' ids; a fault that is mended ends before its time. */
  readonly #outages = new Map<string, Omit<Outage, 'toMs'> & { toMs: number }>();
  #lanes: readonly string[] = [];
  readonly #ledBefore = new Map<string, string>();
  readonly #steps: StepResult[] = [];

  constructor(experiment: Experiment, options: RunOptions, client: ApiClient) {
    this.#experiment = experiment;
    this.#options = options;
    this.#client = client;
    const { clock, cluster } = options;
    this.#remembered = new Map([['folder', cluster.folder]]);
    this.#witnesses = new Witnesses(cluster, client, clock, experiment.forgets !== undefined);
    this.#recorder = new Recorder(cluster);
  }

  async whole(): Promise<RunResult> {
    const { clock } = this.#options;
    await this.#makeNamespace();
    const server = await versionOf(this.#client);
    await this.#witnesses.start();
    try {
      await this.#until(
        async () => this.#witnesses.writer.acknowledged >= WARM_WRITES || 'no writes yet',
        READY_MS_MAX,
      );
      const startedMs = clock.now();
      await this.#recorder.start(startedMs);
      await this.#allSteps();
      await this.#mendAll();
      await this.#until(() => this.#isWellAgain(), AFTER_MS_MAX).catch((error: Error) =>
        this.#keep('everybody writes again', clock.now(), error.message),
      );
      await this.#witnesses.stop();
      return await this.#result(startedMs, server);
    } finally {
      await this.#witnesses.stop();
      await this.#mendAll();
      // Of a cluster that stays; one that cannot answer any more has nothing to clean.
      await this.#client.delete(resources.namespaces, NAMESPACE).catch(() => undefined);
    }
  }

  #forgotten(): Forgotten | undefined {
    const { forgets } = this.#experiment;
    if (forgets === undefined) return undefined;
    const [fromMs, toMs] = [this.#moments.get(forgets.from), this.#moments.get(forgets.to)];
    return fromMs === undefined || toMs === undefined ? undefined : { fromMs, toMs };
  }

  async #result(startedMs: number, server: string): Promise<RunResult> {
    const { profile, seed, command, node, clock } = this.#options;
    const { name, title, learn } = this.#experiment;
    const { writer, pods } = this.#witnesses;
    const endedMs = clock.now();
    const events = await this.#recorder.stop(this.#steps.map(eventOf), isOwnWrite);
    const visits = [...this.#traffic.values()].flatMap((traffic) => traffic.visits);
    const judged = judge(this.#experiment, profile, this.#moments, {
      longestPauseMs: (fromMs, toMs) => writer.longestGapMs(fromMs, toMs),
      invariants: await this.#witnesses.invariants(events, visits, this.#forgotten()),
    });
    const since = (times: readonly number[]) => times.filter((time) => time >= startedMs);
    const sent = (answered: boolean) =>
      visits.filter(({ answer }) => (answer !== undefined) === answered).map(({ sentMs }) => sentMs);
    const load = {
      writes: { acknowledgedMs: since(writer.acknowledgedMs), failedMs: since(writer.failedMs) },
      ...(visits.length === 0 ? {} : { traffic: { acknowledgedMs: sent(true), failedMs: sent(false) } }),
    };
    const held = this.#steps.every(({ problem }) => problem === undefined) && judged.held;
    const run = { experiment: name, title, learn, profile, seed, command, node, server, startedMs, endedMs };
    const outages = [...this.#outages.values()];
    const own = pods.events.filter(({ object }) => object.metadata?.namespace !== 'kube-system');
    const spans = [...leaderSpans(events, outages, run.endedMs), ...podSpans(own, startedMs, run.endedMs)];
    return { ...run, steps: this.#steps, ...judged, ...load, outages, spans, lanes: this.#lanes, events, held };
  }

  /** A step that does not come to be ends the experiment: what follows would mean something else. */
  async #allSteps(): Promise<void> {
    for (const step of planSteps(this.#experiment.steps, this.#options.profile, this.#options.random)) {
      const startedMs = this.#options.clock.now();
      try {
        await this.#do(step, startedMs);
      } catch (error) {
        this.#options.signal.throwIfAborted();
        this.#keep(describeStep(step), startedMs, error instanceof Error ? error.message : String(error), step.note);
        return;
      }
      this.#keep(describeStep(step), startedMs, undefined, step.note);
    }
  }

  #keep(what: string, startedMs: number, problem?: string, note?: string): void {
    const endedMs = this.#options.clock.now();
    const result: StepResult = {
      what,
      startedMs,
      endedMs,
      ...(note === undefined ? {} : { note }),
      ...(problem === undefined ? {} : { problem }),
    };
    this.#steps.push(result);
    this.#options.onStep(result);
  }

  async #do(step: Step, startedMs: number): Promise<void> {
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
        const members = steps.flatMap((done) => this.#brokenBy(done));
        this.#outages.set(id, {
          what: describeFault(step.request),
          members,
          fromMs: atMs,
          toMs: atMs + step.request.forMs,
        });
        break;
      }
      case 'mend':
        await this.#mend(step.fault);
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
        const { resource, name, ...where } = locate(step.object);
        await this.#client.delete(resource, name, where);
        break;
      }
      case 'until':
        await this.#until(() => isSo(step.condition, startedMs, this.#around()), timeFor(step.withinMs, profile));
        break;
      case 'holds': {
        const endMs = startedMs + timeFor(step.forMs, profile);
        for (; clock.now() < endMs; await clock.sleep(LOOK_MS, signal)) {
          const answer = await isSo(step.condition, startedMs, this.#around());
          if (answer !== true) throw new Error(`after ${clock.now() - startedMs} ms ${answer}`);
        }
      }
    }
    if (step.as !== undefined) this.#moments.set(step.as, atMs ?? clock.now());
  }

  async #command({ command, fails, says, remember }: Step & { readonly kind: 'run' }): Promise<void> {
    const { code, output } = await this.#options.cluster.command(wordsOf(filledIn(command, this.#remembered)));
    if ((code !== 0) !== fails) throw new Error(`it ended with code ${code}: ${output.trim().slice(-500)}`);
    const found = says === undefined ? [output.trim()] : new RegExp(filledIn(says, this.#remembered), 'm').exec(output);
    if (found === null) throw new Error(`it says something else: ${output.trim().slice(-500)}`);
    if (remember !== undefined) this.#remembered.set(remember, found[1] ?? found[0] ?? '');
  }

  #around(): Surroundings {
    return {
      crowds: this.#crowds,
      traffic: this.#traffic,
      events: () => this.#recorder.told(),
      remembered: this.#remembered,
      cluster: this.#options.cluster,
      client: this.#client,
      lastWriteMs: () => this.#witnesses.writer.acknowledgedMs.at(-1) ?? 0,
      nowMs: () => this.#options.clock.now(),
      ledBefore: this.#ledBefore,
    };
  }

  /** @throws Error with how things are instead, when it does not come to be in time */
  async #until(look: () => Promise<true | string>, msMax: number): Promise<void> {
    const { clock, signal } = this.#options;
    const endMs = clock.now() + msMax;
    for (;;) {
      // A cluster that is broken on purpose may not answer: that is one more way for it not to be so.
      const answer = await look().catch((error: unknown) => (error instanceof Error ? error.message : String(error)));
      if (answer === true) return;
      if (clock.now() > endMs) throw new Error(`not within ${msMax} ms: ${answer}`);
      await clock.sleep(LOOK_MS, signal);
    }
  }

  #brokenBy({ step }: DoneStep): readonly string[] {
    return 'member' in step ? [step.member] : this.#lanes.filter((lane) => lane.endsWith(`-${step.node}`));
  }

  async #rememberLeaders(): Promise<void> {
    const members = await this.#options.cluster.members();
    this.#lanes = members.map(({ name }) => name);
    for (const kind of ledKinds) {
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
      const found = await this.#client.get(resources.namespaces, NAMESPACE).catch((error: unknown) => {
        if (isNotFound(error)) return undefined;
        throw error;
      });
      // Of an earlier run that has just ended.
      if (found?.metadata?.deletionTimestamp !== undefined) return `namespace ${NAMESPACE} is still ending`;
      if (found === undefined) await this.#client.create(resources.namespaces, { metadata: { name: NAMESPACE } });
      return true;
    }, READY_MS_MAX);
  }

  async #isWellAgain(): Promise<true | string> {
    const sinceMs = this.#steps.at(-1)?.endedMs ?? 0;
    return isSo({ writes: 'acknowledged' }, sinceMs, this.#around());
  }

  async #mend(name: string): Promise<void> {
    if (this.#traffic.has(name)) return this.#traffic.get(name)?.stop();
    const crowd = this.#crowds.get(name);
    if (crowd !== undefined) {
      this.#crowds.delete(name);
      await crowd.stop();
      return;
    }
    const id = this.#faults.get(name);
    if (id === undefined) throw new Error(`there is no fault "${name}" to mend`);
    await this.#options.faults.end(id);
    this.#faults.delete(name);
    const outage = this.#outages.get(id);
    if (outage !== undefined) outage.toMs = Math.min(outage.toMs, this.#options.clock.now());
  }

  async #mendAll(): Promise<void> {
    for (const name of [...this.#traffic.keys(), ...this.#crowds.keys(), ...this.#faults.keys()])
      await this.#mend(name);
  }
}

async function versionOf(client: ApiClient): Promise<string> {
  const body = await readBody(await client.raw({ method: 'GET', path: '/version' }));
  return (JSON.parse(String(body)) as { readonly gitVersion: string }).gitVersion;
}

function findResource({ apiVersion, kind }: ApiObject): Resource<ApiObject> {
  const all: readonly Resource<ApiObject>[] = Object.values(resources);
  const found = all.find(
    ({ group, version, kind: known }) =>
      known === kind && (group === '' ? version : `${group}/${version}`) === apiVersion,
  );
  if (found === undefined) throw new Error(`There is no kind ${kind} in ${apiVersion}`);
  return found;
}

/** The writer's and the readers' own: there are thousands, and they are drawn as ticks. */
const isOwnWrite = ({ kind, text }: TimelineEvent): boolean =>
  kind === 'request' && text.includes(` configmaps/${NAMESPACE}/`);

const eventOf = ({ what, note, problem, startedMs }: StepResult): TimelineEvent => ({
  atMs: startedMs,
  lane: 'lab',
  kind: 'step',
  text: what,
  ...(note === undefined && problem === undefined
    ? {}
    : { details: [note, problem].filter((line) => line !== undefined) }),
});
