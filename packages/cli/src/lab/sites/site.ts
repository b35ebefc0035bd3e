import { join } from 'node:path';
import type { FaultRequest, FaultStep, FaultTarget } from '@wherry/lab';
import type { Context } from '../../context.ts';

/** Where faults are made: a cluster of `wherry up`, that of docker-compose, or a host of its own. */
export interface FaultSite {
  readonly name: string;
  /** Where its faults are written down. */
  readonly folder: string;
  /** Names it to `wherry fault`. */
  readonly flag: string;
  readonly parts: FaultTarget;
  /** @param id the fault's @throws Failure when it cannot be made here */
  plan(request: FaultRequest, id: string): Promise<readonly FaultStep[]>;
}

/** For a site that has no folder of its own; no cluster's name has a dot. */
export const outsideFolder = (context: Context, name: string): string => join(context.home, '.faults', name);
