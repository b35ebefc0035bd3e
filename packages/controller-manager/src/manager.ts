import { InformerFactory, QueueMetrics } from '@wherry/client';
import type { Clock, Logger, Metrics, Mitigated, Random, Scope } from '@wherry/daemon';
import { Caches } from './runtime/caches.ts';
import { type ControllerContext, recorders, type StartController } from './runtime/context.ts';
import type { ControllerClients } from './runtime/controller-clients.ts';
import type { RunHostCommand } from './runtime/host-commands.ts';
import type { Options } from './runtime/options.ts';
import { ServedResources } from './runtime/served-resources.ts';

export interface ManagerOptions
  extends Mitigated,
    Pick<
      ControllerContext,
      'parts' | 'cryptography' | 'listMachines' | 'retryRate' | 'limitsRetries' | 'discountsOutages'
    > {
  readonly clients: ControllerClients;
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
  const { controllers, clients, ...shared } = manager;
  const factory = new InformerFactory({ ...shared, client: clients.informers() });
  const base = {
    ...shared,
    managerClient: clients.manager,
    caches: new Caches(factory),
    queues: new QueueMetrics(shared.metrics),
  };
  const served = new ServedResources({ ...base, client: clients.discovery() }, factory);
  for (const [name, start] of controllers) {
    shared.logger.info({ controller: name }, 'starting controller');
    const own = { ...base, client: clients.of(name) };
    start({ ...own, served, recorder: recorders(own) });
  }
  shared.scope.run('create accounts', (signal) => clients.createAccounts(base.caches, signal));
}
