// What the console's page can see and do, written once for every kind of cluster.
import type { ApiObject, Resource } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { describeError } from '@wherry/formats';
import {
  type Cluster,
  type DaemonState,
  followLogs,
  historyText,
  type LostNodes,
  objectHistory,
  parseFaultFlags,
  parseLogEvent,
  readLogs,
  type TimelineEvent,
  type Visit,
} from '@wherry/lab';
import { heldMessage, holdOn } from '@wherry/presets';
import type { FaultOrder, FaultView } from '../view/view.ts';
import { type ConsoleHost, type Following, Refused } from './console-host.ts';
import { faultView } from './fault-view.ts';

const LOG_LINES = 300;
/** How much of each log is read at the start. */
const HISTORY_LINES = 100_000;

export class WatchedCluster {
  readonly host: ConsoleHost;
  readonly #cluster: Cluster;
  readonly #clock: Clock;

  constructor(cluster: Cluster, host: ConsoleHost, clock: Clock) {
    this.#cluster = cluster;
    this.host = host;
    this.#clock = clock;
  }

  faults(): readonly FaultView[] {
    return this.#cluster.faults.listed().map((fault) => faultView(fault, fault.members ?? []));
  }

  /** The fault ends with the console at the latest. */
  beginFault({ kind, targets, ...flags }: FaultOrder): Promise<void> {
    const owner = { name: this.host.owner, bound: true };
    return refusing(() => this.#cluster.faults.begin(parseFaultFlags(kind, targets, flags), owner));
  }

  async endFault(id: string): Promise<void> {
    const { faults } = this.#cluster;
    // The ID becomes part of a file name.
    if (!faults.listed().some((fault) => fault.id === id)) {
      throw new Refused(404, `Fault "${id}" has ended.`);
    }
    await refusing(() => faults.end(id));
  }

  /** Resumes a paused daemon, or starts one that is not running, together with its machine if that is off. */
  async revive(name: string): Promise<void> {
    const cluster = this.#cluster;
    const daemons = await cluster.daemons();
    const daemon = requireDaemon(daemons, name);
    const inForce = cluster.faults.listed().filter(({ isDue }) => !isDue);
    const hold = holdOn(inForce, daemon);
    if (hold?.state === daemon.state) {
      throw new Refused(400, heldMessage(hold, cluster));
    }
    const { machine, state } = daemon;
    if (machine !== undefined && daemons.every((other) => other.machine !== machine || other.state === 'gone')) {
      return refusing(async () => cluster.startNode?.(machine));
    }
    await refusing(() => (state === 'paused' ? cluster.resume(name) : cluster.start(name)));
  }

  /** The recent events in the daemons' logs, then the new ones. */
  events(following: Following): AsyncIterable<TimelineEvent> {
    const options = { ...following, clock: this.#clock, backLines: HISTORY_LINES };
    return this.host.apiEvents?.(following) ?? followLogs(() => this.#cluster.logs(), options);
  }

  /**
   * @param service `namespace/name`
   * @throws Error if there is no way to send it a request
   */
  reach(service: string, client: ApiClient, lost: LostNodes): Promise<Visit> {
    return this.#cluster.reach(service, client, lost);
  }

  /** @param untilMs a past time, up to which the lines are wanted */
  async daemonLog(name: string, untilMs?: number): Promise<string> {
    requireDaemon(await this.#cluster.daemons(), name);
    const log = (await this.#cluster.logs()).find(({ member, isAudit }) => member === name && !isAudit);
    if (log === undefined) {
      return `The log of ${name} is out of reach.`;
    }
    if (untilMs === undefined) {
      return (await log.tail(LOG_LINES)).lines.join('\n');
    }
    const { lines } = await log.tail(HISTORY_LINES);
    const end = lines.findLastIndex((line) => (parseLogEvent(name, line)?.atMs ?? Number.POSITIVE_INFINITY) <= untilMs);
    if (end === -1) {
      return `The log of ${name} has no line from before that time.`;
    }
    return lines.slice(Math.max(0, end + 1 - LOG_LINES), end + 1).join('\n');
  }

  /** @param isServed false if the API cannot return the object now */
  async why(resource: Resource, object: ApiObject, isServed: boolean): Promise<string> {
    if (isServed && this.host.runWhy !== undefined) {
      return this.host.runWhy(resource, object);
    }
    const history = objectHistory(await readLogs(await this.#cluster.logs()), resource, object);
    return historyText(history, false).join('\n');
  }
}

function requireDaemon(daemons: readonly DaemonState[], name: string): DaemonState {
  const found = daemons.find((daemon) => daemon.name === name);
  if (found === undefined) {
    throw new Refused(404, `There is no daemon "${name}".`);
  }
  return found;
}

async function refusing(work: () => Promise<unknown>): Promise<void> {
  try {
    await work();
  } catch (cause) {
    throw new Refused(400, describeError(cause), { cause });
  }
}
