import { isClientFault } from '../faults/client-faults.ts';
import { isLimitStep } from '../faults/limits.ts';
import type { FaultStep } from '../faults/plan.ts';
import { type FaultRequest, faultNames } from '../faults/request.ts';
import { select, sidesOf } from '../faults/select.ts';
import type { Member } from '../members/member.ts';
import { describeFault } from './describe.ts';
import type { Outage, StepResult } from './result.ts';

const NODES_NAMED_MAX = 8;

/** @param members the cluster just before the fault, when `store-leader` and the like still mean what they meant to it */
export function faultOutage(
  request: FaultRequest,
  steps: readonly FaultStep[],
  members: readonly Member[],
  fromMs: number,
): Outage {
  const names = (found: readonly Member[]) => found.map(({ name }) => name);
  const hit = steps.flatMap((step) => {
    if ('pod' in step || (step.act === 'inject' && step.fault.kind === 'nodes')) {
      return [];
    }
    if ('node' in step) {
      return names(select(members, step.node));
    }
    // On kubeadm's machines, packets are dropped by a machine.
    const isOfClients = step.act === 'lose' && step.loss.connections?.cgroups !== undefined;
    const candidates = isOfClients ? select(members, request.targets.join()) : members;
    const onMachine = candidates.filter(({ machine }) => machine === step.member);
    return onMachine.length === 0 ? [step.member] : names(onMachine);
  });
  const { kind, forMs, oneWay, targets, delayMs } = request;
  const nodes = steps.flatMap((step) => {
    const numbers = step.act === 'inject' && step.fault.kind === 'nodes' ? step.fault.numbers : [];
    return 'node' in step ? step.node : numbers.map((number) => `hollow-node-${number}`);
  });
  const outage = {
    what: describeFault(nodes.length > NODES_NAMED_MAX ? { ...request, targets: [`${nodes.length} nodes`] } : request),
    kind,
    members: hit,
    fromMs,
    toMs: fromMs + forMs,
    ...(delayMs && { delayMs }),
    ...(nodes.length > 0 && { nodes }),
    ...(isClientFault(request) && { clients: targets.join() }),
  };
  if (kind === 'limit-memory') {
    const limits = steps.filter(isLimitStep).map(({ member, amount }) => [member, amount]);
    return { ...outage, memoryBytes: Object.fromEntries(limits) };
  }
  const [from = '', to = ''] = targets;
  if (faultNames[kind].targets === 1 || from === to) {
    return outage;
  }
  const lacksEngine = ({ machine }: Member): boolean => machine === undefined || hit.includes(`containerd-${machine}`);
  const [first = [], second = []] =
    to === 'docker' ? [names(select(members, from).filter(lacksEngine)), [to]] : sidesOf(members, from, to).map(names);
  return { ...outage, sides: [first, second], ...(oneWay === true && { oneWay }) };
}

/**
 * The outages that commands caused, such as `wherry daemon kill store-2`. Each lasts from the start of its command to
 * the start of the one that undoes it, because the record does not say when in a command the process ended or began.
 */
export function commandOutages(steps: readonly StepResult[], members: readonly Member[], endedMs: number): Outage[] {
  const commands = steps.filter(
    ({ problem, ignoredProblem, what }) => (problem ?? ignoredProblem) === undefined && !what.endsWith('(is refused)'),
  );
  const changes = commands.flatMap(({ what, startedMs }) => {
    const [, verb, target] =
      /^wherry (down|up|(?:daemon|node) (?:kill|pause|start|resume))(?: +([^-\s]\S*)|\s|$)/.exec(what) ?? [];
    const hit = members.filter(({ name, kind, node }) => target === undefined || [name, kind, node].includes(target));
    return verb === undefined ? [] : [{ what, verb, members: hit.map(({ name }) => name), atMs: startedMs }];
  });
  return changes.flatMap(({ what, verb, members: hit, atMs }, index) => {
    if (/up|start|resume/.test(verb) || hit.length === 0) {
      return [];
    }
    const kind = verb === 'down' ? 'stop' : verb.endsWith('pause') ? 'pause' : 'kill';
    const undoing = kind === 'pause' ? /resume|kill|down/ : /up|start/;
    const ends = Map.groupBy(hit, (name) => {
      const end = changes.slice(index + 1).find((later) => undoing.test(later.verb) && later.members.includes(name));
      return end?.atMs ?? endedMs;
    });
    return [...ends].map(([toMs, names]) => ({ what, kind, members: names, fromMs: atMs, toMs }));
  });
}

/** Whether the outage ends its daemons' processes before they can log it. A paused or partitioned daemon keeps its role. */
export const endsProcess = ({ kind }: Outage): boolean =>
  ['kill', 'down', 'change-address', 'kill-node', 'power-loss', 'failing-disk', 'torn-write'].includes(kind);
