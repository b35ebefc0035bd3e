/**
 * The targets of faults. `engine` is the Docker engine that all nodes share; the rest are daemons, by their role at the
 * time.
 */
export const faultTargets = [
  'store-leader',
  'store-follower',
  'apiserver',
  'scheduler-leader',
  'controller-manager-leader',
  'balancer',
  'kubelet',
  'proxy',
  'engine',
] as const;

export type FaultTarget = (typeof faultTargets)[number];

/** `kill` is SIGKILL, and started again after `forMs`; `pause` is SIGSTOP, and SIGCONT after `forMs`. */
export type FaultAction = 'kill' | 'pause';

export interface Fault {
  /** From 1, in order of `atMs`. */
  readonly number: number;
  readonly target: FaultTarget;
  readonly action: FaultAction;
  /** After the start of the plan. */
  readonly atMs: number;
  readonly forMs: number;
  /** In [0, 1): selects one of several daemons with the role. */
  readonly pick: number;
}

/** Faults of one group affect the same redundant component, so two of them must not overlap. */
export function groupOf(target: FaultTarget): string {
  return target.startsWith('store-') ? 'store' : target;
}

export const describeFault = ({ number, target, action, atMs, forMs }: Fault): string =>
  `#${number} at ${(atMs / 1000).toFixed(1)} s: ${action} ${target} for ${(forMs / 1000).toFixed(1)} s`;
