import { type ApiObject, groupVersion, objectKey, type Resource, type Stored } from '@wherry/api';
import type { EventRecorder, Outcome } from '@wherry/client';
import { type Claim, type Owner, ownerOf } from '../pods/ownership.ts';
import { BY_CONTROLLER, ORPHANS } from '../runtime/caches.ts';
import { recordEvents, referenceTo } from '../runtime/context.ts';
import type { Reconciler } from '../runtime/controller.ts';
import type { Sync } from '../runtime/sync.ts';
import type { PlannedEvent } from '../status/events.ts';

/** An object whose controller creates other objects. */
export interface WorkloadObject extends ApiObject {
  readonly spec?: object;
  readonly status?: object;
}

type WithSpec<T extends WorkloadObject> = Stored<T> & { readonly spec: NonNullable<T['spec']> };

export function hasSpec<T extends WorkloadObject>(object: Stored<T> | undefined): object is WithSpec<T> {
  return object?.spec !== undefined;
}

/** A `Reconciler` that calls `reconcile` for each object of the resource that still exists. */
export function workloadReconciler<T extends WorkloadObject>(
  resource: Resource<T>,
  recorder: EventRecorder,
  reconcile: (workload: Workload<T>) => Promise<Outcome | undefined>,
): Reconciler {
  return async (key, sync) => {
    const object = sync.context.caches.of(resource).get(key);
    if (hasSpec<T>(object)) {
      return reconcile(new Workload<T>(sync, recorder, resource, object));
    }
    sync.controller.ownWrites.forget(key);
    return undefined;
  };
}

/** The object of one reconcile, with what all workload controllers do to it: events, status and adoption. */
export class Workload<T extends WorkloadObject = WorkloadObject> {
  readonly sync: Sync;
  readonly object: WithSpec<T>;
  readonly owner: Owner;
  readonly #recorder: EventRecorder;
  readonly #resource: Resource;
  #canAdopt: Promise<void> | undefined;

  constructor(sync: Sync, recorder: EventRecorder, resource: Resource<T>, object: WithSpec<T>) {
    this.sync = sync;
    this.object = object;
    this.owner = ownerOf(groupVersion(resource), resource.kind, object);
    this.#recorder = recorder;
    this.#resource = resource;
  }

  event(type: PlannedEvent['type'], reason: string, message: string): void {
    this.events([{ type, reason, message }]);
  }

  events(events: readonly PlannedEvent[]): void {
    recordEvents(this.#recorder, referenceTo(this.#resource, this.object), events);
  }

  async writeStatus(status: NonNullable<T['status']>): Promise<void> {
    const next: WorkloadObject = { ...this.object, status };
    await this.sync.updateStatus(this.#resource, next);
  }

  /** The cached objects that this one controls, and the orphans of its namespace. */
  candidates<D extends ApiObject>(resource: Resource<D>): readonly Stored<D>[] {
    const cache = this.sync.context.caches.of(resource);
    return [...cache.byIndex(BY_CONTROLLER, this.owner.uid), ...cache.byIndex(ORPHANS, this.owner.namespace)];
  }

  /**
   * Rereads the object from the API server, once, before it adopts (upstream's RecheckDeletionTimestamp). The cache may
   * not show yet that it was deleted and its dependents orphaned; adopting them again would make the garbage collector
   * delete them.
   * @throws if the object is gone, replaced or being deleted
   */
  confirmCanAdopt(): Promise<void> {
    const { kind, namespace, name, uid } = this.owner;
    this.#canAdopt ??= this.sync.get(this.#resource, objectKey(this.object)).then(({ metadata }) => {
      if (metadata.uid !== uid || metadata.deletionTimestamp !== undefined) {
        throw new Error(`Cannot adopt for ${kind} ${namespace}/${name}: it is being deleted or was replaced`);
      }
    });
    return this.#canAdopt;
  }

  /** Ends a reconcile that adopted or released objects. The next one plans, once the caches show the new owners. */
  requeueAfterAdoption({ adopt, release }: Claim<ApiObject>): undefined {
    this.sync.logPlan([this.object, ...adopt, ...release], 'adopting or releasing objects to match the selector');
    this.sync.controller.queue.add(this.sync.key);
  }
}
