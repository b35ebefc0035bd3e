// Upstream: pkg/controller/controller_utils.go, RealPodControl.

import {
  ignoreErrors,
  isAlreadyExists,
  isConflict,
  isInvalid,
  isNamespaceTerminating,
  isNotFound,
  objectKey,
  type Pod,
  resources,
  type Stored,
} from '@wherry/api';
import { messageOf } from '@wherry/formats';
import { adoptionPatch, type Claim, releasePatch } from '../pods/ownership.ts';
import { type BatchResult, forEachConcurrently, slowStart } from '../runtime/batches.ts';
import type { Sync } from '../runtime/sync.ts';
import type { Workload } from './workload.ts';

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

/** Creates, deletes, adopts and releases pods, and records upstream's events. */
export class PodControl {
  readonly #messages: PodEventMessages;

  constructor(messages = DEFAULT_MESSAGES) {
    this.#messages = messages;
  }

  /** Creates the pods in growing batches, and stops after a batch with a failure. */
  createAll(workload: Workload, pods: readonly Pod[]): Promise<BatchResult> {
    return slowStart(
      pods.length,
      (index) => this.create(workload, pods[index] as Pod),
      workload.sync.context.podRequestsMax,
    );
  }

  /** Calls `act` for all pods side by side. Waits for all calls, then throws the first failure. */
  forEach<T>(sync: Sync, pods: readonly T[], act: (pod: T) => Promise<unknown>): Promise<void> {
    return forEachConcurrently(pods, act, sync.context.podRequestsMax);
  }

  async create(workload: Workload, pod: Pod): Promise<void> {
    const { sync, owner } = workload;
    try {
      const { metadata } = await sync.create(resources.pods, pod);
      workload.event('Normal', 'SuccessfulCreate', this.#messages.created(metadata.name, owner.name));
    } catch (error) {
      // A terminating namespace rejects all creations; upstream records no event for that, nor for a name that is taken.
      if (!isNamespaceTerminating(error) && !isAlreadyExists(error)) {
        const message = this.#messages.notCreated(pod.metadata?.name ?? '', owner.name, messageOf(error));
        workload.event('Warning', 'FailedCreate', message);
      }
      throw error;
    }
  }

  /** Succeeds if the pod is already gone. */
  async delete(workload: Workload, pod: Stored<Pod>): Promise<void> {
    const { sync, owner } = workload;
    const { name } = pod.metadata;
    try {
      await sync.delete(resources.pods, pod);
      workload.event('Normal', 'SuccessfulDelete', this.#messages.deleted(name, owner.name));
    } catch (error) {
      // A conflict means that another pod has the name now.
      if (isNotFound(error) || isConflict(error)) {
        return;
      }
      workload.event('Warning', 'FailedDelete', this.#messages.notDeleted(name, owner.name, messageOf(error)));
      throw error;
    }
  }

  /** @param finalizers added to adopted pods and removed from released ones */
  async adoptAndRelease(
    workload: Workload,
    { adopt, release }: Omit<Claim<Stored<Pod>>, 'owned'>,
    finalizers: readonly string[] = [],
  ): Promise<void> {
    const { sync, owner } = workload;
    if (adopt.length > 0) {
      await workload.confirmCanAdopt();
    }
    await forEachConcurrently(adopt, (pod) =>
      this.patch(sync, pod, 'adopt', adoptionPatch(owner, pod.metadata.uid, finalizers)),
    );
    await forEachConcurrently(release, (pod) =>
      this.patch(sync, pod, 'release', releasePatch(owner, pod.metadata.uid, finalizers)),
    );
  }

  /**
   * Applies a strategic merge patch.
   * @returns false if the pod is gone or was re-created
   */
  async patch(sync: Sync, pod: Stored<Pod>, verb: string, patch: object, subresource?: string): Promise<boolean> {
    const options = { type: 'strategic', ...(subresource !== undefined && { subresource }) } as const;
    // A patch with a stale uid is rejected as Invalid or Conflict.
    const written = await sync
      .patch(resources.pods, pod, verb, patch, options)
      .catch(ignoreErrors(isNotFound, isInvalid, isConflict));
    // Otherwise a Job could see the pod once more with its finalizer, and count it as failed.
    if (written?.metadata.deletionGracePeriodSeconds === 0 && (written.metadata.finalizers ?? []).length === 0) {
      sync.controller.ownWrites.removed(sync.key, sync.context.caches.pods, objectKey(pod), written.metadata.uid);
    }
    return written !== undefined;
  }
}
