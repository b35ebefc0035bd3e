import { join } from 'node:path';
import type { FaultRecord, FaultRequest, FaultStep, FaultTarget } from '@wherry/lab';
import type { Context } from '../context/context.ts';
import { faultsInForce } from '../state/fault-records.ts';

/**
 * An environment in which faults can be made: a `wherry up` cluster, the docker-compose cluster, or a standalone host.
 */
export interface FaultSite {
  readonly name: string;
  /** The folder for its fault records. */
  readonly folder: string;
  /** The flag of `wherry fault` that selects it. */
  readonly flag: string;
  readonly parts: FaultTarget;
  /**
   * @param id the fault's ID
   * @throws Failure if the site does not support the fault
   */
  plan(
    request: FaultRequest,
    id: string,
  ): Promise<Pick<FaultRecord, 'members'> & { readonly steps: readonly FaultStep[] }>;
}

/** The folder for a site without one. It cannot collide with a cluster's, because cluster names have no dot. */
export const outsideFolder = (context: Context, name: string): string => join(context.home, '.faults', name);

/** The nft scripts that give a container the losses in force. One that starts again has a new network, without rules. */
export async function lossScripts(context: Context, folder: string, member: string): Promise<readonly string[]> {
  const { beginLoss, endLoss } = await import('@wherry/lab');
  const nowMs = context.clock.now();
  return faultsInForce({ folder }, nowMs).flatMap(({ steps, endsAt }) =>
    steps.flatMap(({ step }) =>
      step.act === 'lose' && step.member === member
        ? `${endLoss(step.loss)}\n${beginLoss(step.loss, endsAt - nowMs)}`
        : [],
    ),
  );
}
