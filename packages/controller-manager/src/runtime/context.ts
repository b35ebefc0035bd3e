import { type ApiObject, groupVersion, type Resource } from '@wherry/api';
import { type ApiClient, EventRecorder, type OwnWrites, type QueueMetrics, type Regarding } from '@wherry/client';
import type { Clock, Logger, Metrics, Random, Scope } from '@wherry/daemon';
import type { PlannedEvent } from '../status/events.ts';
import type { Caches } from './caches.ts';
import type { Cryptography } from './cryptography.ts';
import type { RunHostCommand } from './host-commands.ts';
import type { ListMachines } from './machines.ts';
import type { Options } from './options.ts';
import type { ServedResources } from './served-resources.ts';
import type { Sync } from './sync.ts';

/** The dependencies that all controllers share. */
export interface ControllerContext {
  readonly client: ApiClient;
  readonly caches: Caches;
  readonly served: ServedResources;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly queues: QueueMetrics;
  /** Closes when this process stops leading. */
  readonly scope: Scope;
  readonly options: Options;
  readonly parts?: ControllerParts | undefined;
  readonly cryptography: Cryptography;
  readonly runHostCommand: RunHostCommand;
  readonly listMachines: ListMachines;
  /** The event recorder for one of upstream's component names, for example `deployment-controller`. */
  recorder(component: string): EventRecorder;
}

/** Classes that `--bug` replaces. */
export interface ControllerParts {
  readonly OwnWrites?: typeof OwnWrites;
  readonly Sync?: typeof Sync;
}

/** The part of the context that exists before `served` and the recorders do. */
export type RuntimeContext = Omit<ControllerContext, 'recorder' | 'served'>;

/** Starts one controller; it runs until the context's scope closes. */
export type StartController = (context: ControllerContext) => void;

export function recorders(base: RuntimeContext): (component: string) => EventRecorder {
  const { client, clock, logger, scope } = base;
  const byComponent = new Map<string, EventRecorder>();
  return (component) => {
    const recorder = byComponent.get(component) ?? new EventRecorder({ client, clock, logger, scope, component });
    byComponent.set(component, recorder);
    return recorder;
  };
}

/** The involved object of an event. The resource gives apiVersion and kind, which cached objects do not carry. */
export function referenceTo(resource: Resource, object: ApiObject): Regarding {
  return { ...object, apiVersion: groupVersion(resource), kind: resource.kind };
}

export function recordEvents(recorder: EventRecorder, regarding: Regarding, events: readonly PlannedEvent[]): void {
  for (const { type, reason, message } of events) recorder.event(regarding, type, reason, message);
}
