// Whether the node's part of an expansion is due, and how its outcome changes the claim's status.
// Upstream: pkg/volume/util/operationexecutor/node_expander.go and pkg/volume/util/resize_util.go.

import { compareQuantities, type PersistentVolumeClaim } from '@wherry/api';
import { rfc3339 } from '@wherry/formats';

export interface Expansion {
  readonly size: string;
  /** The claim has this size already, because another node was first. */
  readonly isRecorded: boolean;
  /** The resizer follows the steps in `allocatedResourceStatuses`. Older ones do not. */
  readonly reportsSteps: boolean;
}

const NOT_REQUIRED_ANNOTATION = 'volume.kubernetes.io/node-expansion-not-required';
const resizeConditions: ReadonlySet<string> = new Set([
  'Resizing',
  'FileSystemResizePending',
  'ControllerResizeError',
  'NodeResizeError',
]);

/** The expansion of a PersistentVolume that has outgrown its file system, or undefined if no call is due now. */
export function dueExpansion(
  { metadata, spec, status }: PersistentVolumeClaim,
  volumeSize: string,
): Expansion | undefined {
  const step = status?.allocatedResourceStatuses?.['storage'];
  const size = status?.allocatedResources?.['storage'] ?? volumeSize;
  const isRecorded = step === undefined && compareQuantities(status?.capacity?.['storage'] ?? '0', size) >= 0;
  if (step === undefined && status?.allocatedResources === undefined) {
    return { size, isRecorded, reportsSteps: false };
  }
  if (step === 'NodeResizePending' || step === 'NodeResizeInProgress') {
    return { size, isRecorded, reportsSteps: true };
  }
  const isForEachNode =
    spec?.accessModes?.includes('ReadWriteMany') === true &&
    metadata?.annotations?.[NOT_REQUIRED_ANNOTATION] === undefined;
  return isRecorded && isForEachNode ? { size, isRecorded, reportsSteps: false } : undefined;
}

/** @returns a merge patch of the status */
export function expandedStatus({ status }: PersistentVolumeClaim, size: string): object {
  const hasOtherSteps = Object.keys(status?.allocatedResourceStatuses ?? {}).some((name) => name !== 'storage');
  return {
    capacity: { storage: size },
    allocatedResourceStatuses: hasOtherSteps ? { storage: null } : null,
    conditions: (status?.conditions ?? []).filter(({ type }) => !resizeConditions.has(type)),
  };
}

/** @returns a merge patch of the status */
export function failedStatus(
  { status }: PersistentVolumeClaim,
  problem: string,
  isInfeasible: boolean,
  nowMs: number,
): object {
  const { conditions = [] } = status ?? {};
  const failure = {
    type: 'NodeResizeError',
    status: 'True',
    lastTransitionTime: rfc3339(nowMs),
    message: `failed to expand pvc with ${problem}`,
  };
  return {
    conditions: conditions.some(({ type }) => type === failure.type) ? conditions : [...conditions, failure],
    ...(isInfeasible && { allocatedResourceStatuses: { storage: 'NodeResizeInfeasible' } }),
  };
}
