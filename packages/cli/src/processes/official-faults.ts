import type { Context } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import { allSteps, type Experiment, type FaultRequest, isClientFault } from '@wherry/lab';
import { componentOfKind, type OfficialComponent, officialComponents } from '../state/official.ts';

type Host = Pick<Context, 'userId' | 'platform'>;

const fromOutside: readonly FaultRequest['kind'][] = [
  'kill',
  'change-address',
  'pause',
  'kill-node',
  'disconnect-node',
  'limit-cpu',
  'limit-memory',
];

/**
 * The check uses only the targets' names, so that it needs no running cluster.
 * @throws Failure if the fault cannot be made
 */
export function checkOfficialFault(
  { userId, platform }: Host,
  request: FaultRequest,
  official: readonly OfficialComponent[],
): void {
  const { kind } = request;
  const targets = isClientFault(request) ? ['apiserver'] : request.targets;
  const component = targets
    .flatMap((target) => target.split(','))
    .map((name) => componentOfKind(name.replace(/-(leader|followers?|(node-)?\d+)$/, ''), official))
    .find((found) => found !== undefined);
  if (official.includes('kubelet') && targets.includes('docker')) {
    throw new Failure(
      'Cannot inject a fault on docker: the official kubelet runs on containerd, which you can kill or pause',
    );
  }
  if (component === undefined || fromOutside.includes(kind)) {
    return;
  }
  const refusal = `Cannot inject the fault "${kind}" on the official ${officialComponents[component].program}`;
  if (kind !== 'partition' && kind !== 'packet-loss') {
    throw new Failure(
      `${refusal}: only Wherry's daemons can inject it, and from outside there are kill, pause, partition, packet-loss, limit-cpu and limit-memory`,
    );
  }
  if (userId !== 0 || platform !== 'linux') {
    throw new Failure(`${refusal}: its packets are dropped with nftables, which takes root on Linux`);
  }
}

/** @throws Failure for the first step that cannot work with these programs */
export function checkOfficialExperiment(
  host: Host,
  { name, steps }: Experiment,
  official: readonly OfficialComponent[],
): void {
  for (const step of allSteps(steps)) {
    if (step.kind === 'fault') {
      checkOfficialFault(host, step.request, official);
    }
    if (commandOf(step).startsWith('store recover') && official.includes('etcd')) {
      throw new Failure(`Cannot run ${name} on the official etcd: "wherry store recover" works on Wherry's store only`);
    }
    if (commandOf(step).includes('--etcd-arg check-quorum') && official.includes('etcd')) {
      throw new Failure(`Cannot run ${name} on the official etcd: it has no flag that switches check-quorum off`);
    }
  }
}

function commandOf(step: Experiment['steps'][number]): string {
  if (step.kind === 'run') {
    return step.command;
  }
  return 'condition' in step && step.condition.kind === 'run' ? step.condition.run : '';
}
