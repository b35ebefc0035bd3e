import type { ApiClient, QueueMetrics } from '@wherry/client';
import type { Clock, Logger, Metrics, Random, Scope, WaitLengths } from '@wherry/daemon';
import type { Caches } from './caches.ts';
import type { Cryptography } from './cryptography.ts';
import type { RunHostCommand } from './host-commands.ts';
import type { ListMachines } from './machines.ts';
import type { Options } from './options.ts';

/** What a reconcile can use. */
export interface SyncContext {
  /** The controller's own, which may have no more rights than upstream's role for that controller. */
  readonly client: ApiClient;
  /** Acts as the manager, for what upstream's controllers do not do. */
  readonly managerClient: ApiClient;
  readonly caches: Caches;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly queues: QueueMetrics;
  /** Closes when this process stops leading. */
  readonly scope: Scope;
  readonly options: Options;
  readonly lengthOf: WaitLengths;
  /** The most requests for pods that one reconcile has under way. */
  readonly podRequestsMax: number;
  /** How long a workload collects updates if its reconcile reads this many objects. */
  workloadBatchMs(objects: number): number;
  readonly cryptography: Cryptography;
  readonly runHostCommand: RunHostCommand;
  readonly listMachines: ListMachines;
}
