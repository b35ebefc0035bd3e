import type { Member } from '../members/member.ts';
import { DOCKER, withBalancer } from './links.ts';
import type { PacketLoss } from './packet-loss.ts';
import { type FaultStep, planFault } from './plan.ts';
import { checkRequest, type FaultRequest } from './request.ts';
import { running, select } from './select.ts';

/** The target name for the machine that the command runs on. */
const HOST = 'host';
const ipAddress = /^(\d{1,3}(\.\d{1,3}){3}|[\da-f]*(:[\da-f]*){2,7})$/i;

/** A daemon of docker-compose. Its `addresses` have the name of its service, by which the others dial it. */
export interface ComposeMember extends Member {
  /** The IP addresses of the member's container. */
  readonly ipAddresses: readonly string[];
}

/**
 * Plans a fault on docker-compose. With fault hooks it is the plan of `wherry up`. Without them, and between nodes, whose
 * daemons do not dial each other, nftables drops the containers' packets.
 * @param fault the fault's ID
 * @throws Error when the target does not exist, or the fault needs hooks that the daemons lack
 */
export function planInCompose(
  request: FaultRequest,
  members: readonly ComposeMember[],
  fault: string,
  hasHooks: boolean,
): readonly FaultStep[] {
  checkRequest(request);
  const { kind, targets } = request;
  const isOnNodes = (target: string) => select(members, target).every(({ node }) => node !== undefined);
  const dropsPackets = (kind === 'partition' || kind === 'packet-loss') && !targets.includes(DOCKER);
  if (dropsPackets && (!hasHooks || targets.every(isOnNodes))) {
    return betweenContainers(request, members, fault);
  }
  const steps = planFault(request, members, '/var/run/docker.sock', fault);
  if (!hasHooks && steps.some(({ act }) => act === 'inject')) {
    throw new Error(
      `Cannot inject a fault "${kind}": the daemons run without fault hooks. Allow it with "WHERRY_FAULT_INJECTION=true docker compose up -d --wait"`,
    );
  }
  return steps;
}

/**
 * Plans a fault on a standalone host, which knows other hosts only by IP address.
 * @throws like `planInCompose`
 */
export function planOnHost(request: FaultRequest, members: readonly Member[], fault: string): readonly FaultStep[] {
  checkRequest(request);
  const { kind, targets, oneWay = false } = request;
  const [first = '', second = ''] = targets;
  switch (kind) {
    case 'kill':
    case 'pause':
      return running(members, first).map(({ name }) => ({ act: kind, member: name }));
    case 'partition':
    case 'packet-loss': {
      const others = (first === HOST ? second : first).split(',');
      if (!targets.includes(HOST) || !others.every((other) => ipAddress.test(other))) {
        throw new Error(
          `Cannot inject a fault "${kind}" between "${first}" and "${second}": one must be "${HOST}", the other a comma-separated list of IP addresses`,
        );
      }
      const oneDirection = first === HOST ? { to: others } : { from: others };
      return [lossStep(request, HOST, { fault, ...(oneWay ? oneDirection : { from: others, to: others }) })];
    }
    default:
      throw unsupportedFault(request, 'on a standalone host', 'kill, pause, partition and packet-loss');
  }
}

/** The daemons of a worker share its address, so its kubelet stands for them all. */
function betweenContainers(
  request: FaultRequest,
  members: readonly ComposeMember[],
  fault: string,
): readonly FaultStep[] {
  const [from = '', to = ''] = request.targets;
  const containers = members
    .filter(({ kind, node, ipAddresses }) => ipAddresses.length > 0 && (node === undefined || kind === 'kubelet'))
    .map((member) => ({ ...member, addresses: member.ipAddresses }));
  const containersOf = (found: readonly Member[]): readonly Member[] =>
    containers.filter(({ name, node = name }) => found.some((member) => (member.node ?? member.name) === node));
  const first = containersOf(running(members, from));
  if (from === to && first.length > 1) {
    const othersThan = (own: Member) => first.filter((member) => member !== own);
    return first.flatMap((own) => lossBetween({ ...request, oneWay: true }, othersThan(own), [own], fault));
  }
  const second = containersOf(select(members, to)).filter((member) => !first.includes(member));
  if (second.length === 0) {
    throw new Error(`"${to}" has no running daemon other than "${from}"`);
  }
  const senders = withBalancer(containers, first, second);
  const receivers = withBalancer(containers, second, first);
  return lossBetween(request, senders, receivers, fault);
}

/** Packets are dropped at the receiver, because a sender's kernel would report the drop to the sending process. */
function lossBetween(
  request: FaultRequest,
  senders: readonly Member[],
  receivers: readonly Member[],
  fault: string,
): readonly FaultStep[] {
  const dropIncoming = (ends: readonly Member[], others: readonly Member[]) =>
    ends.map(({ name }) => lossStep(request, name, { fault, from: others.flatMap(({ addresses }) => addresses) }));
  return [...dropIncoming(receivers, senders), ...(request.oneWay === true ? [] : dropIncoming(senders, receivers))];
}

function lossStep({ percent }: FaultRequest, member: string, loss: PacketLoss): FaultStep {
  return { act: 'lose', member, loss: percent === undefined ? loss : { ...loss, percent } };
}

const unsupportedFault = ({ kind }: FaultRequest, where: string, possible: string): Error =>
  new Error(
    `Cannot inject a fault "${kind}" ${where}: only ${possible} are supported. The others need a cluster of "wherry up --enable-fault-injection"`,
  );
