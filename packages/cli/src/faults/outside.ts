import { join } from 'node:path';
import type { Context } from '@wherry/clusters/home';
import { beginLoss, endLoss } from '@wherry/lab';
import { faultsInForce } from '../state/fault-records.ts';

/** The folder for the record of a cluster without a folder. It cannot collide with another's, because cluster names have no dot. */
export const outsideFolder = (context: Context, name: string): string => join(context.home, '.faults', name);

/** The nft scripts that give a container the losses in force. One that starts again has a new network, without rules. */
export function lossScripts(context: Context, folder: string, member: string): readonly string[] {
  const nowMs = context.clock.now();
  return faultsInForce({ folder }, nowMs).flatMap(({ steps, endsAt }) =>
    steps.flatMap(({ step }) =>
      step.act === 'lose' && step.member === member
        ? `${endLoss(step.loss)}\n${beginLoss(step.loss, endsAt - nowMs)}`
        : [],
    ),
  );
}
