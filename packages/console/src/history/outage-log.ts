import type { Outage } from '@wherry/lab';
import type { DaemonView, FaultView } from '../view/view.ts';
import { makeRoom } from './sorted.ts';

const OUTAGES_MAX = 500;
/** A cluster may lose single ones of these daemons for good, but not all. */
const SERVER_KINDS = ['store', 'apiserver'];

/** `toMs` is infinite while it lasts. */
export interface SeenOutage extends Outage {
  /** A fault's ID, or the name and state of a daemon that is down without one. */
  readonly id: string;
  readonly fault?: FaultView;
}

/** The lab's faults over time, and the times in which daemons were down for other reasons. */
export class OutageLog {
  /** The outages, in the order in which they were first seen. */
  readonly all: SeenOutage[] = [];
  readonly #onChange: (text: string) => void;
  #faultsSeenMs = 0;
  /** The servers of each kind, when the cluster last listed any. */
  readonly #servers = new Map<string, readonly DaemonView[]>();

  constructor(onChange: (text: string) => void) {
    this.#onChange = onChange;
  }

  /** @param faults those that are active now */
  noteFaults(nowMs: number, faults: readonly FaultView[], daemons: readonly DaemonView[]): void {
    // The earliest time at which it can have ended, so that all that follows from its end comes after it.
    const endOf = ({ fault }: SeenOutage) => {
      if (fault === undefined) {
        return undefined;
      }
      return fault.endsAtMs <= nowMs ? fault.endsAtMs : this.#faultsSeenMs;
    };
    this.#update(
      faults.map((fault) => outageOf(fault, daemons)),
      endOf,
    );
    this.#faultsSeenMs = nowMs;
  }

  /** @param lastMs when the daemons were sampled before */
  noteDaemons(lastMs: number, daemons: readonly DaemonView[]): void {
    const explained = this.all.flatMap(({ fault, members, toMs }) => (fault && toMs >= lastMs ? members : []));
    const all = [...daemons, ...this.#stoppedServers(daemons)];
    const down = all.filter(({ name, state }) => state !== 'running' && !explained.includes(name));
    const outages = down.map(({ name, state }) => {
      const kind = state === 'gone' ? 'down' : 'pause';
      const what = state === 'gone' ? `${name} down` : `${name} paused`;
      return { id: what, what, kind, members: [name], fromMs: lastMs, toMs: Number.POSITIVE_INFINITY };
    });
    this.#update(outages, ({ fault }) => (fault ? undefined : lastMs));
  }

  /** `down` and a restore stop the daemons in order, and the cluster then does not list them at all. */
  #stoppedServers(daemons: readonly DaemonView[]): readonly DaemonView[] {
    return SERVER_KINDS.flatMap((kind) => {
      const listed = daemons.filter((daemon) => daemon.kind === kind);
      if (listed.length > 0) {
        this.#servers.set(kind, listed);
        return [];
      }
      return (this.#servers.get(kind) ?? []).map((server): DaemonView => ({ ...server, state: 'gone' }));
    });
  }

  /** @param endOf for an outage that is not among the current ones; undefined if it goes on */
  #update(current: readonly SeenOutage[], endOf: (outage: SeenOutage) => number | undefined): void {
    const added = new Map(current.map((outage) => [outage.id, outage]));
    for (const [index, outage] of this.all.entries()) {
      if (outage.toMs !== Number.POSITIVE_INFINITY) {
        continue;
      }
      const still = added.get(outage.id);
      added.delete(outage.id);
      const toMs = still === undefined ? endOf(outage) : undefined;
      // A fault's steps are recorded one by one.
      if (still?.fault !== undefined) {
        this.all[index] = still;
      }
      if (toMs === undefined) {
        continue;
      }
      this.all[index] = { ...outage, toMs: Math.max(toMs, outage.fromMs) };
      this.#onChange(`“${outage.what}” ends`);
    }
    for (const outage of added.values()) {
      makeRoom(this.all, OUTAGES_MAX);
      this.all.push(outage);
      this.#onChange(`“${outage.what}” begins`);
    }
  }

  faultsAt(atMs: number): readonly FaultView[] {
    return this.all.flatMap(({ fault, fromMs, toMs }) => (fault && fromMs <= atMs && atMs <= toMs ? [fault] : []));
  }
}

function outageOf(fault: FaultView, daemons: readonly DaemonView[]): SeenOutage {
  const { id, text: what, kind, beganAtMs: fromMs, targets, links, oneWay } = fault;
  const hit = daemons.filter(({ name, node = '' }) => targets.includes(name) || targets.includes(node));
  const outage = {
    id,
    fault,
    what,
    kind,
    members: hit.map(({ name }) => name),
    fromMs,
    toMs: Number.POSITIVE_INFINITY,
  };
  if (links.length === 0) {
    return outage;
  }
  const far = links.filter(([from]) => from === links[0]?.[0]).map(([, to]) => to);
  const near = [...new Set(links.map(([from]) => from))].filter((name) => !far.includes(name));
  return { ...outage, members: [...near, ...far], sides: [near, far], ...(oneWay && { oneWay }) };
}
