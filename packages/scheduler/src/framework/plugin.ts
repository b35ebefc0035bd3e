// Upstream: pkg/scheduler/framework/interface.go.
import type { LabelFilter, Labels, Node, PersistentVolumeClaim } from '@wherry/api';
import type { PodClaimsCache } from '../devices/pod-claims.ts';
import type { NodeTable } from './node-table.ts';
import type { PodInfo } from './pod-info.ts';
import type { StorageView } from './storage-view.ts';

/** Why a node cannot run a pod (upstream's Unschedulable status). */
export interface Refusal {
  readonly plugin: string;
  /** Upstream's messages, for example one for each insufficient resource. */
  readonly reasons: readonly string[];
  /** Whether preemption could help; false is upstream's UnschedulableAndUnresolvable. */
  readonly resolvable: boolean;
  /** The plugin failed (upstream's Error status), which ends the attempt for all nodes. */
  readonly isError?: boolean;
}

/** The cluster state that plugins read. */
export interface ClusterView {
  readonly table: NodeTable;
  readonly storage: StorageView;
  readonly devices: PodClaimsCache;
  namespaceLabels(namespace: string): Labels | undefined;
  /** The combined selector of a pod's Services and controller; undefined if it has neither. */
  workloadSelector(pod: PodInfo): LabelFilter | undefined;
}

export type Check = (row: number) => Refusal | undefined;

/** An insufficient resource: the pod's request, the other pods' requests, and the node's allocatable amount. */
export type Shortage = readonly [name: string, needed: number, used: number, total: number];

/** The details of a refusal. Thousands of nodes may refuse a pod, so amounts are formatted only on request. */
export type Numbers = string | readonly Shortage[];

/** Returns an empty value if the node itself fits the pod, which means that nominated pods caused the refusal. */
export type Explain = (row: number) => Numbers | undefined;

/** The result of a filter plugin's `prepare` (upstream's PreFilter). `check` is its Filter. */
export type Prepared =
  | { readonly kind: 'skip' }
  | { readonly kind: 'check'; readonly check: Check; readonly explain?: Explain }
  /** The pod is unschedulable on every node. */
  | { readonly kind: 'refuse'; readonly message: string }
  /** Only these nodes can be feasible. */
  | { readonly kind: 'only'; readonly nodeNames: ReadonlySet<string>; readonly check: Check };

export const SKIP: Prepared = { kind: 'skip' };

/** A change that may make an unschedulable pod schedulable. */
export type ClusterEvent =
  | { readonly kind: 'node-added'; readonly node: Node }
  | { readonly kind: 'node-changed'; readonly node: Node; readonly previous: Node }
  | { readonly kind: 'node-removed'; readonly node: Node }
  | { readonly kind: 'pod-placed'; readonly pod: PodInfo }
  | { readonly kind: 'pod-changed'; readonly pod: PodInfo; readonly previous: PodInfo }
  | { readonly kind: 'pod-left'; readonly pod: PodInfo }
  | { readonly kind: 'claim-changed'; readonly claim: PersistentVolumeClaim; readonly label: string }
  /** A PersistentVolume, StorageClass, CSINode, CSIDriver or CSIStorageCapacity changed. */
  | { readonly kind: 'storage-changed'; readonly label: string }
  /** A VolumeAttachment was deleted. */
  | { readonly kind: 'volume-detached' }
  /** A DeviceClass, ResourceSlice or ResourceClaim changed. With `claimKey` no device has become free. */
  | { readonly kind: 'devices-changed'; readonly claimKey: string | undefined; readonly label: string };

export interface FilterPlugin {
  readonly name: string;
  /** Why the pod cannot be tried yet (upstream's PreEnqueue). Such a pod gets no condition and no event. */
  waitsFor?(pod: PodInfo, view: ClusterView): string | undefined;
  /** False if the plugin's verdict on this pod holds for no other; see batch.ts. */
  isBatchable?(pod: PodInfo): boolean;
  prepare(pod: PodInfo, view: ClusterView): Prepared;
  /**
   * Whether the event may resolve this plugin's refusal of the pod (upstream's QueueingHint). A wrong true costs one
   * attempt; a wrong false delays the pod by up to five minutes.
   */
  mayHelp(event: ClusterEvent, pod: PodInfo): boolean;
}

/** Scores are 0…100 after `normalize`; higher is better. */
export interface Scorer {
  score(row: number): number;
  normalize?(scores: Float64Array): void;
}

export interface ScorePlugin {
  readonly name: string;
  /** See `FilterPlugin`. */
  isBatchable?(pod: PodInfo): boolean;
  /** Upstream's PreScore. Returns undefined to skip the plugin, if all nodes would score the same. */
  prepare(pod: PodInfo, view: ClusterView, rows: Int32Array): Scorer | undefined;
}

export interface WeightedScorePlugin {
  readonly plugin: ScorePlugin;
  readonly weight: number;
}

/** How many preemption candidates to find before choosing one. */
export interface PreemptionLimits {
  /**
   * A percentage of the nodes on which preemption could help.
   * @default 10
   */
  readonly minCandidateNodesPercentage: number;
  /**
   * The lower bound of that number.
   * @default 100
   */
  readonly minCandidateNodesAbsolute: number;
}

/** Settings for binding WaitForFirstConsumer claims. */
export interface VolumeLimits {
  /**
   * Includes the time to provision a volume.
   * @default 600,000
   */
  readonly bindTimeoutMs: number;
}

/** Settings for allocating devices. */
export interface DeviceLimits {
  /**
   * The most steps of the search on one node.
   * @default 200,000
   */
  readonly nodeStepsMax: number;
}

/** The plugins and settings of one scheduler name. */
export interface Profile {
  readonly schedulerName: string;
  readonly filters: readonly FilterPlugin[];
  readonly scores: readonly WeightedScorePlugin[];
  /** Undefined if preemption is disabled. */
  readonly preemption: PreemptionLimits | undefined;
  /** Undefined if volume binding is disabled. */
  readonly volumes: VolumeLimits | undefined;
  /** Undefined if DynamicResources is disabled. */
  readonly devices: DeviceLimits | undefined;
  /** The search stops after this percentage of all nodes is found feasible; 0 adapts to the cluster size. */
  readonly percentageOfNodesToScore: number;
}

export const SCORE_MAX = 100;

/** Scales scores to 0…100 by the largest one (upstream's DefaultNormalizeScore). Set `reverse` if lower is better. */
export function scaleByLargest(scores: Float64Array, reverse: boolean): void {
  let largest = 0;
  for (const score of scores) {
    largest = Math.max(largest, score);
  }
  for (let index = 0; index < scores.length; index++) {
    const score = largest === 0 ? 0 : Math.floor((SCORE_MAX * (scores[index] ?? 0)) / largest);
    scores[index] = reverse ? SCORE_MAX - score : score;
  }
}

/** Whether the event is of a new node that passes the test, or of one that has begun to. */
export function nodeBeginsTo(event: ClusterEvent, passes: (node: Node) => boolean): boolean {
  if (event.kind === 'node-changed') {
    return passes(event.node) && !passes(event.previous);
  }
  return event.kind === 'node-added' && passes(event.node);
}

export function labelsChanged(node: Node, previous: Node): boolean {
  return JSON.stringify(node.metadata?.labels) !== JSON.stringify(previous.metadata?.labels);
}
