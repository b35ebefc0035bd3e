// Turns a request for a fault into steps.
//
// The problem. A user names a fault and a target, such as the store's leader. The process that injects it may die, and
// another one must then undo it.
//
// The idea. The plan resolves the target to members once, and is a list of small steps, each of which can be reversed.
// The steps are data, and are written to disk before they run.
//
// The invariant. Planning changes nothing. A step has all that is needed to undo it.

import type { Fault } from '@wherry/daemon';
import type { Member } from '../members/member.ts';
import { clientFaultsOf } from './client-faults.ts';
import { type LimitStep, memoryLimit } from './limits.ts';
import { DOCKER, engineLinkSteps, type LinkStep, linkSteps } from './links.ts';
import type { PacketLoss } from './packet-loss.ts';
import { checkRequest, type FaultRequest, readField } from './request.ts';
import { hollowNumberOf, killable, running, select } from './select.ts';

/** One reversible action of a fault. It is written to disk before it runs, so that it can be undone after a crash. */
export type FaultStep =
  | { readonly act: 'kill' | 'pause' | 'move' | 'killEngine' | 'powerOff'; readonly member: string }
  | { readonly act: 'killNode' | 'unplug'; readonly node: string }
  | LinkStep
  | { readonly act: 'inject'; readonly member: string; readonly fault: Fault }
  | LimitStep
  | PodStep;

/** A step on one pod. `uid` is the one in the name of its cgroup, so the step never hits a successor of the same name. */
export type PodStep = { readonly pod: string; readonly uid: string } & (
  | { readonly act: 'pausePod' }
  | { readonly act: 'unplugPod'; readonly loss: PacketLoss }
  | { readonly act: 'slowPod'; readonly quotas: readonly CpuQuota[] }
);

/** A container's `cpu.max` or `cpu.cfs_quota_us`, with its text before and during a fault. */
interface CpuQuota {
  readonly file: string;
  readonly before: string;
  readonly during: string;
}

/**
 * Turns a fault request into steps.
 * @param id the fault's ID
 * @throws Error when the target does not exist
 */
export function planFault(
  request: FaultRequest,
  members: readonly Member[],
  engineSocket: string,
  id = '',
): readonly FaultStep[] {
  checkRequest(request);
  if (killsEngine(request)) {
    return [{ act: 'killEngine', member: DOCKER }];
  }
  const [first = '', second = ''] = request.targets;
  const { delayMs = 0, percent = 0 } = request;
  switch (request.kind) {
    case 'kill':
      return killable(members, first).map(({ name }) => ({ act: 'kill', member: name }));
    case 'pause':
      return running(members, first).map(({ name }) => ({ act: 'pause', member: name }));
    case 'power-loss':
      return running(members, first).map(({ name, machine, node = machine }) =>
        node === undefined ? { act: 'powerOff', member: name } : { act: 'killNode', node },
      );
    case 'change-address': {
      const found = running(members, first);
      if (found.some(({ kind }) => kind !== 'store')) {
        throw new Error(`"${first}" is not a member of the store`);
      }
      return found.map(({ name }) => ({ act: 'move', member: name }));
    }
    case 'kill-node':
    case 'disconnect-node':
      return nodeSteps(members, first, request.kind === 'disconnect-node' ? 'unplug' : 'killNode');
    case 'partition':
    case 'delay':
    case 'packet-loss':
      return second === DOCKER ? engineLinkSteps(request, members, engineSocket) : linkSteps(request, members, id);
    case 'slow-cpu':
      throw new Error('A fault "slow-cpu" is made on a pod: a daemon takes "limit-cpu"');
    case 'limit-cpu':
      return select(members, first).map(({ name }) => ({
        act: 'limit',
        member: name,
        resource: 'cpu',
        amount: percent,
      }));
    case 'limit-memory':
      return select(members, first).map((member) => memoryLimit(member, request.memory ?? ''));
    case 'slow-disk':
      return injectSteps(members, first, { kind: 'disk', effect: 'slow', delayMs });
    case 'full-disk':
      return injectSteps(members, first, { kind: 'disk', effect: 'full' });
    case 'failing-disk':
      return injectSteps(members, first, { kind: 'disk', effect: 'fsync' });
    case 'torn-write':
      return injectSteps(members, first, { kind: 'disk', effect: 'torn' });
    case 'corrupt-disk':
      return injectSteps(members, first, { kind: 'disk', effect: 'corrupt' });
    case 'clock':
      return injectSteps(members, first, { kind: 'clock', skewMs: request.skewMs ?? 0, rate: request.rate ?? 1 });
    case 'stale-cache':
      return injectSteps(members, first, { kind: 'cache', lagMs: delayMs });
    case 'drop-watches':
      return injectSteps(members, first, { kind: 'watch', effect: 'drop' });
    case 'corrupt-field':
      return injectSteps(members, first, { kind: 'field', ...readField(request.field ?? '') });
    case 'lag-watch':
    case 'stall-watch':
    case 'lose-response':
    case 'refuse-requests':
    case 'delay-requests':
    case 'cut-off':
      return clientFaultsOf(request).flatMap((fault) => injectSteps(members, 'apiserver', fault));
  }
}

export const killsEngine = ({ kind, targets }: FaultRequest): boolean => kind === 'kill' && targets[0] === DOCKER;

/** Which kind of daemon has each fault. All have `link` and `clock`. */
const daemonKinds: Readonly<Partial<Record<Fault['kind'], string>>> = {
  disk: 'store',
  cache: 'apiserver',
  watch: 'apiserver',
  field: 'apiserver',
  client: 'apiserver',
  nodes: 'hollow-nodes',
};

/** A daemon that does not run gets the fault when it starts. */
function injectSteps(members: readonly Member[], target: string, fault: Fault): readonly FaultStep[] {
  const wanted = daemonKinds[fault.kind];
  return select(members, target).map(({ name, kind }) => {
    if (wanted !== undefined && kind !== wanted) {
      throw new Error(`${name} has no ${fault.kind} to break: this fault is for the target "${wanted}"`);
    }
    return { act: 'inject', member: name, fault };
  });
}

/** A hollow node has no machine, so either fault only makes it silent. */
function nodeSteps(members: readonly Member[], target: string, act: 'killNode' | 'unplug'): readonly FaultStep[] {
  const names = target.split(',');
  const others = names.filter((name) => hollowNumberOf(name) === undefined);
  const nodes = new Set(others.flatMap((name) => select(members, name)).map(({ node, machine }) => node ?? machine));
  if (nodes.has(undefined)) {
    throw new Error(`"${target}" is not a node`);
  }
  const steps = [...nodes].map((node = '') => ({ act, node }));

  const numbers = names.flatMap((name) => hollowNumberOf(name) ?? []);
  const { hollowNodes = 0 } = members.find(({ kind }) => kind === 'hollow-nodes') ?? {};
  const missing = numbers.find((number) => number > hollowNodes);
  if (missing !== undefined) {
    throw new Error(`There is no "hollow-node-${missing}" in this cluster: it has ${hollowNodes} hollow nodes`);
  }
  return numbers.length === 0 ? steps : [...steps, ...injectSteps(members, 'hollow-nodes', { kind: 'nodes', numbers })];
}
