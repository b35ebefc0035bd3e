import { InformerFactory, QueueMetrics } from '@wherry/client';
import type { Clock, Logger, Metrics, Random, Scope } from '@wherry/daemon';
import { type Gated, isGateOn } from '@wherry/formats';
import type { ControllerName } from './controllers.ts';
import type { ControllerRules } from './mitigations.ts';
import { Caches } from './runtime/caches.ts';
import { type ControllerContext, recorders } from './runtime/context.ts';
import { Controller } from './runtime/controller.ts';
import type { ControllerClients } from './runtime/controller-clients.ts';
import type { ControllerDescriptor } from './runtime/descriptor.ts';
import type { RunHostCommand } from './runtime/host-commands.ts';
import type { Options } from './runtime/options.ts';
import { ServedResources } from './runtime/served-resources.ts';

export interface ManagerOptions
  extends ControllerRules,
    Gated,
    Pick<ControllerContext, 'parts' | 'cryptography' | 'listMachines'> {
  readonly clients: ControllerClients;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** Closes when leadership ends; it owns all informers and workers. */
  readonly scope: Scope;
  readonly options: Options;
  readonly runHostCommand: RunHostCommand;
  readonly controllers: ReadonlyMap<ControllerName, ControllerDescriptor>;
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
  for (const [name, descriptor] of controllers) {
    shared.logger.info({ controller: name }, 'starting controller');
    const own = { ...base, client: clients.of(descriptor) };
    const workers = shared.options.concurrent[name];
    const { consistencyGate } = descriptor;
    const awaitsOwnWrites = consistencyGate !== undefined && isGateOn(manager, consistencyGate);
    const settings = { ...descriptor, workers, awaitsOwnWrites, startDelayMs: startDelayMs(manager) };
    const controller = new Controller(own, settings);
    descriptor.start({ ...own, controller, served, recorder: recorders(own) });
  }
}

/** Upstream's RunControllers: each controller waits by itself, for the interval and up to as long again. */
function startDelayMs({ options, random }: ManagerOptions): number {
  const intervalMs = options.controllerStartIntervalMs;
  return intervalMs > 0 ? intervalMs * (1 + random.next()) : 0;
}
