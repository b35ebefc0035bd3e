// Faults on the machines that kubeadm has installed. Their targets mean what they do in the simulation's `topology: kubeadm`.
import type { Member } from '../members/member.ts';
import { DOCKER } from './links.ts';
import type { PacketLoss } from './packet-loss.ts';
import { type FaultStep, killsEngine, planFault } from './plan.ts';
import { checkRequest, type FaultRequest } from './request.ts';
import { cutsClients, electedKinds, killable, running, select, sidesOf } from './select.ts';

const ETCD_CLIENT_PORT = 2379;
const API_PORT = 6443;
/** The base of the marks for the connections of a client that is cut off. No Kubernetes program uses this range. */
const CLIENT_MARK = 0x77_68_00;

export interface MachineNetwork {
  /** Maps the name of each machine that is on to its IP address and the address range of its pods. */
  readonly addresses: ReadonlyMap<string, readonly string[]>;
  /**
   * Maps each scheduler's and controller-manager's name to its pod's cgroup. Only a fault that `cutsClients` needs it.
   */
  readonly cgroups: ReadonlyMap<string, string>;
  /** The balancer by which workers reach several control planes. */
  readonly endpoint?: string | undefined;
  /** The ports of ssh, by which the fault is ended. */
  readonly spared?: readonly number[];
}

/**
 * @param fault the fault's ID
 * @throws Error when the target does not exist, or the fault needs injection into a daemon
 */
export function planOnMachines(
  request: FaultRequest,
  members: readonly Member[],
  network: MachineNetwork,
  fault: string,
): readonly FaultStep[] {
  checkRequest(request);
  const { kind, targets } = request;
  if (killsEngine(request)) {
    return killSteps(killable(members, 'containerd').filter(({ aliases }) => aliases?.includes('worker')));
  }
  if (kind === 'partition' && targets[1] === DOCKER) {
    return hangSteps(request, members);
  }
  switch (kind) {
    case 'kill':
      return killSteps(killable(members, targets[0] ?? ''));
    case 'pause':
    case 'kill-node':
    case 'disconnect-node':
      return planFault(request, members, '');
    case 'partition':
    case 'packet-loss':
      return [...losses(request, members, network)].map(([member, loss]) => ({
        act: 'lose',
        member,
        loss: {
          fault,
          ...loss,
          spared: network.spared,
          ...(request.percent !== undefined && { percent: request.percent }),
        },
      }));
    default:
      throw new Error(
        `Cannot inject a fault "${kind}" on machines: only kill, pause, kill-node, disconnect-node, partition and packet-loss are supported. The others need a cluster of "wherry up --enable-fault-injection"`,
      );
  }
}

function killSteps(found: readonly Member[]): readonly FaultStep[] {
  if (found.length === 0) {
    throw new Error('No worker has a containerd that runs');
  }
  // Steps are undone from the last to the first. A kubelet must be back before its pods can be, and a containerd that starts
  // gives up the pods that are still held.
  const rank = ({ kind }: Member): number => Number(kind === 'kubelet') - Number(kind === 'containerd');
  return found.toSorted((a, b) => rank(a) - rank(b)).map(({ name }) => ({ act: 'kill', member: name }));
}

/**
 * A machine's engine is its containerd. Containers run on while it is paused, until one blocks on its log, which containerd
 * copies. That soon stops a control plane, so `kubelet` means the kubelets of the workers here.
 */
function hangSteps({ targets: [from = ''], oneWay }: FaultRequest, members: readonly Member[]): readonly FaultStep[] {
  const named = select(members, from).filter(({ aliases }) => from !== 'kubelet' || aliases?.includes('worker'));
  const nodes = named.flatMap(({ kind, node }) => (kind === 'kubelet' ? (node ?? []) : []));
  if (nodes.length === 0 || oneWay) {
    throw new Error(`Only a kubelet can be cut off from "${DOCKER}", and on machines only in both directions`);
  }
  const engines = running(members, nodes.map((node) => `containerd-${node}`).join());
  return engines.map(({ name }) => ({ act: 'pause', member: name }));
}

type Loss = Pick<PacketLoss, 'from' | 'to' | 'local' | 'connections'>;

/** A scheduler and a controller-manager share their machine's address with all its programs, and are told by their cgroups. */
function clientLosses(
  sides: readonly (readonly Member[])[],
  oneWay: boolean,
  network: MachineNetwork,
): Map<string, Loss> {
  const clients = sides.flat().filter(({ kind }) => electedKinds.includes(kind));
  const sends = sides[0]?.some((member) => clients.includes(member));
  const directions = oneWay ? ([sends ? 'out' : 'in'] as const) : (['out', 'in'] as const);
  const found = new Map<string, Loss>();
  for (const [machine, own] of Map.groupBy(clients, ({ machine = '' }) => machine)) {
    const cgroups = own.map(({ name }) => {
      const cgroup = network.cgroups.get(name);
      if (cgroup === undefined) {
        throw new Error(`Cannot cut off ${name}: it does not run, or its machine has no cgroups of v2`);
      }
      return cgroup;
    });
    const servers = [network.addresses.get(machine)?.[0], network.endpoint].filter((each) => each !== undefined);
    const group = own.reduce((mark, { kind }) => mark + 2 ** electedKinds.indexOf(kind), CLIENT_MARK);
    const peers = servers.map((address) => `${address}:${API_PORT}`);
    found.set(machine, { connections: { group, cgroups, peers, directions } });
  }
  return found;
}

/** What each machine drops, by its name. */
function losses(request: FaultRequest, members: readonly Member[], network: MachineNetwork): Map<string, Loss> {
  const { kind, oneWay = false } = request;
  const [from = '', to = ''] = request.targets;
  const machinesOf = (side: readonly Member[]) => [...network.addresses.keys()].filter((name) => isOn(side, name));
  const addressesOf = (names: readonly string[]) => names.flatMap((name) => network.addresses.get(name) ?? []);
  const found = new Map<string, Loss>();
  const drop = (machine: string, way: 'from' | 'to', addresses: readonly string[]): void => {
    if (addresses.length > 0) {
      found.set(machine, { ...found.get(machine), [way]: addresses });
    }
  };

  const [first, second] = sidesOf(members, from, to);
  if (cutsClients(members, from, to)) {
    return clientLosses([first, second], oneWay, network);
  }
  const shared = machinesOf(first).filter((machine) => isOn(second, machine));
  if (from === to) {
    const all = machinesOf(select(members, from));
    for (const machine of all) {
      drop(machine, 'from', addressesOf(all.filter((other) => other !== machine)));
    }
  } else if (shared.length > 0) {
    const directions = localDirections(first, second, oneWay);
    for (const machine of directions.length === 0 ? [] : shared) {
      found.set(machine, { local: { port: ETCD_CLIENT_PORT, directions } });
    }
  } else {
    // Packets are dropped at the receiver, because a sender's kernel would report the drop to the sending process. Only
    // a balancer cannot drop any, so the other end does that for it.
    const send = (senders: readonly Member[], receivers: readonly Member[]): void => {
      for (const machine of machinesOf(receivers)) {
        drop(machine, 'from', [...addressesOf(machinesOf(senders)), ...balancersOf(senders, members, network)]);
      }
      for (const machine of machinesOf(senders)) {
        drop(machine, 'to', balancersOf(receivers, members, network));
      }
    };
    send(first, second);
    if (!oneWay) {
      send(second, first);
    }
  }
  if (found.size === 0) {
    throw new Error(
      `Cannot inject a fault "${kind}" between "${from}" and "${to}": they must be on different machines that run, or be an API server and its member of the store`,
    );
  }
  return found;
}

const isOn = (side: readonly Member[], name: string): boolean => side.some(({ machine }) => machine === name);

/**
 * Within a machine, only the API server uses the store's client port. All other programs share the API server's port.
 */
function localDirections(first: readonly Member[], second: readonly Member[], oneWay: boolean): ('to' | 'from')[] {
  const are = (side: readonly Member[], wanted: string) => side.every(({ kind }) => kind === wanted);
  if (are(first, 'apiserver') && are(second, 'store')) {
    return oneWay ? ['to'] : ['to', 'from'];
  }
  if (are(first, 'store') && are(second, 'apiserver')) {
    return oneWay ? ['from'] : ['to', 'from'];
  }
  return [];
}

/** A balancer would lead around a cut of all control planes, so it is on their side. */
function balancersOf(side: readonly Member[], members: readonly Member[], network: MachineNetwork): readonly string[] {
  const named = side.filter(({ kind }) => kind === 'balancer').flatMap(({ addresses }) => addresses);
  const servers = members.filter(({ kind, machine = '' }) => kind === 'apiserver' && network.addresses.has(machine));
  const hasAll = servers.length > 0 && servers.every((server) => side.includes(server));
  const implied = hasAll && network.endpoint !== undefined ? [network.endpoint] : [];
  return [...new Set([...named.map((address) => address.replace(/:\d+$/, '')), ...implied])];
}
