import type { ApiRequest, ApiResponse, ReflectedCache, Transport } from '@wherry/client';
import { type FaultRegistry, type Random, seededRandom } from '@wherry/daemon';
import { Network, type NetworkHost } from '../network/network.ts';
import { IdleTime } from '../time/idle-time.ts';
import { Life } from '../time/life.ts';
import { startOf } from '../time/start.ts';
import { type NextTurn, Timeline } from '../time/timeline.ts';
import { Trace } from '../time/trace.ts';

/** One lifetime of a daemon, as its observers know it. */
export interface ObservedHost {
  readonly name: string;
  readonly linkFaults: FaultRegistry;
}

/** Sees what the daemons cache and ask for, and changes nothing. */
export interface DaemonObserver {
  onReflect(host: ObservedHost, cache: ReflectedCache): void;
  /** @returns a function for the response, which gets none if the request fails without one */
  onRequest(host: ObservedHost, request: ApiRequest): (response?: ApiResponse) => void;
}

/** What all processes of a simulation share. */
export interface World {
  readonly timeline: Timeline;
  /** The true time, which no fault affects. */
  readonly clock: Life;
  readonly random: Random;
  readonly trace: Trace;
  readonly network: Network;
  /** The files that flags name, by path. */
  readonly files: Map<string, string>;
  /** Undefined unless idle time is to be cheap. */
  readonly idle?: IdleTime | undefined;
  /** Set while the lab's invariants are checked. */
  observers?: readonly DaemonObserver[];
  /** Called when a daemon ends with an error, as a real one would with exit code 1. */
  onCrash: (daemon: string, error: unknown) => void;
  /** Applied to each API client that a daemon makes, so that a test can observe or lose single requests. */
  wrapTransport: (transport: Transport, host: NetworkHost) => Transport;
}

export interface WorldOptions {
  readonly seed: number;
  readonly nextTurn: NextTurn;
  /** See `startOf`. */
  readonly timeOfDay?: string | undefined;
  /** Lets a long `advance` slow the routine of an idle cluster. The trace then depends on how time is advanced. */
  readonly skipsIdleTime?: boolean | undefined;
  /** Gets each event of the trace as a line. */
  readonly print?: ((line: string) => void) | undefined;
}

export function createWorld({ seed, nextTurn, timeOfDay, print, skipsIdleTime }: WorldOptions): World {
  const timeline = new Timeline(nextTurn, startOf(seed, timeOfDay).timeOfDayMs);
  const random = seededRandom(seed);
  return {
    timeline,
    clock: new Life(timeline),
    random,
    trace: new Trace(timeline, print),
    network: new Network(timeline, random),
    files: new Map(),
    idle: skipsIdleTime === true ? new IdleTime(timeline) : undefined,
    onCrash: () => undefined,
    wrapTransport: (transport) => transport,
  };
}
