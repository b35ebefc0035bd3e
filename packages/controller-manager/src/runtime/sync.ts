import { type ApiObject, groupVersion, objectKey, type Resource, type Stored, splitKey } from '@wherry/api';
import type { DeleteOptions, OwnWrites, PatchOptions, PlanRecord, WorkQueue, WriteOptions } from '@wherry/client';
import type { Logger } from '@wherry/daemon';
import type { SyncContext } from './sync-context.ts';

/** A completed write, as the plan log records it. */
export type Action = PlanRecord['actions'][number];

/** What a reconcile uses of its `Controller`. */
interface SyncOwner {
  readonly queue: WorkQueue;
  readonly ownWrites: OwnWrites;
  readonly logger: Logger;
  logPlan(key: string, inputs: readonly ApiObject[], why: string, actions: readonly Action[]): void;
}

/**
 * One reconcile of one key. Each write made through it is recorded twice: in `OwnWrites`, so that the key is not
 * reconciled again before the caches show it, and in `done`, for the plan log. Errors are the API client's.
 */
export class Sync {
  readonly context: SyncContext;
  readonly controller: SyncOwner;
  readonly key: string;
  /** Aborts when the process stops leading. */
  readonly signal: AbortSignal;
  /** The completed writes that have not been logged yet. */
  readonly done: Action[] = [];

  constructor(context: SyncContext, controller: SyncOwner, key: string, signal: AbortSignal) {
    this.context = context;
    this.controller = controller;
    this.key = key;
    this.signal = signal;
  }

  /** Reads an object from the API server, for decisions that must not trust a cache. */
  get<T extends ApiObject>(resource: Resource<T>, key: string): Promise<Stored<T>> {
    const { namespace, name } = splitKey(key);
    return this.context.client.get(resource, name, { namespace, signal: this.signal });
  }

  async create<T extends ApiObject>(resource: Resource<T>, object: T): Promise<Stored<T>> {
    const options = { signal: this.signal, skipsManagedFields: true };
    return this.wrote(resource, 'create', await this.context.client.create(resource, object, options));
  }

  /** @param verb the name of the write in the plan log */
  async update<T extends ApiObject>(
    resource: Resource<T>,
    object: T,
    verb = 'update',
    options: WriteOptions = {},
  ): Promise<Stored<T>> {
    // Cached objects lack apiVersion and kind, which the client does not add for every subresource.
    const body = { apiVersion: groupVersion(resource), kind: resource.kind, ...object };
    const written = await this.context.client.update(resource, body, { ...options, signal: this.signal });
    return this.wrote(resource, verb, written);
  }

  updateStatus<T extends ApiObject>(resource: Resource<T>, object: T, verb = 'update-status'): Promise<Stored<T>> {
    return this.update(resource, object, verb, { subresource: 'status' });
  }

  async patch<T extends ApiObject>(
    resource: Resource<T>,
    object: ApiObject,
    verb: string,
    patch: object,
    options: PatchOptions = {},
  ): Promise<Stored<T>> {
    const { name = '', namespace = '' } = object.metadata ?? {};
    const written = await this.context.client.patch(resource, name, patch, {
      ...options,
      namespace,
      signal: this.signal,
      skipsManagedFields: true,
    });
    return this.wrote(resource, verb, written);
  }

  /** The default precondition is the object's uid, so a successor of the same name causes a conflict. */
  async delete(resource: Resource, object: Stored, options: DeleteOptions = {}): Promise<void> {
    const { name, namespace = '', uid } = object.metadata;
    await this.context.client.delete(resource, name, {
      preconditions: { uid },
      ...options,
      namespace,
      signal: this.signal,
    });
    this.deleted(resource, object);
  }

  /** Records a write that was made with the API client. */
  wrote<T extends ApiObject>(resource: Resource<T>, verb: string, written: Stored<T>): Stored<T> {
    const { resourceVersion } = written.metadata;
    this.controller.ownWrites.wrote(this.key, this.context.caches.of(resource), resourceVersion);
    this.done.push({ verb, key: actionKey(resource, written), resourceVersion });
    return written;
  }

  /** Records that an object is deleted or terminating, and the write that caused it. */
  deleted(resource: Resource, object: ApiObject, write: Omit<Action, 'key'> = { verb: 'delete' }): void {
    const { uid = '' } = object.metadata ?? {};
    this.controller.ownWrites.deleted(this.key, this.context.caches.of(resource), objectKey(object), uid);
    this.done.push({ ...write, key: actionKey(resource, object) });
  }

  /** Logs the writes since the last call, if any, with the objects and the reason that led to them. */
  logPlan(inputs: readonly ApiObject[], why: string): void {
    this.controller.logPlan(this.key, inputs, why, this.done.splice(0));
  }
}

/** How the plan log names an object: `pods/default/web`. */
export function actionKey({ resource }: Resource, object: ApiObject): string {
  return `${resource}/${objectKey(object)}`;
}
