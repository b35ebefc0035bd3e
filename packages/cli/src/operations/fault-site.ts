import { join } from 'node:path';
import type { FaultRequest, FaultStep, FaultTarget } from '@wherry/lab';
import type { Context } from '../context/context.ts';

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
  plan(request: FaultRequest, id: string): Promise<readonly FaultStep[]>;
}

/** The folder for a site without one. It cannot collide with a cluster's, because cluster names have no dot. */
export const outsideFolder = (context: Context, name: string): string => join(context.home, '.faults', name);
