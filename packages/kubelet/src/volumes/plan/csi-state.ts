// The desired and the actual state of one CSI volume on this node, and the operations that bring them together.
// Upstream: pkg/kubelet/volumemanager/cache and reconciler/reconciler_common.go.

import type { BoundPod, PersistentVolume, PersistentVolumeClaim, Stored } from '@wherry/api';
import type { CsiSource } from './csi-request.ts';

type MountState =
  | 'unmounted'
  /** A call to mount has begun, and its outcome is unknown. A final error of the driver means that it had no effect. */
  | 'attempted'
  /** The volume was mounted once, or an earlier kubelet left its record. Only a successful call ends the doubt. */
  | 'uncertain'
  | 'mounted';

export type OperationKind = 'mount' | 'refresh' | 'unpublish' | 'unstage';

/** A path at which the driver mounts: the staging path or a pod's target path. */
export interface MountPoint {
  readonly path: string;
  state: MountState;
  running?: OperationKind | undefined;
  /** A back-off delays only operations of its own kind. */
  backoff?:
    | { readonly kind: OperationKind; readonly failures: number; readonly sinceMs: number; isOver: boolean }
    | undefined;
}

export interface MountRequest {
  readonly pod: BoundPod;
  readonly source: CsiSource;
  /** Absent for an inline volume. */
  readonly claimed?: { readonly claim: Stored<PersistentVolumeClaim>; readonly volume: Stored<PersistentVolume> };
}

/** A volume's use by one pod. */
export interface Publication extends MountPoint {
  readonly podUid: string;
  /** After a restart this is `unknown` until the pod's worker asks for the volume or releases it. */
  desired: MountRequest | 'released' | 'unknown';
  /** Set while a refresh is due: how old the API objects for it may be. */
  refreshNotOlderThanMs?: number | undefined;
  /** When to look whether the node's attach limit is what the pod waits for. */
  limitCheckAtMs?: number;
  /** Why the last operation failed. */
  error?: unknown;
  /** Set by a successful mount. */
  result?: { readonly relabel: boolean; readonly mountSeconds: number };
  readonly removed: PromiseWithResolvers<void>;
}

export interface CsiVolume {
  readonly driver: string;
  readonly handle: string;
  readonly staging: MountPoint;
  /** The keys are the target paths. */
  readonly publications: Map<string, Publication>;
  /** Whether the volume belongs in the Node's `volumesInUse`. */
  isAttachable: boolean;
  /** `isAttachable` is assumed: the official kubelet's records do not tell. The CSIDriver decides at the next mount. */
  isAttachableAssumed?: boolean;
  /** A status that has it in use was computed and sent, so no older one can follow. */
  isReported: boolean;
  /** The volume's size on this node, if its driver can expand it while it is mounted. */
  size?: string | undefined;
}

export type Operation =
  | { readonly kind: 'mount' | 'refresh'; readonly point: Publication; readonly request: MountRequest }
  | { readonly kind: 'unpublish'; readonly point: Publication }
  | { readonly kind: 'unstage'; readonly point: MountPoint };

/** The volume's name in a Node's status. */
export function uniqueName({ driver, handle }: Pick<CsiVolume, 'driver' | 'handle'>): string {
  return `kubernetes.io/csi/${driver}^${handle}`;
}

/** A volume has one operation at a time, except that it is unpublished from several pods at once. */
export function nextOperations(volume: CsiVolume): readonly Operation[] {
  const points = [volume.staging, ...volume.publications.values()];
  const running = points.flatMap((point) => point.running ?? []);
  if (running.some((kind) => kind !== 'unpublish')) {
    return [];
  }
  const due = neededOperations(volume).filter(isDue);
  const unpublishes = due.filter(({ kind }) => kind === 'unpublish');
  if (running.length > 0 || unpublishes.length > 0) {
    return unpublishes;
  }
  // The operation that has waited longest goes first, so that calls that hang for some pods do not starve the others.
  const failedAtMs = ({ point }: Operation) => point.backoff?.sinceMs ?? 0;
  return due.toSorted((left, right) => failedAtMs(left) - failedAtMs(right)).slice(0, 1);
}

function neededOperations({ staging, publications }: CsiVolume): readonly Operation[] {
  if (publications.size === 0) {
    return staging.state === 'unmounted' ? [] : [{ kind: 'unstage', point: staging }];
  }
  return [...publications.values()].flatMap((point): readonly Operation[] => {
    const { desired } = point;
    if (desired === 'unknown') {
      return [];
    }
    if (desired === 'released') {
      return [{ kind: 'unpublish', point }];
    }
    if (point.state !== 'mounted') {
      return [{ kind: 'mount', point, request: desired }];
    }
    return point.refreshNotOlderThanMs === undefined ? [] : [{ kind: 'refresh', point, request: desired }];
  });
}

function isDue({ kind, point: { running, backoff } }: Operation): boolean {
  return running === undefined && (backoff?.kind !== kind || backoff.isOver);
}
