import { connect, type Socket } from 'node:net';
import type { Clock } from '../clock/clock.ts';
import type { Random } from '../random/random.ts';
import { Lane } from './delay-queue.ts';
import type { FaultBook } from './fault-registry.ts';
import { relay, type Target } from './relay.ts';

/**
 * Where a daemon meets the world, and can be made to meet it badly. There is one network in a process, so there is one of
 * these; without `--enable-fault-injection` there is none, and nothing costs anything.
 */
export interface FaultPoints {
  readonly book: FaultBook;
  readonly clock: Clock;
  readonly random: Random;
  /** Beginning of the paths of Unix sockets that this process may make. */
  readonly sockets: string;
}

let points: FaultPoints | undefined;
/** Path of the relay to each peer that was connected to so far. */
const relays = new Map<string, string>();

/** Called once, by `runDaemon`. */
export function setFaultPoints(given: FaultPoints | undefined): void {
  points = given;
  relays.clear();
}

/** The faults of this process; undefined unless they were enabled. */
export function faultBook(): FaultBook | undefined {
  return points?.book;
}

/** What to give `tls.connect` beside its own options: nothing, or a connection that faults can reach. */
export function faultyConnection(target: Target): { readonly socket?: Socket } {
  if (points === undefined) return {};
  const { book, clock, random, sockets } = points;
  const peer = 'path' in target ? target.path : `${target.host}:${target.port}`;
  let path = relays.get(peer);
  if (path === undefined) {
    path = `${sockets}.${relays.size}`;
    relays.set(peer, path);
    const lane = (direction: 'in' | 'out') => new Lane(book, peer, direction, clock, random);
    relay(path, target, () => ({ in: lane('in'), out: lane('out') }));
  }
  return { socket: connect({ path }) };
}
