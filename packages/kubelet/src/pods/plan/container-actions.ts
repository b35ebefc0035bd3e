import type { CgroupSettings } from '../../cgroups/plan/container-cgroup.ts';
import type { RuntimeContainer } from '../../runtime/plan/runtime-state.ts';

export type KillReason =
  'definition-changed' | 'resize' | 'liveness-probe' | 'startup-probe' | 'superseded' | 'unknown-state';

export interface ContainerKill {
  readonly id: string;
  readonly name: string;
  readonly reason: KillReason;
  /** Text of the `Killing` event. */
  readonly message: string;
}

/** New limits for a running container. */
export interface ContainerUpdate {
  readonly id: string;
  readonly name: string;
  readonly cgroup: CgroupSettings;
}

const killCauses: Readonly<Record<Exclude<KillReason, 'unknown-state'>, string>> = {
  'definition-changed': 'definition changed',
  'liveness-probe': 'failed liveness probe',
  'startup-probe': 'failed startup probe',
  superseded: 'has a newer instance',
  resize: 'resize requires restart',
};

/** A kill with upstream's message. */
export function containerKill(
  subject: 'Container' | 'Init container',
  { id, name }: RuntimeContainer,
  reason: KillReason,
): ContainerKill {
  const cause =
    reason === 'unknown-state'
      ? 'is in "Unknown" state, try killing it before restart'
      : `${name} ${killCauses[reason]}`;
  return { id, name, reason, message: `${subject} ${cause}` };
}
