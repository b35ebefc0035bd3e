import type { Member } from '../cluster.ts';
import type { PacketLoss } from './packet-loss.ts';
import type { FaultStep } from './plan.ts';
import { checkRequest, type FaultRequest } from './request.ts';
import { running, select } from './select.ts';

/** The machine that the command runs on, as one end of a link. */
const HOST = 'host';
const ipAddress = /^(\d{1,3}(\.\d{1,3}){3}|[\da-f]*(:[\da-f]*){2,7})$/i;

/**
 * A fault in the cluster of docker-compose.
 * @param members one for each container, with bare IP addresses
 * @param fault its id
 * @throws Error when the cluster has no such thing, or it cannot be done from outside
 */
export function planInCompose(request: FaultRequest, members: readonly Member[], fault: string): readonly FaultStep[] {
  checkRequest(request);
  const { kind, targets } = request;
  const [first = ''] = targets;
  switch (kind) {
    case 'kill':
    case 'pause':
      return running(members, first).map(({ name }) => ({ act: kind, member: name }));
    case 'kill-node': {
      const found = running(members, first);
      if (found.some(({ node }) => node === undefined)) throw new Error(`"${first}" is no node`);
      return found.map(({ name }) => ({ act: 'kill', member: name }));
    }
    case 'unplug':
      return running(members, first).map(({ name }) => lose(request, name, { fault, device: 'eth0' }));
    case 'cut':
    case 'drop':
      return betweenContainers(request, members, fault);
    default:
      throw refusal(request, 'in docker-compose', 'kill, pause, kill-node, unplug, cut and drop');
  }
}

/** A fault on a host of its own, which knows its daemons, and others by their addresses only. @throws as `planInCompose` */
export function planOnHost(request: FaultRequest, members: readonly Member[], fault: string): readonly FaultStep[] {
  checkRequest(request);
  const { kind, targets, oneWay = false } = request;
  const [first = '', second = ''] = targets;
  switch (kind) {
    case 'kill':
    case 'pause':
      return running(members, first).map(({ name }) => ({ act: kind, member: name }));
    case 'cut':
    case 'drop': {
      const others = (first === HOST ? second : first).split(',');
      if (!targets.includes(HOST) || !others.every((other) => ipAddress.test(other))) {
        throw new Error(
          `Cannot ${kind} between "${first}" and "${second}": one must be "${HOST}", the other IP addresses with commas between`,
        );
      }
      const one = first === HOST ? { to: others } : { from: others };
      return [lose(request, HOST, { fault, ...(oneWay ? one : { from: others, to: others }) })];
    }
    default:
      throw refusal(request, 'on a host of its own', 'kill, pause, cut and drop');
  }
}

/** Packets are lost where they arrive: a sender's kernel would tell it of those that it throws away. */
function betweenContainers(request: FaultRequest, members: readonly Member[], fault: string): readonly FaultStep[] {
  const [from = '', to = ''] = request.targets;
  const first = running(members, from);
  const second = select(members, to).filter((member) => member.state !== 'gone' && !first.includes(member));
  if (second.length === 0) throw new Error(`Nobody runs in "${to}" beside "${from}"`);
  const [senders, receivers] = [withBalancer(members, first, second), withBalancer(members, second, first)];
  const deaf = (ends: readonly Member[], others: readonly Member[]) =>
    ends.map(({ name }) => lose(request, name, { fault, from: others.flatMap(({ addresses }) => addresses) }));
  return [...deaf(receivers, senders), ...(request.oneWay === true ? [] : deaf(senders, receivers))];
}

/** Clients know the API servers by their balancer: who is to lose all of them must lose it too. */
function withBalancer(
  members: readonly Member[],
  side: readonly Member[],
  other: readonly Member[],
): readonly Member[] {
  const rest = members.filter((member) => member.state !== 'gone' && !side.includes(member));
  const hasServer = (some: readonly Member[]) => some.some(({ kind }) => kind === 'apiserver');
  if (!hasServer(side) || hasServer(rest)) return side;
  return [...side, ...rest.filter((member) => member.kind === 'balancer' && !other.includes(member))];
}

function lose({ percent }: FaultRequest, member: string, loss: PacketLoss): FaultStep {
  return { act: 'lose', member, loss: percent === undefined ? loss : { ...loss, percent } };
}

const refusal = ({ kind }: FaultRequest, where: string, possible: string): Error =>
  new Error(
    `Cannot make a fault "${kind}" ${where}: from outside there are ${possible}. The others need a cluster of "wherry up --enable-fault-injection"`,
  );
