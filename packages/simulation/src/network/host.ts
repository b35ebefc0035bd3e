import type { Clock, FaultRegistry, Logger } from '@wherry/daemon';
import type { Budget } from '../capacity/budget.ts';
import type { Life } from '../time/life.ts';

/** One lifetime of a process, as the network sees it. */
export interface NetworkHost {
  readonly life: Life;
  /** The node that it runs on, or its own name. A machine can be unreachable. */
  readonly machine: string;
  /** The host's link faults apply to the connections that it opens, as in a real daemon. */
  readonly linkFaults?: FaultRegistry;
  /** The waits of the connections that the host opens are logged here. */
  readonly logger?: Logger;
  /** See `routineClock`. */
  readonly routine?: Clock | undefined;
  /** Only daemons have a budget. */
  readonly budget?: Budget;
}
