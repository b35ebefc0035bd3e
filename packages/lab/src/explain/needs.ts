// Which daemons provide what a wait awaits, and which faults can keep them from it.
import type { Awaited } from '@wherry/daemon';
import type { Outage } from '../run/result.ts';

/** What the work of some daemons needs. */
export interface Need {
  readonly lanes: readonly string[];
  readonly awaits?: Awaited | undefined;
  readonly key?: string | undefined;
}

/** The clients of a daemon that has one of these faults get an error, and turn to another of its kind. */
const ENDS_CONNECTIONS = ['kill', 'down', 'stop', 'change-address', 'failing-disk', 'torn-write'];
const DROPS_PACKETS = ['partition', 'packet-loss', 'disconnect-node', 'kill-node', 'power-loss'];
const HOLDS_NOTHING = ['clock', 'corrupt-field', 'corrupt-disk', 'limit-memory'];

const kindOf = (lane: string): string => lane.replace(/-\d+$/, '');
const overlap = (some: readonly string[], others: readonly string[]): boolean =>
  some.some((one) => others.includes(one));

export class Needs {
  readonly #lanes: readonly string[];
  readonly #outages: readonly Outage[];

  constructor(lanes: readonly string[], outages: readonly Outage[]) {
    this.#lanes = lanes;
    // A hollow node has no daemon of its own.
    this.#outages = outages
      .filter(({ kind }) => !HOLDS_NOTHING.includes(kind))
      .map((outage) => {
        const kubelets = (outage.nodes ?? []).flatMap((node) => this.#kubeletOf(node));
        return { ...outage, members: [...outage.members, ...kubelets] };
      });
  }

  ofKinds(...kinds: readonly string[]): readonly string[] {
    return this.#lanes.filter((lane) => kinds.some((kind) => lane.startsWith(kind)));
  }

  /** @param client a user, or the target of a fault of clients */
  lanesOfClient(client: string): readonly string[] {
    const node = /system:node:([^,]+)/.exec(client)?.[1];
    if (node !== undefined) {
      return this.#kubeletOf(node);
    }
    const isManager = /controller-manager|serviceaccount[:/]kube-system[:/]/.test(client);
    const named = (lane: string) => client.includes(kindOf(lane).replace(/-node$/, ''));
    return isManager ? this.ofKinds('controller-manager') : this.#lanes.filter(named);
  }

  /** Whether one of these daemons, or the lab itself, sends its requests as that user. */
  isClient(user: string, lanes: readonly string[]): boolean {
    return overlap(user.startsWith('system:') ? this.lanesOfClient(user) : ['lab', 'writes', 'clients'], lanes);
  }

  /** The other daemons on which it depends. */
  providers({ lanes, awaits = 'api', key = '' }: Need): readonly string[] {
    const api = this.ofKinds('balancer', 'apiserver', 'store');
    const peers = this.ofKinds(...lanes.map(kindOf));
    const isOfApi = overlap(lanes, this.ofKinds('apiserver', 'store'));
    const providers = {
      api: overlap(lanes, this.ofKinds('apiserver')) ? this.ofKinds('store') : api,
      store: this.ofKinds('store'),
      // Members of the store hear each other directly, and other daemons through the API.
      peer: isOfApi ? peers : [...peers, ...api],
      node: [...this.#kubeletOf(key), ...api],
      runtime: ['docker'],
      network: [],
    };
    return typeof awaits === 'string' ? providers[awaits].filter((lane) => !lanes.includes(lane)) : [];
  }

  /** The faults that hit the daemons themselves, their providers, or a link between these. */
  hindering(need: Need): readonly Outage[] {
    const involved = [...need.lanes, ...this.providers(need)];
    return this.#outages.filter(({ kind, members, sides, clients, nodes }) => {
      if (need.awaits === 'node' && nodes !== undefined && !overlap(members, this.ofKinds('apiserver', 'store'))) {
        return nodes.includes(need.key ?? '');
      }
      if (need.awaits === 'network') {
        return DROPS_PACKETS.includes(kind) && (sides === undefined || overlap(sides.flat(), need.lanes));
      }
      if (clients !== undefined) {
        return overlap(this.lanesOfClient(clients), involved);
      }
      return sides?.every((side) => overlap(side, involved)) ?? overlap(members, involved);
    });
  }

  /**
   * Returns the hindering faults whose end can have ended the wait. Other daemons of a kind stand in for a killed one.
   */
  blocking(need: Need): readonly Outage[] {
    return this.hindering(need).filter(({ kind, members, toMs }) => {
      const isOwn = overlap(members, need.lanes) || members.includes('docker');
      return isOwn || !ENDS_CONNECTIONS.includes(kind) || members.some((name) => !this.isSpare(name, toMs - 1));
    });
  }

  /**
   * The faults that have silenced a heartbeat in that time. One that hits its sender or its receiver needs no other, and
   * one that blocks its way is likelier than one that merely can.
   */
  silencing(need: Need, fromMs: number, toMs: number): readonly Outage[] {
    const api = this.ofKinds('balancer', 'apiserver', 'store');
    const ends = [...need.lanes, ...this.providers(need).filter((lane) => !api.includes(lane))];
    const during = (outage: Outage) => outage.fromMs <= toMs && outage.toMs > fromMs;
    const hindering = this.hindering(need).filter(during);
    const direct = hindering.filter(({ members }) => overlap(members, ends));
    return [direct, this.blocking(need).filter(during)].find(({ length }) => length > 0) ?? hindering;
  }

  /** Whether the other daemons of its kind could do its work at that time. Those of the store need a quorum. */
  isSpare(lane: string, atMs: number): boolean {
    const down = this.#outages
      .filter(({ kind, fromMs, toMs }) => ENDS_CONNECTIONS.includes(kind) && fromMs <= atMs && atMs < toMs)
      .flatMap(({ members }) => members);
    const all = this.ofKinds(kindOf(lane));
    const others = all.filter((name) => name !== lane && !down.includes(name));
    return down.includes(lane) && others.length > (kindOf(lane) === 'store' ? all.length / 2 : 0);
  }

  #kubeletOf(node: string): readonly string[] {
    return this.#lanes.includes(`kubelet-${node}`) ? [`kubelet-${node}`] : this.ofKinds('hollow');
  }
}
