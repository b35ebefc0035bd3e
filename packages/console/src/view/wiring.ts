import type { DaemonView, View } from './view.ts';

/** A daemon's line is active for this long after it has carried out a plan. */
const ACTIVE_MS = 2_500;
/** Bytes a second that are more than a pod's probes. */
const ACTIVE_BYTES = 1_000;

/** A line between two elements of the map, by their `data-id`. */
export interface Wire {
  readonly from: string;
  readonly to: string;
  readonly look: 'idle' | 'active' | 'down' | 'cut' | 'slow';
}

/** Who talks to whom, which of them are busy, and the links that faults have broken. */
export function wiresOf(view: View): readonly Wire[] {
  const { daemons, faults, map, podTraffic, probe, stale, activity, past, nowMs, simulation } = view;
  const wires = new Map<string, Wire>();
  const add = (from: string, to: string, look: Wire['look']) => wires.set([from, to].sort().join(), { from, to, look });
  const place = ({ name, node }: DaemonView) => (node === undefined ? name : `nodes//${node}`);
  const isDown = ({ state }: DaemonView) => state === 'gone' || state === 'paused';
  const join = (a: DaemonView, b: DaemonView, rate = 0) => {
    if (isDown(a) || isDown(b)) {
      add(place(a), place(b), 'down');
    } else {
      add(place(a), place(b), rate > 0 && !stale ? 'active' : 'idle');
    }
  };
  const ofKind = (kind: string) => daemons.filter((daemon) => daemon.kind === kind);
  const stores = ofKind('store');
  const servers = ofKind('apiserver');
  const [balancer] = ofKind('balancer').filter((daemon) => !isForwarder(daemon));
  const [leader] = stores
    .filter(({ raft }) => raft?.role === 'leader')
    .sort((a, b) => (b.raft?.term ?? 0) - (a.raft?.term ?? 0));
  for (const store of stores) {
    if (leader !== undefined && store !== leader) {
      join(leader, store, store.rate);
    }
  }
  if (leader === undefined || stores.some(({ raft }) => raft?.votes !== undefined)) {
    const others = stores.filter((store) => store !== leader);
    for (const [index, store] of others.entries()) {
      for (const peer of others.slice(0, index)) {
        join(peer, store);
      }
    }
  }
  for (const server of servers) {
    const asksAll = leader === undefined || view.asksAllMembers || server.official;
    const asked = asksAll ? stores : [leader];
    // kubeadm gives each API server only the member on its own machine.
    const local = stores.filter(({ machine }) => machine !== undefined && machine === server.machine);
    for (const store of local.length > 0 ? local : asked) {
      join(server, store, store.rate);
    }
    if (balancer !== undefined) {
      join(balancer, server, server.rate);
    }
  }
  const front = balancer ?? servers[0];
  const clients = daemons.filter(
    ({ kind }) => !['store', 'apiserver', 'balancer', 'proxy', 'containerd'].includes(kind),
  );
  const isRecent = (atMs: number) => (past?.atMs ?? nowMs) - atMs < ACTIVE_MS;
  const plans = activity.filter(({ kind, atMs, repeats }) => kind === 'plan' && isRecent(repeats?.lastMs ?? atMs));
  if (front !== undefined) {
    for (const client of clients) {
      const local = servers.find(({ machine }) => usesLocalServer(client) && machine === client.machine);
      join(client, local ?? front, plans.filter(({ lane }) => lane === client.name).length);
    }
  }

  const nodeOf = new Map(map.nodes.flatMap(({ key, pods }) => pods.items.map((pod) => [pod.key, key] as const)));
  for (const { key, endpoints } of map.services.items) {
    const pods = endpoints.items.flatMap(({ pod, ready }) => (pod !== undefined && ready ? [pod] : []));
    const isBusy = (pod: string) =>
      (podTraffic[pod] ?? 0) >= (simulation ? 1 : ACTIVE_BYTES) || probe?.pods.includes(pod) === true;
    for (const [node, own] of Map.groupBy(pods, (pod) => nodeOf.get(pod) ?? '')) {
      add(key, node, own.some(isBusy) ? 'active' : 'idle');
    }
  }
  for (const { kind, links, targets } of faults) {
    if (kind === 'disconnect-node') {
      const onMachines = daemons.filter(({ machine = '' }) => targets.includes(machine));
      const ends = [...targets.map((node) => `nodes//${node}`), ...onMachines.map(place)];
      for (const { from, to } of wires.values()) {
        if (ends.includes(from) !== ends.includes(to)) {
          add(from, to, 'cut');
        }
      }
    }
    for (const link of links) {
      const pair = daemons.filter(({ name }) => link.includes(name));
      // A client's wire ends at the balancer, whichever server is behind it.
      const isBalanced =
        balancer !== undefined && pair.some((daemon) => clients.includes(daemon) && !usesLocalServer(daemon));
      const [from, to] = pair.map((daemon) => (isBalanced && daemon.kind === 'apiserver' ? balancer : daemon));
      if (from === undefined || to === undefined) {
        continue;
      }
      // A fault between two of kubeadm's machines names all their daemons, of which only the store's members talk.
      const isUnused = from.machine && to.machine && [from, to].some((each) => each.kind !== 'store');
      if (isUnused && from.node === undefined && to.node === undefined) {
        continue;
      }
      add(place(from), place(to), kind === 'partition' ? 'cut' : 'slow');
    }
  }
  return [...wires.values()];
}

/** The forwarder of a port of `--publish` is the same program as the balancer of the API servers. */
export const isForwarder = ({ name }: DaemonView): boolean => name.startsWith('publish-');

const usesLocalServer = ({ machine, kind }: DaemonView): boolean =>
  machine !== undefined && ['scheduler', 'controller-manager'].includes(kind);
