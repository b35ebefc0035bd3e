import { type ApiObject, groupVersion, type Resource } from '@wherry/api';
import { EventRecorder, type Regarding } from '@wherry/client';
import type { Gated } from '@wherry/formats';
import type { PlannedEvent } from '../status/events.ts';
import type { Controller, RuntimeContext } from './controller.ts';
import type { ServedResources } from './served-resources.ts';

/** The dependencies of a controller. Its client, its loop and its recorders are its own, and the rest is shared. */
export interface ControllerContext extends RuntimeContext, Gated {
  /** The work queue and the workers that the controller's descriptor asks for. */
  readonly controller: Controller;
  readonly served: ServedResources;
  /** The event recorder for one of upstream's component names, for example `deployment-controller`. */
  recorder(component: string): EventRecorder;
}

/** Starts one controller; it runs until the context's scope closes. */
export type StartController = (context: ControllerContext) => void;

export function recorders(base: RuntimeContext): (component: string) => EventRecorder {
  const { client, clock, random, logger, scope } = base;
  const byComponent = new Map<string, EventRecorder>();
  return (component) => {
    const recorder =
      byComponent.get(component) ?? new EventRecorder({ client, clock, random, logger, scope, component });
    byComponent.set(component, recorder);
    return recorder;
  };
}

/** The involved object of an event. The resource gives apiVersion and kind, which cached objects do not carry. */
export function referenceTo(resource: Resource, object: ApiObject): Regarding {
  return { ...object, apiVersion: groupVersion(resource), kind: resource.kind };
}

export function recordEvents(recorder: EventRecorder, regarding: Regarding, events: readonly PlannedEvent[]): void {
  for (const { type, reason, message } of events) {
    recorder.event(regarding, type, reason, message);
  }
}
