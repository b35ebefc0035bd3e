import type { Transport } from '@wherry/client';
import { type Random, seededRandom } from '@wherry/daemon';
import { Network, type NetworkHost } from '../network/network.ts';
import { Life } from '../time/life.ts';
import { type NextTurn, Timeline } from '../time/timeline.ts';
import { Trace } from '../time/trace.ts';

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
  /** Called when a daemon ends with an error, as a real one would with exit code 1. */
  onCrash: (daemon: string, error: unknown) => void;
  /** Applied to each API client that a daemon makes, so that a test can observe or lose single requests. */
  wrapTransport: (transport: Transport, host: NetworkHost) => Transport;
}

export interface WorldOptions {
  readonly seed: number;
  readonly nextTurn: NextTurn;
  /** Gets each event of the trace as a line. */
  readonly print?: ((line: string) => void) | undefined;
}

export function createWorld({ seed, nextTurn, print }: WorldOptions): World {
  const timeline = new Timeline(nextTurn);
  const random = seededRandom(seed);
  return {
    timeline,
    clock: new Life(timeline),
    random,
    trace: new Trace(timeline, print),
    network: new Network(timeline, random),
    files: new Map(),
    onCrash: () => undefined,
    wrapTransport: (transport) => transport,
  };
}
