import { type DoneStep, describeFault, type FaultRequest, type Member, standardFaultName } from '@wherry/lab';
import type { FaultView } from '../view/view.ts';

interface Fault extends Pick<FaultView, 'id' | 'owner' | 'endsAtMs'> {
  readonly request: FaultRequest;
  readonly steps: readonly DoneStep[];
}

/** @param daemons all of the cluster, to name the far ends of links */
export function faultView(fault: Fault, daemons: readonly Pick<Member, 'name' | 'addresses'>[]): FaultView {
  const { id, request, owner, endsAtMs, steps } = fault;
  const links: [string, string][] = [];
  const targets = new Set<string>();
  for (const { step } of steps) {
    if (step.act === 'inject' && step.fault.kind === 'link') {
      const { peers } = step.fault;
      const others = daemons.filter(({ addresses }) => addresses.some((address) => peers.includes(address)));
      links.push(...others.map(({ name }): [string, string] => [step.member, name]));
      // Both ends are injected, the first target's before the others.
      if (targets.size === 0 || request.targets[0]?.split(',').includes(step.member)) targets.add(step.member);
    } else if ('pod' in step) {
      targets.add(step.pod);
    } else {
      targets.add('node' in step ? step.node : step.member);
    }
  }
  return {
    id,
    kind: request.kind,
    name: standardFaultName(request.kind),
    text: describeFault(request),
    owner,
    beganAtMs: endsAtMs - request.forMs,
    endsAtMs,
    targets: [...targets],
    links,
    ...(request.oneWay === true && { oneWay: true }),
  };
}
