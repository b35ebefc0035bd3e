// A daemon that a fault has killed or paused stays so until the fault ends.

import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import { type Hold, heldMessage, holdOn, holdOnApi } from '@wherry/presets';
import type { DaemonSpec } from '../state/daemon-spec.ts';
import { faultsInForce, type StoredFault } from '../state/fault-records.ts';
import { observeDaemons } from './records.ts';

export const holdOf = ({ clock }: Context, layout: ClusterLayout, spec: DaemonSpec): Hold | undefined =>
  holdOn(faultsInForce(layout, clock.now()), spec);

/** @throws Failure if a fault keeps the API or the Docker engine down, without which `up` cannot do its work */
export function rejectFaultsOnApi(layout: ClusterLayout, faults: readonly StoredFault[]): void {
  const daemons = observeDaemons(layout).map(({ record }) => record.spec);
  const hold = holdOnApi(faults, daemons) ?? holdOn(faults, { name: 'docker', kind: 'docker' });
  if (hold !== undefined) {
    throw new Failure(heldMessage(hold, layout));
  }
}
