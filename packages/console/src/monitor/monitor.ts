import type { ApiClient } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { counted, formatDuration } from '@wherry/formats';
import type { Cluster } from '@wherry/lab';
import { listed } from '@wherry/lab';
import { type ConsoleHost, Refused } from '../cluster/console-host.ts';
import { WatchedCluster } from '../cluster/watched-cluster.ts';
import { SAMPLE_MS_MAX } from '../history/daemon-samples.ts';
import { News, type NewsItem } from '../history/news.ts';
import { countWhile } from '../history/sorted.ts';
import { heartbeatsOf } from '../objects/heartbeats.ts';
import { describeChange, type Journal } from '../objects/journal.ts';
import { some } from '../objects/lists.ts';
import { mapped, objectMap } from '../objects/map.ts';
import { daemonProblems, failingServers, reachesApi } from '../objects/problems.ts';
import type { ObjectRecord, Objects } from '../objects/record.ts';
import { workloadTypes } from '../objects/workloads.ts';
import { yamlDiff } from '../objects/yaml-diff.ts';
import type { BandView, CountdownView, DaemonView, ObjectMap, View } from '../view/view.ts';
import { DaemonWatcher, LOGS_LATE_MS } from './daemon-watcher.ts';
import { ExperimentRunner } from './experiment-runner.ts';
import { type ApiOutage, ObjectWatcher } from './object-watcher.ts';
import { Stories } from './stories.ts';
import { TrafficWatcher } from './traffic-watcher.ts';
import { realLimits, simulatedLimits } from './watching.ts';

const DIFFERENCES_MAX = 100;
const DENSITY_PARTS = 120;
const BANDS_MAX = 100;
/** The map shows where a deleted pod was for this long. */
const DELETED_MS = 60_000;

const drawn = [...mapped, ...workloadTypes];

const clockTime = (ms: number): string => `${new Date(ms).toISOString().slice(11, 19)} UTC`;

/** While only some API servers fail, the console's reads say nothing about those of other clients. */
function outageText({ fromMs, reason }: ApiOutage, daemons: readonly DaemonView[]): string {
  const subject = failingServers(daemons).length > 0 ? 'The API server that the console uses' : 'The API';
  return `${subject} has not served a read since ${clockTime(fromMs)} (${reason}).`;
}

/** Watches a cluster from the console's start to its end. What it does never depends on whether a page asks. */
export class Monitor {
  readonly cluster: WatchedCluster;
  readonly host: ConsoleHost;
  readonly client: ApiClient;
  readonly clock: Clock;
  readonly objects: ObjectWatcher;
  readonly daemons: DaemonWatcher;
  readonly traffic: TrafficWatcher;
  readonly experiments: ExperimentRunner;
  readonly news = new News();
  readonly #stories: Stories;
  #shown: { readonly journal: Journal; readonly version: string; readonly map: ObjectMap } | undefined;

  constructor(cluster: Cluster, host: ConsoleHost, client: ApiClient, clock: Clock) {
    this.cluster = new WatchedCluster(cluster, host, clock);
    this.host = host;
    this.client = client;
    this.clock = clock;
    const tell = (item: NewsItem) => this.news.add(item);
    const watching = { clock, tell, limits: host.simulation === undefined ? realLimits : simulatedLimits };
    this.objects = new ObjectWatcher(client, watching);
    this.daemons = new DaemonWatcher(this.cluster, watching);
    const lostNodes = () => this.daemons.lostNodes();
    this.traffic = new TrafficWatcher((service) => this.cluster.reach(service, client, lostNodes), watching);
    this.experiments = new ExperimentRunner(host);
    this.#stories = new Stories(this);
  }

  async run(signal: AbortSignal): Promise<void> {
    await Promise.all([this.objects.run(signal), this.daemons.run(this.objects.times, signal)]).finally(() =>
      Promise.all([this.traffic.send(undefined), this.experiments.stop()]),
    );
  }

  /**
   * The present, or the past of a revision or else a time.
   * @throws Refused if that is not available
   */
  async view(revision?: number, atMs?: number): Promise<View> {
    const isPresent = revision === undefined && atMs === undefined;
    const moment = await (isPresent ? this.#present() : this.#past(revision, atMs));
    const { name, simulation } = this.host;
    const failures = this.host.failures?.();
    const run = this.experiments.view;
    return {
      cluster: name,
      ...(failures !== undefined && { failures }),
      asksAllMembers: this.host.asksAllMembers?.() ?? false,
      revision: this.objects.revision,
      oldest: this.objects.oldest,
      probeRate: this.traffic.settings.rate,
      ...this.#timeline(),
      ...(simulation && { simulation: { lacks: simulation.lacks } }),
      ...(run && { run }),
      ...moment,
    };
  }

  /** Whether the journal may lack changes to these resources. An outage leaves the past as complete as it was. */
  isStale(types: readonly string[], isPast: boolean): boolean {
    const { outage, behind, revision } = this.objects;
    if (outage !== undefined) {
      return !isPast;
    }
    return revision === 0 || types.some((type) => behind.has(type));
  }

  async #present() {
    const daemons = (await this.host.simulation?.daemonsNow()) ?? this.daemons.samples.last?.daemons;
    const { journal } = this.objects;
    const deleted = this.#deletedPods(journal.latest, journal.head, this.clock.now());
    const version = `${journal.generation} ${deleted.length}`;
    if (this.#shown?.journal !== journal || this.#shown.version !== version) {
      this.#shown = { journal, version, map: objectMap(journal.latest, deleted) };
    }
    const { map } = this.#shown;
    const probe = this.traffic.probe(map);
    const { load } = this.daemons;
    const state = { daemons: daemons ?? [], faults: this.cluster.faults() };
    return {
      problems: [
        ...(daemons === undefined ? [] : daemonProblems(daemons, this.host.upCommand)),
        ...this.#readProblems(daemons ?? []),
      ],
      delays: this.#delays(),
      ...(load?.overloaded && {
        overload: `This machine is overloaded: ${load.load} threads want its ${counted(load.cores, 'core')}. Daemons may answer late, and timeouts may expire, without any fault.`,
      }),
      stale: this.isStale(drawn, false),
      ...state,
      load: this.daemons.samples.loadUntil(this.clock.now()),
      countdowns: this.#countdowns(this.clock.now(), state, this.objects.outage !== undefined),
      map,
      heartbeats: heartbeatsOf(map, journal.latest, this.objects.leasesHeardMs),
      podTraffic: this.host.podTraffic?.(map) ?? {},
      ...(probe && { probe }),
      clients: this.host.clients?.() ?? [],
      ...this.host.simulation?.present?.(),
      activity: this.daemons.activity.rows(Number.POSITIVE_INFINITY),
      stories: this.#stories.until(this.clock.now()),
    };
  }

  async #past(givenRevision: number | undefined, givenMs = 0) {
    const { times, oldest, outages } = this.objects;
    if (givenRevision === undefined && givenMs > this.clock.now()) {
      throw new Refused(404, 'That time has not come yet.');
    }
    const atMs = givenRevision === undefined ? this.#knownTime(givenMs) : times.timeOf(givenRevision);
    const revision = givenRevision ?? Math.min(this.objects.revision, Math.max(oldest, times.revisionAt(atMs ?? 0)));
    const objects = await this.objects.at(revision);
    const { journal } = this.objects;
    const last = revision > journal.floor ? journal.changes.findLast((each) => each.revision <= revision) : undefined;
    const next = journal.changes.find((each) => each.revision > revision)?.revision;
    const since = some(journal.since(objects).map(describeChange), DIFFERENCES_MAX);
    const untilMs = atMs ?? 0;
    const daemons = this.daemons.at(untilMs);
    const faults = this.daemons.outages.faultsAt(untilMs);
    const outage = outages.filter(({ fromMs, toMs }) => fromMs <= untilMs && untilMs < toMs);
    return {
      past: {
        revision,
        since,
        ...(atMs !== undefined && { atMs }),
        ...(last && { last: { ...describeChange(last), diff: yamlDiff(last.before, last.after) } }),
        ...(next !== undefined && { next }),
      },
      problems: [
        ...(daemons.length === 0 ? [] : daemonProblems(daemons, this.host.upCommand)),
        ...outage.map((each) => outageText(each, daemons)),
      ],
      delays: [],
      stale: this.isStale(drawn, true),
      daemons,
      load: this.daemons.samples.loadUntil(untilMs),
      faults,
      countdowns: this.#countdowns(untilMs, { daemons, faults }, outage.length > 0),
      map: objectMap(objects, atMs === undefined ? [] : this.#deletedPods(objects, revision, atMs)),
      podTraffic: {},
      activity: this.daemons.activity.rows(untilMs),
      stories: this.#stories.until(untilMs),
    };
  }

  /** The time itself if the objects are known as they were then, and else the last one before it of which that holds. */
  #knownTime(wantedMs: number): number {
    const { times, journal } = this.objects;
    // The oldest time moves on while a page shows it.
    const atMs = Math.max(wantedMs, this.#oldestMs);
    if (this.daemons.samples.at(atMs) !== undefined) {
      return atMs;
    }

    const revision = times.revisionAt(atMs);
    const next = journal.changes.find((change) => change.revision > revision);
    const mayHaveHappened = next !== undefined && times.timeOf(next.revision) === undefined;
    return mayHaveHappened ? (times.timeOf(revision) ?? atMs) : atMs;
  }

  #countdowns(atMs: number, state: Pick<View, 'daemons' | 'faults'>, hasOutage: boolean): readonly CountdownView[] {
    return this.daemons.countdowns.at(atMs, state.daemons, (daemon) => reachesApi(daemon, state, hasOutage));
  }

  /** The pods that were deleted shortly before a moment, unless another has the name by then. */
  #deletedPods(objects: Objects, revision: number, atMs: number): readonly ObjectRecord[] {
    const { journal, times } = this.objects;
    const countUpTo = (last: number) => countWhile(journal.changes, (change) => change.revision <= last);
    const deleted = new Map<string, ObjectRecord>();
    const recent = journal.changes.slice(countUpTo(times.revisionAt(atMs - DELETED_MS)), countUpTo(revision));
    for (const { before, after } of recent) {
      if (after === undefined && before?.item.key.startsWith('pods/') && !objects.has(before.item.key)) {
        deleted.set(before.item.key, before);
      }
    }
    return [...deleted.values()];
  }

  #readProblems(daemons: readonly DaemonView[]): readonly string[] {
    const { outage, failures, revision } = this.objects;
    const cannotRead = ([what, reason]: readonly [string, string]) => `The console cannot read ${what}: ${reason}`;
    const own = [...this.daemons.failures].map(cannotRead);
    if (outage === undefined) {
      return [...[...failures].slice(0, 1).map(cannotRead), ...own];
    }
    const shown = revision === 0 ? 'Objects appear when it does.' : 'Objects are shown as they were last seen.';
    return [`${outageText(outage, daemons)} ${shown}`, ...own];
  }

  #delays(): readonly string[] {
    const { outage, behind, failures } = this.objects;
    const { samples, logsReadMs } = this.daemons;
    const types = outage === undefined ? [...behind].filter((type) => !failures.has(type)) : [];
    const late = (what: string, atMs: number, msMax: number): readonly string[] => {
      const lateMs = this.clock.now() - atMs;
      if (atMs === 0) {
        return [`${what} still being read.`];
      }
      return lateMs > msMax ? [`${what} ${formatDuration(lateMs - (lateMs % 1000))} behind.`] : [];
    };
    const mappedFirst = [...mapped.filter((type) => types.includes(type)), ...types];
    return [
      ...(types.length === 0 ? [] : [`The watches of ${listed([...new Set(mappedFirst)])} are catching up.`]),
      ...late('The daemons’ states are', samples.last?.atMs ?? 0, SAMPLE_MS_MAX),
      ...late('Activity is', logsReadMs, LOGS_LATE_MS),
    ];
  }

  get #oldestMs(): number {
    return this.objects.times.firstTimeOf(this.objects.oldest) ?? this.clock.now();
  }

  /** What the slider shows. */
  #timeline(): Pick<View, 'nowMs' | 'oldestMs' | 'density' | 'bands'> {
    const { journal, times, outages } = this.objects;
    const nowMs = this.clock.now();
    const oldestMs = this.#oldestMs;
    const changesUntil = (part: number) => {
      const revision = times.revisionAt(oldestMs + ((nowMs - oldestMs) * part) / DENSITY_PARTS);
      return countWhile(journal.changes, (change) => change.revision <= revision);
    };
    const density = Array.from({ length: DENSITY_PARTS }, (_, part) => changesUntil(part + 1) - changesUntil(part));
    const bands = (
      kind: BandView['kind'],
      all: readonly { what?: string; fault?: object; fromMs: number; toMs: number }[],
    ) =>
      all
        .filter(({ toMs }) => toMs >= oldestMs)
        .slice(-BANDS_MAX)
        .map(({ what = 'the console’s reads fail', fault, fromMs, toMs }) => ({
          kind,
          text: what,
          isInjected: fault !== undefined,
          fromMs: Math.max(fromMs, oldestMs),
          toMs: Math.min(toMs, nowMs),
        }));
    return {
      nowMs,
      oldestMs,
      density,
      bands: [...bands('fault', this.daemons.outages.all), ...bands('outage', outages)],
    };
  }
}
