import { describeFault, type FaultRecord, type FaultStep, type Member } from '@wherry/lab';
import type { DaemonView, FaultOrder, FaultView } from '../view/view.ts';

/** @param daemons all of the cluster, to name the far ends of links */
export function faultView(fault: FaultRecord, daemons: readonly Pick<Member, 'name' | 'addresses'>[]): FaultView {
  const { id, request, owner, endsAt: endsAtMs, steps } = fault;
  const links: [string, string][] = [];
  const targets = new Set<string>();
  for (const { step } of steps) {
    const peers = peersOf(step);
    if (peers !== undefined && 'member' in step) {
      const others = daemons.filter(({ addresses }) => addresses.some((address) => peers.includes(address)));
      links.push(...others.map(({ name }): [string, string] => [step.member, name]));
      // Both ends are injected, the first target's before the others.
      if (targets.size === 0 || request.targets[0]?.split(',').includes(step.member)) {
        targets.add(step.member);
      }
    } else if ('pod' in step) {
      targets.add(step.pod);
    } else {
      targets.add('node' in step ? step.node : step.member);
      links.push(...clientLinks(step, daemons));
    }
  }
  return {
    id,
    kind: request.kind,
    text: describeFault(request),
    owner,
    beganAtMs: endsAtMs - request.forMs,
    endsAtMs,
    targets: [...targets],
    links,
    ...(request.oneWay === true && { oneWay: true }),
  };
}

/** The partition that cuts all the links that this order would. */
export function existingPartition(
  { kind, targets }: FaultOrder,
  faults: readonly FaultView[],
  daemons: readonly Pick<DaemonView, 'name' | 'kind'>[],
): FaultView | undefined {
  if (kind !== 'partition') {
    return undefined;
  }
  const [near = [], far = []] = targets.map((target) => {
    const words = target.split(',');
    return daemons
      .filter((daemon) => words.includes(daemon.name) || words.includes(daemon.kind))
      .map(({ name }) => name);
  });
  const wanted = near.flatMap((from) => far.filter((to) => !near.includes(to)).map((to) => `${from} ${to}`));
  if (wanted.length === 0) {
    return undefined;
  }
  return faults.find((fault) => {
    const cut = fault.links.flatMap(([from, to]) => [`${from} ${to}`, `${to} ${from}`]);
    return fault.kind === 'partition' && !fault.oneWay && wanted.every((link) => cut.includes(link));
  });
}

/** The far ends of a fault on a link. That of one of upstream's programs is a loss of packets. */
function peersOf(step: FaultStep): readonly string[] | undefined {
  if (step.act === 'inject') {
    return step.fault.kind === 'link' ? step.fault.peers : undefined;
  }
  return step.act === 'lose' ? step.loss.connections?.peers : undefined;
}

/** The links to an API server of the daemons whose requests a fault hits. */
function clientLinks(step: FaultStep, daemons: readonly Pick<Member, 'name'>[]): readonly [string, string][] {
  if (step.act !== 'inject' || step.fault.kind !== 'client') {
    return [];
  }
  const { user = '', agent = '' } = step.fault;
  const client = `${user} ${agent}`;
  const isHit = (name: string): boolean => {
    if (name.startsWith('scheduler')) {
      return client.includes('kube-scheduler');
    }
    if (name.startsWith('controller-manager')) {
      return /kube-controller-manager|:kube-system:\S+-(controller|collector)/.test(client);
    }
    return name === user.replace('system:node:', 'kubelet-');
  };
  return daemons.filter(({ name }) => isHit(name)).map(({ name }) => [name, step.member]);
}
