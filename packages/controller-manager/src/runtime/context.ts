import type { ApiObject, ObjectReference } from '@wherry/api';
import { type ApiClient, EventRecorder, type QueueMetrics } from '@wherry/client';
import type { Clock, Logger, Metrics, Random, Scope } from '@wherry/daemon';
import type { Caches } from './caches.ts';
import type { RunHostCommand } from './host-commands.ts';
import type { Options } from './options.ts';
import type { ServedResources } from './served-resources.ts';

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
  readonly runHostCommand: RunHostCommand;
  /** The event recorder for one of upstream's component names, for example `deployment-controller`. */
  recorder(component: string): EventRecorder;
}

/** Starts one controller; it runs until the context's scope closes. */
export type StartController = (context: ControllerContext) => void;

export function recorders(base: Omit<ControllerContext, 'recorder' | 'served'>): (component: string) => EventRecorder {
  const { client, clock, logger, scope } = base;
  const byComponent = new Map<string, EventRecorder>();
  return (component) => {
    const recorder = byComponent.get(component) ?? new EventRecorder({ client, clock, logger, scope, component });
    byComponent.set(component, recorder);
    return recorder;
  };
}

/**
 * The involvedObject of an event. The caller supplies apiVersion and kind, because cached objects do not carry them.
 */
export function referenceTo(apiVersion: string, kind: string, object: ApiObject): ObjectReference {
  const { name, namespace, uid, resourceVersion } = object.metadata ?? {};
  return {
    apiVersion,
    kind,
    ...(name !== undefined && { name }),
    ...(namespace !== undefined && { namespace }),
    ...(uid !== undefined && { uid }),
    ...(resourceVersion !== undefined && { resourceVersion }),
  };
}

/** The text of an error for an event or a condition. */
export function errorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
