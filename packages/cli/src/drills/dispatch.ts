// Decides whether a command of `wherry lab challenge` means a drill, or a challenge on hollow nodes.

import type { Context } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import { findChallenge } from '../challenges/catalog.ts';
import { start as startChallenge } from '../challenges/lifecycle.ts';
import { drillNames, isDrillName, RANDOM } from './catalog.ts';
import { removeCluster, type StartFlags, start as startDrill } from './lifecycle.ts';
import { drillCluster } from './progress.ts';

export const meansDrill = (context: Context, name: string | undefined): boolean =>
  drillCluster(context) !== undefined || (name !== undefined && isDrillName(context, name));

export async function start(context: Context, name: string, flags: StartFlags): Promise<void> {
  if (flags.difficulty !== undefined && name !== RANDOM) {
    throw new Failure(`--difficulty is for "${RANDOM}", and cannot be used with "${name}"`);
  }
  if (isDrillName(context, name)) {
    return startDrill(context, name, flags);
  }
  // First, so that a mistyped name removes nothing.
  findChallenge(context, name, [...drillNames(context), RANDOM]);
  if (flags.seed !== undefined || flags.official !== undefined) {
    throw new Failure(`--seed and --official are for drills, and "${name}" is a challenge on hollow nodes`);
  }
  const machines = drillCluster(context);
  if (machines !== undefined) {
    await removeCluster(context, machines);
  }
  await startChallenge(context, name, flags.reuse === true);
}
