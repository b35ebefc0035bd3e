import type { ApiObject, Resource } from '@wherry/api';
import type { ServerConnection } from '@wherry/client';
import type { TimelineEvent } from '@wherry/lab';
import type { DaemonView, ExperimentView, FaultOrder, FaultView } from '../view/view.ts';

export interface RunOutcome {
  readonly verdict: string;
  /** The report's HTML. */
  readonly report?: string;
}

/** What the console needs of a cluster besides its API. The CLI implements it, because it manages the processes. */
export interface ConsoleCluster {
  readonly name: string;
  /** An admin connection to the API server. */
  connection(): Promise<ServerConnection>;
  daemons(): Promise<readonly DaemonView[]>;
  faults(): readonly FaultView[];
  /** The fault ends with the console at the latest. */
  beginFault(order: FaultOrder): Promise<void>;
  endFault(id: string): Promise<void>;
  /** Resumes a paused daemon, or starts one that is not running. */
  revive(daemon: string): Promise<void>;
  /** The recent events in the daemons' logs, and then the new ones. */
  events(signal: AbortSignal): AsyncIterable<TimelineEvent>;
  /** The last lines of a daemon's log. */
  daemonLog(daemon: string): Promise<string>;
  /** The output of `wherry why`. @param isServed false if the API cannot return the object now */
  why(resource: Resource, object: ApiObject, isServed: boolean): Promise<string>;
  experiments(): readonly ExperimentView[];
  /** @param here false to run it on a cluster of its own @param signal interrupts it; it then cleans up */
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
