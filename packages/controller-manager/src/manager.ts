import { type ApiClient, InformerFactory, QueueMetrics } from '@wherry/client';
import type { Clock, Logger, Metrics, Mitigated, Random, Scope } from '@wherry/daemon';
import { Caches } from './runtime/caches.ts';
import { type ControllerContext, recorders, type StartController } from './runtime/context.ts';
import type { RunHostCommand } from './runtime/host-commands.ts';
import type { Options } from './runtime/options.ts';
import { ServedResources } from './runtime/served-resources.ts';

export interface ManagerOptions extends Mitigated, Pick<ControllerContext, 'parts' | 'cryptography' | 'listMachines'> {
  readonly client: ApiClient;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** Closes when leadership ends; it owns all informers and workers. */
  readonly scope: Scope;
  readonly options: Options;
  readonly runHostCommand: RunHostCommand;
  readonly controllers: ReadonlyMap<string, StartController>;
}

/** Starts the chosen controllers on shared caches. */
export function startControllers(manager: ManagerOptions): void {
  const { controllers, ...shared } = manager;
  const { logger, metrics } = shared;
  const factory = new InformerFactory(shared);
  const caches = new Caches(factory);
  const queues = new QueueMetrics(metrics);
  const base = { ...shared, caches, queues };
  const context: ControllerContext = { ...base, served: new ServedResources(base, factory), recorder: recorders(base) };
  for (const [name, start] of controllers) {
    logger.info({ controller: name }, 'starting controller');
    start(context);
  }
}
