// Writes pod statuses to the API server: only changes, and only the latest status. It also removes a deleted pod's
// object once the pod has terminated. Writes are retried for as long as the API server is down.
// Upstream: pkg/kubelet/status/status_manager.go.
import {
  type BoundPod,
  isBeingDeleted,
  isConflict,
  isNotFound,
  isPodTerminal,
  type Pod,
  type PodStatus,
  resources,
} from '@wherry/api';
import { type ApiClient, runWorkers, WorkQueue } from '@wherry/client';
import type { Clock, Logger, Scope } from '@wherry/daemon';
import type { PodSource } from '../apiclient/pod-source.ts';
import { statusPatch } from './plan/pod-status.ts';
import type { StatusRetries, StatusRetriesClass } from './status-retries.ts';

export interface StatusManagerOptions {
  /** The client that acts as the given node. */
  readonly client: (nodeName: string) => ApiClient;
  readonly pods: PodSource;
  /**
   * The pod's UID in the API, which for a static pod is its mirror's; undefined while it has no mirror.
   * @default the pod's own UID
   */
  readonly uidInApi?: ((key: string, uid: string) => string | undefined) | undefined;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly scope: Scope;
  /** Concurrent writes. Upstream has one, so a write that hangs holds back the statuses of all pods. */
  readonly writers: number;
  readonly Retries: StatusRetriesClass;
}

/** The relevant parts of the API's copy of a pod. */
interface ApiState {
  readonly revision: bigint;
  readonly status: PodStatus | undefined;
  readonly deleted: boolean;
}

interface Entry {
  readonly namespace: string;
  readonly name: string;
  readonly nodeName: string;
  status: PodStatus;
  /** The pod has terminated, so its object is deleted once the final status is written. */
  finished: boolean;
  /** The object has been deleted. */
  removed: boolean;
  /** The result of our last write, until the informer has caught up with it. */
  written: ApiState | undefined;
}

/** The back-off of the queue, which only `QuickRetries` uses. */
const backoff = { baseMs: 200, maxMs: 3_000 };

function apiStateOf(pod: Pod): ApiState {
  return {
    revision: BigInt(pod.metadata?.resourceVersion ?? '0'),
    status: pod.status,
    deleted: isBeingDeleted(pod),
  };
}

export class StatusManager {
  readonly #options: StatusManagerOptions;
  readonly #entries = new Map<string, Entry>();
  readonly #queue: WorkQueue;
  readonly #retries: StatusRetries;

  constructor(options: StatusManagerOptions) {
    this.#options = options;
    this.#queue = new WorkQueue(options.clock, backoff);
    this.#retries = new options.Retries(this.#queue, options.clock, options.logger);
  }

  start(): void {
    const { scope, logger, writers } = this.#options;
    const reconcile = (uid: string) => this.#write(uid);
    runWorkers({ name: 'pod-status', queue: this.#queue, workers: writers, scope, logger, reconcile });
  }

  /** The status that was last set, written or not. */
  get(uid: string): PodStatus | undefined {
    return this.#entries.get(uid)?.status;
  }

  set(pod: BoundPod, status: PodStatus): void {
    const { uid } = pod.metadata;
    const entry = this.#entries.get(uid);
    if (entry !== undefined) {
      entry.status = status;
    } else {
      const { namespace, name } = pod.metadata;
      const nodeName = pod.spec?.nodeName ?? '';
      const progress = { finished: false, removed: false, written: undefined };
      this.#entries.set(uid, { namespace, name, nodeName, status, ...progress });
    }
    if (statusPatch(this.#current(uid)?.status, status) === undefined) {
      return;
    }
    this.#queue.add(uid);
    this.#retries.changed(pod.spec?.nodeName ?? '');
  }

  /** Marks the pod as terminated and cleaned up, so that its object may be deleted. */
  finish(uid: string): void {
    const entry = this.#entries.get(uid);
    if (entry === undefined) {
      return;
    }
    entry.finished = true;
    this.#queue.add(uid);
  }

  forget(uid: string): void {
    this.#retries.forget(uid, this.#entries.get(uid)?.nodeName ?? '');
    this.#entries.delete(uid);
    this.#queue.forget(uid);
  }

  /**
   * Handles an update from the API: the echo of our write, or another client's change of fields that the kubelet owns.
   */
  seen(pod: BoundPod): void {
    const entry = this.#entries.get(pod.metadata.uid);
    if (entry === undefined) {
      return;
    }
    const known = apiStateOf(pod);
    if (entry.written !== undefined && entry.written.revision > known.revision) {
      return;
    }
    entry.written = undefined;
    // A terminal phase that another client set is final.
    if (isPodTerminal(pod) && entry.status.phase !== known.status?.phase) {
      return;
    }
    if (statusPatch(known.status, entry.status) !== undefined) {
      this.#retries.overwritten(pod.metadata.uid);
    }
    // Shares the API's copy to save memory, unless it has conditions of other clients.
    else if (known.status?.conditions?.length === entry.status.conditions?.length) {
      entry.status = known.status ?? {};
    }
  }

  /** The newest state known: the informer's, or what a write returned before the informer saw it. */
  #current(uid: string): ApiState | undefined {
    const entry = this.#entries.get(uid);
    if (entry === undefined) {
      return undefined;
    }
    if (entry.written !== undefined) {
      return entry.written;
    }
    const cached = this.#options.pods.get(`${entry.namespace}/${entry.name}`);
    return cached?.metadata.uid === uid ? apiStateOf(cached) : undefined;
  }

  async #write(uid: string): Promise<void> {
    const entry = this.#entries.get(uid);
    const current = this.#current(uid);
    if (entry === undefined || entry.removed || current === undefined) {
      return;
    }
    // `finished` is read now: a pod that finishes during this write has a newer status, which must precede its deletion.
    const { namespace, name, nodeName, finished } = entry;
    const { uidInApi } = this.#options;
    const apiUid = uidInApi === undefined ? uid : uidInApi(`${namespace}/${name}`, uid);
    // A new mirror causes a sync of its pod, which sets the status again.
    if (apiUid === undefined) {
      return;
    }
    const client = this.#options.client(nodeName);
    try {
      const patch = statusPatch(current.status, entry.status);
      if (patch !== undefined) {
        // With the UID the API server rejects the patch if another pod has taken the name.
        const body = { metadata: { uid: apiUid }, status: patch };
        const written = apiStateOf(
          await client.patch(resources.pods, name, body, {
            namespace,
            subresource: 'status',
            type: 'strategic',
            skipsManagedFields: true,
          }),
        );
        // The informer may already be ahead of this response.
        const seen = this.#current(uid);
        if (seen === undefined || written.revision > seen.revision) {
          entry.written = written;
        }
      }
      if (!finished || this.#current(uid)?.deleted !== true) {
        return;
      }
      await client.delete(resources.pods, name, { namespace, gracePeriodSeconds: 0, preconditions: { uid } });
      entry.removed = true;
    } catch (error) {
      const stillExists = this.#options.pods.get(`${namespace}/${name}`)?.metadata.uid === uid;
      // The pod is gone, or another one has its name, so there is nothing to update.
      if (isNotFound(error) || (isConflict(error) && !stillExists)) {
        return;
      }
      this.#retries.failed(uid, nodeName, error);
    }
  }
}
