import type { ApiObject, Resource } from '@wherry/api';
import type { Cpus, TimelineEvent, Visit } from '@wherry/lab';
import type {
  ClientsView,
  DaemonView,
  ExperimentView,
  FaultOrder,
  FaultView,
  Item,
  ObjectMap,
  View,
} from '../view/view.ts';

export interface RunOutcome {
  readonly verdict: string;
  /** The report's HTML. */
  readonly report?: string;
}

/**
 * What the console needs of a cluster besides its API. The CLI implements it for processes, and the playground for a
 * simulation. The methods marked "for a page" are called whenever a page asks. In a simulation they only read memory.
 */
export interface ConsoleCluster {
  /** The command that starts it, if not plain `wherry up`. */
  readonly upCommand?: string;
  readonly name: string;
  /** Those of the machine that the daemons share with the console. */
  readonly cpus?: Cpus;
  /** With it, the console keeps less history, and never asks the store for an older revision. */
  readonly simulation?: {
    /** The kinds of faults that cannot be made, with the reasons. */
    readonly lacks: Readonly<Record<string, string>>;
    /** For a page, which would otherwise show the last sample while time is paused. */
    daemonsNow(): Promise<readonly DaemonView[]>;
    /** For a page. */
    present?(): Pick<View, 'otherRequests' | 'notSimulated'>;
  };
  /** For a page: `View.failures`. */
  failures?(): string;
  /** For a page: `View.asksAllMembers`. */
  asksAllMembers?(): boolean;
  /** Takes a sample. Called once a second. */
  daemons(): Promise<readonly DaemonView[]>;
  /** Also for a page. */
  faults(): readonly FaultView[];
  /** The fault ends with the console at the latest. */
  beginFault(order: FaultOrder): Promise<void>;
  endFault(id: string): Promise<void>;
  /** Resumes a paused daemon, or starts one that is not running. */
  revive(daemon: string): Promise<void>;
  /**
   * The recent events in the daemons' logs, then the new ones.
   * @param onRead gets the time up to which all have been read
   * @param onGap is told that lines of a daemon's log are lost; `why` completes "because"
   */
  events(
    signal: AbortSignal,
    onRead: (untilMs: number) => void,
    onGap: (daemon: string, why: string) => void,
  ): AsyncIterable<TimelineEvent>;
  /** `events` gives the cluster's Events, and nothing from the logs. */
  readonly hasOnlyEvents?: true;
  /**
   * How to send a request to a Service from outside.
   * @param service `namespace/name`
   * @throws Error if there is no way
   */
  reach?(service: string): Promise<Visit>;
  /** For a page: `View.podTraffic` of the pods on this map. */
  podTraffic?(map: ObjectMap): Readonly<Record<string, number>>;
  /** For a page: the last lines of a container's log. Without it the API server is asked. */
  podLog?(pod: Item, container: string, lines: number): Promise<string>;
  /** For a page: the last lines of a daemon's log. */
  daemonLog(daemon: string): Promise<string>;
  /**
   * For a page: the output of `wherry why`.
   * @param isServed false if the API cannot return the object now
   */
  why(resource: Resource, object: ApiObject, isServed: boolean): Promise<string>;
  /** For a page: `View.clients`. */
  clients?(): readonly ClientsView[];
  /** For a page. */
  experiments(): readonly ExperimentView[];
  /**
   * @param here false to run it on a cluster of its own
   * @param signal interrupts it; it then cleans up
   */
  runExperiment(name: string, here: boolean, onLine: (line: string) => void, signal: AbortSignal): Promise<RunOutcome>;
}

/** A request that cannot be met, with the HTTP status that says why. */
export class Refused extends Error {
  readonly statusCode: number;

  constructor(statusCode: number, message: string, options?: ErrorOptions) {
    super(message, options);
    this.statusCode = statusCode;
  }
}
