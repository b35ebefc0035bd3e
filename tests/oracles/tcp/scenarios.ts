// What is played on the kernel and on the model: a kind of traffic under a fault, on several connections side by side.

/**
 * - `heartbeats`: the client writes every 100 ms, as a Raft leader does, and the server only reads.
 * - `events`: the server writes every 100 ms, as on a watch.
 * - `requests`: the client waits for each answer on one connection, and then for 200 ms.
 * - `connections`: the same, with a new connection for each request and a pause of 500 ms.
 * - `idle`: nothing is written, and the client has a keepalive.
 */
export type Traffic = 'heartbeats' | 'events' | 'requests' | 'connections' | 'idle';

export interface Scenario {
  readonly name: string;
  readonly traffic: Traffic;
  /** As the client sees them. */
  readonly directions: readonly ('in' | 'out')[];
  /** The share of packets that is lost. */
  readonly percent: number;
  readonly faultMs: number;
  readonly clients: number;
  /**
   * - `receiver` drops the packets as they arrive, as the lab does for a partition and for packet loss.
   * - `sender` drops them before they leave, and its kernel knows of it.
   * - `cable` sets the bridge's port of the client down, as the lab does to disconnect a node.
   */
  readonly lostAt: 'receiver' | 'sender' | 'cable';
}

/** From the start of the faults to the end of a run. */
export const RUN_MS = 150_000;
/** The traffic runs this long before the faults begin. */
export const WARM_UP_MS = 5_000;

/** Node.js sets only the idle time. The rest is libuv's. */
export const KEEPALIVE = { idleMs: 5_000, intervalMs: 1_000, probes: 10 };

const BUSY: readonly Traffic[] = ['heartbeats', 'requests', 'connections'];
const BOTH = ['in', 'out'] as const;
/** None ends near a retransmission, where a few milliseconds would decide. */
const CUT_SECONDS = [1, 4, 9, 16, 30, 45, 80];
const LOSS_PERCENTS = [1, 5, 10, 20, 30, 40, 50];
const LOSS_MS = 120_000;

function cut(traffic: Traffic, directions: Scenario['directions'], seconds: number): Scenario {
  const name = `${traffic}, cut of ${seconds} s, ${directions.join(' and ')}`;
  return { name, traffic, directions, percent: 100, faultMs: seconds * 1000, clients: 3, lostAt: 'receiver' };
}

function loss(traffic: Traffic, directions: Scenario['directions'], percent: number): Scenario {
  const name = `${traffic}, loss of ${percent} %, ${directions.join(' and ')}`;
  return { name, traffic, directions, percent, faultMs: LOSS_MS, clients: percent < 10 ? 10 : 60, lostAt: 'receiver' };
}

function bySender(scenario: Scenario): Scenario {
  return { ...scenario, name: `${scenario.name}, dropped by the sender`, lostAt: 'sender' };
}

function unplugged(traffic: Traffic, seconds: number): Scenario {
  return { ...cut(traffic, BOTH, seconds), name: `${traffic}, unplugged for ${seconds} s`, lostAt: 'cable' };
}

export const scenarios: readonly Scenario[] = [
  ...BUSY.flatMap((traffic) => [
    ...CUT_SECONDS.flatMap((seconds) => [
      cut(traffic, BOTH, seconds),
      cut(traffic, ['out'], seconds),
      cut(traffic, ['in'], seconds),
    ]),
    ...LOSS_PERCENTS.map((percent) => loss(traffic, BOTH, percent)),
    loss(traffic, ['out'], 30),
    loss(traffic, ['in'], 30),
    bySender(cut(traffic, BOTH, 30)),
    ...CUT_SECONDS.map((seconds) => unplugged(traffic, seconds)),
  ]),
  ...CUT_SECONDS.flatMap((seconds) => [cut('events', BOTH, seconds), unplugged('events', seconds)]),
  cut('connections', BOTH, 145),
  cut('idle', BOTH, 4),
  cut('idle', BOTH, 30),
  cut('idle', ['in'], 30),
];
