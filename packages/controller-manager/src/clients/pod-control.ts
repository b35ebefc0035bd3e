// Upstream: pkg/controller/controller_utils.go, RealPodControl.

import type { Stored } from '@wherry/api';
import {
  isConflict,
  isInvalid,
  isNamespaceTerminating,
  isNotFound,
  type ObjectReference,
  objectKey,
  type Pod,
  resources,
} from '@wherry/api';
import type { EventRecorder } from '@wherry/client';
import { adoptionPatch, type Owner, releasePatch } from '../pods/ownership.ts';
import type { ControllerContext } from '../runtime/context.ts';
import { errorMessage } from '../runtime/context.ts';
import type { Action, Controller } from '../runtime/controller.ts';

/** The state of one reconcile, shared by the writes that it makes. */
export interface SyncContext {
  /** The owner's key in the work queue. */
  readonly key: string;
  /** The object on which events are recorded. */
  readonly regarding: ObjectReference;
  readonly signal: AbortSignal;
  /** Collects the completed writes for the plan log. */
  readonly done: Action[];
}

/** The event messages for pods. The StatefulSet controller has its own. */
export interface PodEventMessages {
  created(pod: string, owner: string): string;
  notCreated(pod: string, owner: string, error: string): string;
  deleted(pod: string, owner: string): string;
  notDeleted(pod: string, owner: string, error: string): string;
}

const DEFAULT_MESSAGES: PodEventMessages = {
  created: (pod) => `Created pod: ${pod}`,
  notCreated: (_pod, _owner, error) => `Error creating: ${error}`,
  deleted: (pod) => `Deleted pod: ${pod}`,
  notDeleted: (_pod, _owner, error) => `Error deleting: ${error}`,
};

/** Creates, deletes, adopts and releases pods, records upstream's events, and tracks the writes in `OwnWrites`. */
export class PodControl {
  readonly #context: ControllerContext;
  readonly #controller: Controller;
  readonly #recorder: EventRecorder;
  readonly #messages: PodEventMessages;

  constructor(
    context: ControllerContext,
    controller: Controller,
    recorder: EventRecorder,
    messages: PodEventMessages = DEFAULT_MESSAGES,
  ) {
    this.#context = context;
    this.#controller = controller;
    this.#recorder = recorder;
    this.#messages = messages;
  }

  async create(sync: SyncContext, pod: Pod): Promise<Pod> {
    const { client, caches } = this.#context;
    let created: Stored<Pod>;
    try {
      created = await client.create(resources.pods, pod, { signal: sync.signal });
    } catch (error) {
      // A terminating namespace rejects all creations; upstream records no event for that.
      if (!isNamespaceTerminating(error)) {
        const message = this.#messages.notCreated(
          pod.metadata?.name ?? '',
          sync.regarding.name ?? '',
          errorMessage(error),
        );
        this.#recorder.event(sync.regarding, 'Warning', 'FailedCreate', message);
      }
      throw error;
    }
    this.#controller.ownWrites.wrote(sync.key, caches.pods, created.metadata.resourceVersion);
    sync.done.push({ verb: 'create', key: podKey(created), resourceVersion: created.metadata.resourceVersion });
    const message = this.#messages.created(created.metadata.name, sync.regarding.name ?? '');
    this.#recorder.event(sync.regarding, 'Normal', 'SuccessfulCreate', message);
    return created;
  }

  /** Succeeds if the pod is already gone. */
  async delete(sync: SyncContext, pod: Stored<Pod>): Promise<void> {
    const { client, caches } = this.#context;
    const { name, namespace = '', uid } = pod.metadata;
    try {
      await client.delete(resources.pods, name, { namespace, preconditions: { uid }, signal: sync.signal });
    } catch (error) {
      // A conflict means that another pod has the name now.
      if (isNotFound(error) || isConflict(error)) return;
      const message = this.#messages.notDeleted(name, sync.regarding.name ?? '', errorMessage(error));
      this.#recorder.event(sync.regarding, 'Warning', 'FailedDelete', message);
      throw error;
    }
    this.#controller.ownWrites.deleted(sync.key, caches.pods, objectKey(pod), uid);
    sync.done.push({ verb: 'delete', key: podKey(pod) });
    const message = this.#messages.deleted(name, sync.regarding.name ?? '');
    this.#recorder.event(sync.regarding, 'Normal', 'SuccessfulDelete', message);
  }

  async adopt(sync: SyncContext, owner: Owner, pod: Stored<Pod>, finalizers: readonly string[] = []): Promise<void> {
    await this.patch(sync, pod, 'adopt', adoptionPatch(owner, pod.metadata.uid, finalizers));
  }

  async release(
    sync: SyncContext,
    ownerUid: string,
    pod: Stored<Pod>,
    finalizers: readonly string[] = [],
  ): Promise<void> {
    await this.patch(sync, pod, 'release', releasePatch([ownerUid], pod.metadata.uid, finalizers));
  }

  /** Applies a strategic merge patch. Does nothing if the pod is gone or was re-created. */
  async patch(sync: SyncContext, pod: Stored<Pod>, verb: string, patch: object, subresource?: string): Promise<void> {
    const { client, caches } = this.#context;
    const { name, namespace = '' } = pod.metadata;
    try {
      const patched = await client.patch(resources.pods, name, patch, {
        namespace,
        type: 'strategic',
        signal: sync.signal,
        ...(subresource !== undefined && { subresource }),
      });
      this.#controller.ownWrites.wrote(sync.key, caches.pods, patched.metadata.resourceVersion);
      sync.done.push({ verb, key: podKey(pod), resourceVersion: patched.metadata.resourceVersion });
    } catch (error) {
      // A patch with a stale uid is rejected as Invalid or Conflict.
      if (!isNotFound(error) && !isInvalid(error) && !isConflict(error)) throw error;
    }
  }
}

function podKey(pod: Stored<Pod>): string {
  return `pods/${objectKey(pod)}`;
}
