import { didYouMean } from '@wherry/formats';
import type { Member } from '../members/member.ts';

/**
 * Resolves a comma-separated list of targets. Each is a daemon (`store-2`), a kind (`store`), a node (`node-1`), a
 * leader (`store-leader`), all followers (`store-followers`) or one follower (`store-follower`).
 * @throws Error when a target matches nothing
 */
export function select(members: readonly Member[], target: string): readonly Member[] {
  const found = target.split(',').flatMap((name) => matchTarget(members, name));
  return [...new Set(found)];
}

/**
 * Like `select`, but only running daemons.
 * @throws Error when none is running
 */
export function running(members: readonly Member[], target: string): readonly Member[] {
  const found = select(members, target).filter(({ state }) => state === 'running');
  if (found.length === 0) {
    throw new Error(`"${target}" does not run`);
  }
  return found;
}

/**
 * Like `running`, with the daemons that are paused, or would be started again after their back-off.
 * @throws Error when there is none
 */
export function killable(members: readonly Member[], target: string): readonly Member[] {
  const found = select(members, target).filter(({ state, backingOff }) => state !== 'gone' || backingOff);
  if (found.length === 0) {
    throw new Error(`"${target}" does not run`);
  }
  return found;
}

/** The target with the machines of its daemons, for a fault that cannot hit less than a machine. */
export function withMachines(members: readonly Member[], target: string): string {
  const machines = select(members, target).flatMap(({ machine }) => machine ?? []);
  return [...new Set([target, ...machines])].join(',');
}

/** The clients of the API that run beside it on a control plane. */
export const electedKinds: readonly string[] = ['scheduler', 'controller-manager'];

/** Whether a link fault is between some of those and all API servers. It then hits no other program of their machines. */
export function cutsClients(members: readonly Member[], from: string, to: string): boolean {
  const areClients = (target: string) => select(members, target).every(({ kind }) => electedKinds.includes(kind));
  const isApi = (target: string) => {
    const named = select(members, target).filter(({ kind }) => kind !== 'balancer');
    return members.every((member) => named.includes(member) === (member.kind === 'apiserver'));
  };
  return to !== 'docker' && ((areClients(from) && isApi(to)) || (areClients(to) && isApi(from)));
}

/**
 * The two ends of a link fault, with all daemons of their machines. A machine that has both counts as the first's, unless
 * that leaves nothing of the second. If all machines have both, the ends are only the daemons that were named.
 */
export function sidesOf(members: readonly Member[], from: string, to: string): [readonly Member[], readonly Member[]] {
  const without = (all: readonly Member[], others: readonly Member[]) => all.filter((each) => !others.includes(each));
  if (cutsClients(members, from, to)) {
    return [select(members, from), select(members, to)];
  }
  const first = select(members, withMachines(members, from));
  const second = select(members, withMachines(members, to));
  if (without(second, first).length > 0) {
    return [first, without(second, first)];
  }
  if (without(first, second).length > 0) {
    return [without(first, second), second];
  }
  return [select(members, from), without(select(members, to), select(members, from))];
}

/** 3 for `hollow-node-3`, and undefined for any other target. */
export function hollowNumberOf(name: string): number | undefined {
  const digits = /^hollow-node-([1-9]\d*)$/.exec(name)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

function matchTarget(members: readonly Member[], name: string): readonly Member[] {
  const role = /^(.+)-(leader|followers?)$/.exec(name);
  const found = members.filter((member) => {
    if (role !== null) {
      return member.kind === role[1] && member.leader === (role[2] === 'leader') && member.state === 'running';
    }
    return [member.name, member.kind, member.node, member.machine, ...(member.aliases ?? [])].includes(name);
  });
  if (found.length > 0) {
    return role?.[2] === 'follower' ? found.slice(0, 1) : found;
  }
  if (role?.[2] === 'leader' && members.some(({ kind }) => kind === role[1])) {
    throw new Error(`There is no "${name}" at the moment: no ${role[1]} says that it leads`);
  }
  if (hollowNumberOf(name) !== undefined) {
    throw new Error(`${name} has no daemon of its own: it takes only the faults kill-node and disconnect-node`);
  }
  const names = members.map((member) => member.name).join(', ');
  const choices = members.flatMap((member) =>
    [member.name, member.kind, member.node ?? [], member.machine ?? []].flat(),
  );
  const leaders = members.filter(({ leader }) => leader === true).map(({ kind }) => `${kind}-leader`);
  const advice = didYouMean(name, [...choices, ...leaders]) ?? `: it has ${names === '' ? 'no daemons' : names}`;
  throw new Error(`There is no "${name}" in this cluster${advice}`);
}
