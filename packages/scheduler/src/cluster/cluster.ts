// Upstream: pkg/scheduler/backend/cache/cache.go and pkg/scheduler/eventhandlers.go.
import {
  type ApiObject,
  isPodTerminal,
  type LabelFilter,
  type Labels,
  type Node,
  objectKey,
  type Pod,
  type Stored,
} from '@wherry/api';
import type { Change } from '@wherry/client';
import type { Clock, Logger } from '@wherry/daemon';
import { assert, jsonEqual, omit } from '@wherry/formats';
import type { PodClaimsCache } from '../devices/pod-claims.ts';
import { NodeTable } from '../framework/node-table.ts';
import { Nominations } from '../framework/nominations.ts';
import type { ClusterEvent, ClusterView } from '../framework/plugin.ts';
import { newPodInfo, type PodInfo } from '../framework/pod-info.ts';
import type { StorageView } from '../framework/storage-view.ts';
import type { PodRefusal, SchedulingQueue } from '../queue/scheduling-queue.ts';

export interface Listers {
  namespaceLabels(namespace: string): Labels | undefined;
  workloadSelector(pod: PodInfo): LabelFilter | undefined;
  readonly storage: StorageView;
  readonly devices: PodClaimsCache;
}

export interface ClusterOptions {
  readonly queue: SchedulingQueue;
  readonly listers: Listers;
  /** The scheduler names whose pods this process schedules. */
  readonly schedulerNames: ReadonlySet<string>;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Called when a pod in the queue may have become ready. */
  readonly wake: () => void;
  /** Called when a pod is known to be bound, or is gone. */
  readonly onResolved: (key: string) => void;
}

interface Placed {
  readonly info: PodInfo;
  readonly nodeName: string;
  /** Assumed on the node; the API server has not confirmed the binding yet. */
  readonly assumed: boolean;
}

/**
 * The scheduler cache: nodes and pods from informers, plus assumed pods. It feeds pods and cluster events to the queue.
 */
export class Cluster implements ClusterView {
  readonly table = new NodeTable();
  readonly nominations = new Nominations();
  readonly #options: ClusterOptions;
  readonly #placed = new Map<string, Placed>();
  /** The keys of the pods that wait for their scheduling gates. They are not in the queue. */
  readonly #gated = new Map<string, PodRefusal>();

  constructor(options: ClusterOptions) {
    this.#options = options;
  }

  refusals(): readonly PodRefusal[] {
    return [...this.#options.queue.refusals(), ...this.#gated.values()];
  }

  pendingPods(): SchedulingQueue['sizes'] {
    const { sizes } = this.#options.queue;
    return { ...sizes, gated: sizes.gated + this.#gated.size };
  }

  namespaceLabels(namespace: string): Labels | undefined {
    return this.#options.listers.namespaceLabels(namespace);
  }

  workloadSelector(pod: PodInfo): LabelFilter | undefined {
    return this.#options.listers.workloadSelector(pod);
  }

  get storage(): StorageView {
    return this.#options.listers.storage;
  }

  get devices(): PodClaimsCache {
    return this.#options.listers.devices;
  }

  /** Counts the pod on the node before its binding is written. */
  assume(info: PodInfo, nodeName: string): void {
    assert(!this.#placed.has(info.key), () => `Pod ${info.key} is assumed on ${nodeName}, but is placed already`);
    this.nominations.delete(info.key);
    this.table.addPod(info, nodeName);
    this.#placed.set(info.key, { info, nodeName, assumed: true });
  }

  /** Undoes `assume` after a failed binding. Does nothing if the API server has confirmed the binding. */
  forget(info: PodInfo): void {
    const placed = this.#placed.get(info.key);
    if (placed === undefined || !placed.assumed || placed.info.uid !== info.uid) {
      return;
    }
    this.#leave(placed);
  }

  isPlaced(info: PodInfo): boolean {
    return this.#placed.get(info.key)?.info.uid === info.uid;
  }

  onNode({ kind, object, previous }: Change<Stored<Node>>): void {
    if (kind === 'deleted') {
      this.table.removeNode(object.metadata.name);
      this.onEvent({ kind: 'node-removed', node: object });
      return;
    }
    if (previous !== undefined && isSameNode(previous, object)) {
      return;
    }
    this.table.setNode(object);
    this.onEvent(
      previous === undefined ? { kind: 'node-added', node: object } : { kind: 'node-changed', node: object, previous },
    );
  }

  onPod({ kind, object, previous }: Change<Stored<Pod>>): void {
    const key = objectKey(object);
    const placed = this.#placed.get(key);
    const wasGated = this.#gated.delete(key);
    if (kind === 'deleted' || isPodTerminal(object)) {
      this.#options.queue.remove(key);
      this.#clearNomination(key);
      this.#options.onResolved(key);
      if (placed !== undefined) {
        this.#leave(placed, object);
      }
      return;
    }
    const nodeName = object.spec?.nodeName ?? '';
    if (nodeName !== '') {
      this.#options.onResolved(key);
      this.#onPlacedPod(object, nodeName, placed);
    } else if (this.#isResponsibleFor(object)) {
      this.#onPendingPod(object, previous, placed, wasGated);
    } else {
      const refusal = { plugin: 'SchedulingGates', profile: object.spec?.schedulerName ?? '' };
      if (this.#isOurs(object)) {
        this.#gated.set(key, refusal);
        if (!wasGated) {
          this.#options.queue.countGated();
        }
      }
      this.#options.queue.remove(key);
      this.#clearNomination(key);
      // An assumed pod that is being deleted cannot be bound any more.
      if (placed !== undefined) {
        this.#leave(placed);
      }
    }
  }

  #onPlacedPod(pod: Stored<Pod>, nodeName: string, placed: Placed | undefined): void {
    const { queue, logger } = this.#options;
    if (placed !== undefined && placed.nodeName === nodeName && isSamePod(placed.info.pod, pod)) {
      placed.info.pod = pod;
      if (!placed.assumed) {
        return;
      }
      this.#placed.set(placed.info.key, { info: placed.info, nodeName, assumed: false });
      queue.remove(placed.info.key);
      this.onEvent({ kind: 'pod-placed', pod: placed.info });
      return;
    }
    const info = newPodInfo(pod);
    this.nominations.delete(info.key);
    if (placed !== undefined) {
      if (placed.nodeName !== nodeName) {
        logger.warn(
          { pod: info.key, assumed: placed.nodeName, actual: nodeName },
          'pod is on another node than assumed',
        );
      }
      this.#unplace(placed);
    }
    this.table.addPod(info, nodeName);
    this.#placed.set(info.key, { info, nodeName, assumed: false });
    queue.remove(info.key);
    const isNew = placed === undefined || placed.assumed;
    this.onEvent(isNew ? { kind: 'pod-placed', pod: info } : { kind: 'pod-changed', pod: info, previous: placed.info });
  }

  #onPendingPod(
    pod: Stored<Pod>,
    previous: Stored<Pod> | undefined,
    placed: Placed | undefined,
    wasGated: boolean,
  ): void {
    const { queue, clock, wake } = this.#options;
    // A bound pod is pending again after the store was restored from a backup.
    if (placed?.assumed === false) {
      this.#leave(placed);
    } else if (placed !== undefined) {
      // The pod is assumed, so this update predates its binding. If that fails, the next attempt needs the update.
      if (queue.has(placed.info.key)) {
        queue.update(newPodInfo(pod), clock.monotonicMs());
      }
      return;
    }
    // Some updates do not affect scheduling, such as the scheduler's own PodScheduled condition.
    const wasQueued = placed === undefined && previous !== undefined && this.#isResponsibleFor(previous);
    if (wasQueued && isSamePod(previous, pod)) {
      if (previous.status?.nominatedNodeName === pod.status?.nominatedNodeName) {
        queue.refresh(objectKey(pod), pod);
        return;
      }
    }
    const info = newPodInfo(pod);
    const nominatedNode = pod.status?.nominatedNodeName ?? '';
    if (nominatedNode !== this.nominations.nodeOf(info.key)) {
      this.#clearNomination(info.key);
    }
    if (nominatedNode !== '') {
      this.nominations.set(info, nominatedNode);
    }
    if (wasGated) {
      queue.add(info, clock.monotonicMs(), 'TargetPodUpdatePodSchedulingGatesEliminated');
    } else {
      queue.update(info, clock.monotonicMs());
    }
    wake();
  }

  /** Removes a pod's nomination. For other pods this frees resources, as if the pod had left the node. */
  #clearNomination(key: string): void {
    const pod = this.nominations.delete(key);
    if (pod !== undefined) {
      this.onEvent({ kind: 'pod-left', pod });
    }
  }

  #isOurs(pod: Stored<Pod>): boolean {
    const name = pod.spec?.schedulerName ?? 'default-scheduler';
    return this.#options.schedulerNames.has(name) && pod.metadata.deletionTimestamp === undefined;
  }

  /** Whether to queue the pod: it names one of our profiles, is not being deleted and has no scheduling gates. */
  #isResponsibleFor(pod: Stored<Pod>): boolean {
    return this.#isOurs(pod) && (pod.spec?.schedulingGates ?? []).length === 0;
  }

  /** Takes the pod off its node, and retries the pods for which that may make room. */
  #leave(placed: Placed, changed?: ApiObject): void {
    this.#unplace(placed);
    this.onEvent({ kind: 'pod-left', pod: placed.info }, changed);
  }

  #unplace({ info, nodeName }: Placed): void {
    const counted = this.table.removePod(info.key, nodeName);
    assert(counted === info, () => `Pod ${info.key} is placed on ${nodeName}, but was not counted there`);
    this.#placed.delete(info.key);
  }

  /** Requeues the unschedulable pods that the event may make schedulable. */
  onEvent(event: ClusterEvent, changed = changedObject(event)): void {
    const { queue, clock, wake } = this.#options;
    if (queue.onEvent(event, clock.monotonicMs(), changed?.metadata?.resourceVersion) > 0) {
      wake();
    }
  }
}

/** Compares the node fields that affect scheduling; heartbeats do not change them. */
function isSameNode(left: Stored<Node>, right: Stored<Node>): boolean {
  const fields = ({ metadata, spec, status }: Stored<Node>) => [
    metadata.labels,
    spec,
    status?.allocatable,
    status?.images,
    status?.declaredFeatures,
  ];
  return jsonEqual(fields(left), fields(right));
}

/** Compares the pod fields that affect its own or other pods' placement. */
function isSamePod(left: Stored<Pod>, right: Stored<Pod>): boolean {
  const fields = ({ metadata, spec, status }: Stored<Pod>) => [
    metadata.uid,
    metadata.labels,
    metadata.deletionTimestamp !== undefined,
    spec && omit(spec, 'nodeName'),
    status?.resourceClaimStatuses,
  ];
  return jsonEqual(fields(left), fields(right));
}

function changedObject(event: ClusterEvent): ApiObject | undefined {
  if ('node' in event) {
    return event.node;
  }
  if ('claim' in event) {
    return event.claim;
  }
  return 'pod' in event ? event.pod.pod : undefined;
}
