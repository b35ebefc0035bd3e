// The faults `cut`, `delay` and `drop` between the daemons of one cluster.
import type { Fault } from '@wherry/daemon';
import type { Member } from '../members/member.ts';
import type { PacketLoss } from './packet-loss.ts';
import type { FaultRequest } from './request.ts';
import { cutsClients, select, withMachines } from './select.ts';

export type LinkStep =
  | { readonly act: 'lose'; readonly member: string; readonly loss: PacketLoss }
  | { readonly act: 'inject'; readonly member: string; readonly fault: Fault };

/** The target name of the Docker engine, which can be killed or be the far end of a kubelet's link. */
export const DOCKER = 'docker';

/** The balancer of the API servers. Those of published ports have the same kind, and other names. */
const isBalancer = ({ name }: Member): boolean => name === 'balancer';
const isApiClient = (member: Member): boolean => !['store', 'apiserver'].includes(member.kind) && !isBalancer(member);

/**
 * Traffic from A to B flows over connections that either side opened: it leaves A on A's outgoing connections, and
 * reaches B on B's. So the fault is injected into both sides. For one of upstream's programs, nftables drops the packets.
 * A daemon that does not run gets the fault when it starts.
 * @throws Error if the two sides have no connection that the fault could hit
 */
export function linkSteps(request: FaultRequest, members: readonly Member[], id: string): readonly LinkStep[] {
  const [from = '', to = ''] = request.targets;
  const isOfClients = cutsClients(members, from, to);
  const endOf = (target: string) => select(members, isOfClients ? target : withMachines(members, target));
  const first = endOf(from);
  if (from === to) {
    return meshSteps(request, first, id);
  }
  const second = endOf(to).filter((member) => !first.includes(member));
  if (second.length === 0) {
    throw new Error(`"${to}" has no daemon other than "${from}"`);
  }
  const senders = second.some(isApiClient) ? withBalancer(members, first, second) : first;
  const receivers = first.some(isApiClient) ? withBalancer(members, second, first) : second;
  const isBalanced = members.some(isBalancer);
  const areLinked = (a: Member, b: Member) => connectsTo(a, b, isBalanced) || connectsTo(b, a, isBalanced);
  if (!senders.some((sender) => receivers.some((receiver) => areLinked(sender, receiver)))) {
    const api = isBalanced ? 'the balancer, which "apiserver" includes' : 'the API server';
    throw new Error(
      `"${from}" and "${to}" have no connection that this fault could hit. It works among store members, between API servers and the store, and between other daemons and ${api}`,
    );
  }
  return [...sideSteps(request, id, senders, receivers, 'out'), ...sideSteps(request, id, receivers, senders, 'in')];
}

/** A target that is at both ends stands for all links between its daemons, or between their machines. */
function meshSteps(request: FaultRequest, daemons: readonly Member[], id: string): readonly LinkStep[] {
  if (daemons.filter(({ kind }) => kind === 'store').length < 2) {
    throw new Error(`"${request.targets[0]}" has no links within itself: only several members of the store have those`);
  }
  return [...Map.groupBy(daemons, ({ name, machine }) => machine ?? name).values()].flatMap((own) => {
    const others = daemons.filter((daemon) => !own.includes(daemon));
    return sideSteps({ ...request, oneWay: false }, id, own, others, 'out');
  });
}

function sideSteps(
  request: FaultRequest,
  id: string,
  ends: readonly Member[],
  others: readonly Member[],
  direction: 'in' | 'out',
): readonly LinkStep[] {
  const peers = others.flatMap(({ addresses }) => addresses);
  const directions = request.oneWay === true ? [direction] : (['in', 'out'] as const);
  const fault: Fault = { kind: 'link', peers, directions, ...linkEffect(request) };
  return ends.map(({ name, group }) => {
    if (group === undefined) {
      return { act: 'inject', member: name, fault };
    }
    const loss = { fault: id, connections: { group, peers, directions }, percent: request.percent ?? 100 };
    return { act: 'lose', member: name, loss };
  });
}

/** Whether the client opens connections to the server, and a fault can break them. */
function connectsTo(client: Member, server: Member, isBalanced: boolean): boolean {
  if (client.unbreakablePeers?.includes(server.kind)) {
    return false;
  }
  if (client.kind === 'store') {
    return server.kind === 'store';
  }
  if (isBalancer(client)) {
    return server.kind === 'apiserver';
  }
  const isKubelet = server.kind === 'kubelet' || server.kind === 'hollow-nodes';
  if (client.kind === 'apiserver') {
    return isKubelet || server.kind === 'store' || server.kind === 'metrics-server';
  }
  if (client.kind === 'metrics-server' && isKubelet) {
    return true;
  }
  return isBalanced ? isBalancer(server) : server.kind === 'apiserver';
}

/** Clients reach API servers through the balancer, so cutting off all API servers must include the balancer. */
export function withBalancer(
  members: readonly Member[],
  side: readonly Member[],
  other: readonly Member[],
): readonly Member[] {
  const rest = members.filter((member) => member.state !== 'gone' && !side.includes(member));
  const hasServer = (candidates: readonly Member[]) => candidates.some(({ kind }) => kind === 'apiserver');
  if (!hasServer(side) || hasServer(rest)) {
    return side;
  }
  return [...side, ...rest.filter((member) => isBalancer(member) && !other.includes(member))];
}

/** @throws Error unless the first target has a kubelet that uses the engine */
export function engineLinkSteps(
  request: FaultRequest,
  members: readonly Member[],
  engineSocket: string,
): readonly LinkStep[] {
  const [from = ''] = request.targets;
  const found = select(members, from);
  if (!found.some(({ kind, unbreakablePeers }) => kind === 'kubelet' && !unbreakablePeers?.includes(DOCKER))) {
    throw new Error(`"${from}" has no kubelet that runs its pods on Docker`);
  }
  const directions = request.oneWay === true ? (['out'] as const) : (['in', 'out'] as const);
  const fault: Fault = { kind: 'link', peers: [engineSocket], directions, ...linkEffect(request) };
  return found.map(({ name }) => ({ act: 'inject', member: name, fault }));
}

function linkEffect({ kind, delayMs = 0, jitterMs = 0, percent = 0 }: FaultRequest) {
  if (kind === 'delay') {
    return { effect: 'delay', delayMs, jitterMs } as const;
  }
  return kind === 'packet-loss' ? ({ effect: 'drop', percent } as const) : ({ effect: 'cut' } as const);
}
