import type { ApiObject, Resource } from '@wherry/api';
import type { Cpus, TimelineEvent } from '@wherry/lab';
import type { ClientsView, DaemonView, ExperimentView, Item, ObjectMap, View } from '../view/view.ts';

export interface RunOutcome {
  readonly verdict: string;
  /** The report's HTML. */
  readonly report?: string;
}

export interface Following {
  readonly signal: AbortSignal;
  /** Gets the time up to which all events have been read. */
  readonly onRead: (untilMs: number) => void;
  /** Is told that lines of a daemon's log are lost; `why` completes "because". */
  readonly onGap: (daemon: string, why: string) => void;
}

/**
 * The program in which the console runs: `wherry`, for any real cluster, or the playground. The methods marked "for a
 * page" are called whenever a page asks. In the playground they only read memory.
 */
export interface ConsoleHost {
  /** The name under which the page's faults are listed. */
  readonly owner: string;
  /** The command that starts the cluster, if not plain `wherry up`. */
  readonly upCommand?: string;
  readonly name: string;
  /** The CPUs of the machine that the daemons share with the console. */
  readonly cpus?: Cpus;
  /** If this is set, the console keeps less history, and never asks the store for an older revision. */
  readonly simulation?: {
    /** The kinds of faults that cannot be made, with the reasons. */
    readonly lacks: Readonly<Record<string, string>>;
    /** Reads the daemons for a page, which would otherwise show the last sample while time is paused. */
    daemonsNow(): Promise<readonly DaemonView[]>;
    /** Supplies these fields of the view to a page. */
    present?(): Pick<View, 'otherRequests' | 'notSimulated'>;
  };
  /** Supplies `View.failures` to a page. */
  failures?(): string;
  /** Supplies `View.asksAllMembers` to a page. */
  asksAllMembers?(): boolean;
  /** Takes a sample. Called once a second. */
  daemons(): Promise<readonly DaemonView[]>;
  /** If this method exists, Activity shows the cluster's Events, and nothing from the logs. */
  apiEvents?(following: Following): AsyncIterable<TimelineEvent>;
  /** Supplies `View.podTraffic` to a page, for the pods on this map. */
  podTraffic?(map: ObjectMap): Readonly<Record<string, number>>;
  /** Returns the last lines of a container's log to a page. If this method is absent, the API server is asked. */
  podLog?(pod: Item, container: string, lines: number): Promise<string>;
  /** Returns the output of `wherry why` to a page. If this method is absent, only the logs are read. */
  runWhy?(resource: Resource, object: ApiObject): Promise<string>;
  /** Supplies `View.clients` to a page. */
  clients?(): readonly ClientsView[];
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
